/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The seal of datagrams: AES-256-GCM by keys that follow from a shared secret, and the tables that find replays. Pure but for the
 * file of secrets: no sockets, clocks or threads. For the modules of gossip.
 */
@NullMarked
package io.gossip.transport.internal.security;

import org.jspecify.annotations.NullMarked;
