/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

/**
 * What gossip has announced about a member.
 *
 * @param zone its zone; empty if it has none
 * @param host the host of its gossip address
 * @param isCurrent false for a member that runs 0.2.0, or that is unknown
 * @param wasRestarted whether a later generation has been live at its address, which proves that its process has ended
 */
public record MemberInfo(String zone, String host, boolean isCurrent, boolean wasRestarted) {}
