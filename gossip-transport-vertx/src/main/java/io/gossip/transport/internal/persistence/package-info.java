/* SPDX-License-Identifier: Apache-2.0 */
/** Persistence of a node's keys, generation and peers: writing them to the store, and restoring them at the start. */
@NullMarked
package io.gossip.transport.internal.persistence;

import org.jspecify.annotations.NullMarked;
