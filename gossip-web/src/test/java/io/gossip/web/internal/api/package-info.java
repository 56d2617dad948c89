/* SPDX-License-Identifier: Apache-2.0 */
@NullMarked
package io.gossip.web.internal.api;

import org.jspecify.annotations.NullMarked;
