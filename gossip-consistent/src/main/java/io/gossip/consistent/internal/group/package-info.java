/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The shared parts of a Raft group member: settings, the environment interface, gossip announcements, errors, and the
 * route of a message, which is direct or through a relay when a link is down.
 */
@NullMarked
package io.gossip.consistent.internal.group;

import org.jspecify.annotations.NullMarked;
