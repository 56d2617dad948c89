/* SPDX-License-Identifier: Apache-2.0 */
/** The protocol that replicates the maps between members over TCP, as a state machine without I/O, clock or threads. */
@NullMarked
package io.gossip.cluster.internal.maps.replication;

import org.jspecify.annotations.NullMarked;
