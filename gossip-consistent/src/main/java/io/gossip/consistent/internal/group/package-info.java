/* SPDX-License-Identifier: Apache-2.0 */
/** The settings, environment interface, gossip announcements and errors that all parts of a Raft group member share. */
@NullMarked
package io.gossip.consistent.internal.group;

import org.jspecify.annotations.NullMarked;
