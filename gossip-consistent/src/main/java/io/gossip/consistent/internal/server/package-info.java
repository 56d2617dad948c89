/* SPDX-License-Identifier: Apache-2.0 */
/**
 * The server side of a voter or learner: it hosts a Raft replica and, on the leader, serves requests and expires
 * sessions.
 */
@NullMarked
package io.gossip.consistent.internal.server;

import org.jspecify.annotations.NullMarked;
