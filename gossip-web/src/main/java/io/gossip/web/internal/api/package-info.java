/* SPDX-License-Identifier: Apache-2.0 */
/** The resources that read and change cluster state: the chitchat-compatible routes and most of {@code /api/v1}. */
@NullMarked
package io.gossip.web.internal.api;

import org.jspecify.annotations.NullMarked;
