/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

/**
 * The result of a node's readiness check. A node becomes ready when a peer has responded, when its seed nodes
 * resolve only to itself, or when its {@linkplain GossipOptions#setReadyTimeoutMillis ready timeout} expires. It is not ready while one of
 * its {@linkplain GossipService#problems problems} is down. After a peer's first response, it waits up to 1 s more, until the members
 * that the peer named are live and have their keys.
 *
 * <p>A node stays ready if it later loses all its peers. Otherwise a network partition would take every member out of
 * service.
 *
 * @param ready whether the node is ready to receive traffic
 * @param reason a one-line, human-readable explanation
 */
public record Readiness(boolean ready, String reason) {}
