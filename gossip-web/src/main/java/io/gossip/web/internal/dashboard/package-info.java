/* SPDX-License-Identifier: Apache-2.0 */
/** The dashboard and other static content. */
@NullMarked
package io.gossip.web.internal.dashboard;

import org.jspecify.annotations.NullMarked;
