/* SPDX-License-Identifier: Apache-2.0 */
/** Writes and reads the JSON form of snapshots, statuses, identities and unsigned numbers. */
@NullMarked
package io.gossip.eventbus.internal.json;

import org.jspecify.annotations.NullMarked;
