/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.keyed;

import io.gossip.core.internal.ownership.Rendezvous;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The consumers of one keyed bus at one moment. A lookup picks a member and then one of its consumers, so a member's share
 * does not depend on its number of consumers, and it is the member that {@code ServiceRegistry} would pick.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class KeyedConsumerRoutingTable {
    static final KeyedConsumerRoutingTable EMPTY = new KeyedConsumerRoutingTable(List.of());

    private record Member(String nodeId, Rendezvous<SenderSideConsumerHandle> consumers) {}

    private final Set<SenderSideConsumerHandle> targets;
    private final Rendezvous<Member> members;

    KeyedConsumerRoutingTable(List<SenderSideConsumerHandle> targets) {
        this.targets = Set.copyOf(targets);
        List<Member> grouped =
                targets.stream().collect(Collectors.groupingBy(SenderSideConsumerHandle::nodeId)).entrySet().stream()
                        .map(member -> new Member(
                                member.getKey(), Rendezvous.of(member.getValue(), SenderSideConsumerHandle::hashName)))
                        .toList();
        members = Rendezvous.of(grouped, Member::nodeId);
    }

    /** {@return the number of members that have a consumer} */
    public int members() {
        return members.size();
    }

    /** {@return the consumer that owns a key} The table must not be empty. */
    public SenderSideConsumerHandle owner(String key) {
        long keyHash = Rendezvous.hash(key);
        return members.owner(keyHash).consumers().owner(keyHash);
    }

    Set<SenderSideConsumerHandle> targets() {
        return targets;
    }
}
