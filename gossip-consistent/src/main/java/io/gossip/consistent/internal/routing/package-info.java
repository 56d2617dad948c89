/* SPDX-License-Identifier: Apache-2.0 */
/** Delivers messages between group members, directly or through a relay when a link is down. */
@NullMarked
package io.gossip.consistent.internal.routing;

import org.jspecify.annotations.NullMarked;
