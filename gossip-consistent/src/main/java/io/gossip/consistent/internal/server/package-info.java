/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The server side of a voter or learner, which hosts a Raft replica. On the leader, it serves requests, expires sessions,
 * chooses voters, spreads them over zones, and replaces those that are lost.
 */
@NullMarked
package io.gossip.consistent.internal.server;

import org.jspecify.annotations.NullMarked;
