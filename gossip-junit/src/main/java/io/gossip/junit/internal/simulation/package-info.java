/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Runs whole members on one thread, in virtual time, on a network that can fail. Begin with {@link io.gossip.junit.internal.simulation.Simulation}.
 *
 * <p>The members consist of the production classes, from {@code Vertx} down to the bytes on the wire. Only the threads, clocks and sockets
 * beneath them are simulated.
 */
@NullMarked
package io.gossip.junit.internal.simulation;

import org.jspecify.annotations.NullMarked;
