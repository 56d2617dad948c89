/* SPDX-License-Identifier: Apache-2.0 */
/**
 * Interoperability tests against the published chitchat crate.
 *
 * <p>Some tests use real processes and loopback sockets. Others run in virtual time, where a chitchat member, like the
 * Java engine, is a function of its inputs apart from its choice of peers.
 */
@NullMarked
package io.gossip.interop;

import org.jspecify.annotations.NullMarked;
