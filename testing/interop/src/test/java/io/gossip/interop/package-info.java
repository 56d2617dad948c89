/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Runs our nodes against the published Rust crate, in real processes and over real sockets of the loopback; and in
 * virtual time, where a node of the crate is, like our engine, a function of its inputs but for its choice of peers.
 */
@NullMarked
package io.gossip.interop;

import org.jspecify.annotations.NullMarked;
