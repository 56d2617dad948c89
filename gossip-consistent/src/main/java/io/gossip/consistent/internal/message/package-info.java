/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The messages between members of the Raft group, and their wire format. Malformed input is rejected and has no other
 * effect.
 */
@NullMarked
package io.gossip.consistent.internal.message;

import org.jspecify.annotations.NullMarked;
