/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

/**
 * The attributes of a Raft member, as this node observes them through gossip.
 *
 * @param zone its zone, or empty if it has none
 * @param host the host of its gossip address
 * @param supportsRaftV2 whether it supports the Raft features added after 0.2.0; false for an unknown member
 * @param wasRestarted whether a later generation has been live at its address, which proves that its process has ended
 */
public record ObservedRaftMemberAttributes(String zone, String host, boolean supportsRaftV2, boolean wasRestarted) {}
