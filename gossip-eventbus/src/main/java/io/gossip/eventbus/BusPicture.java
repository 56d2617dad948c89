/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.common.internal.keys.BusKeys;
import io.gossip.common.internal.keys.RaftGroupKey;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.identity.Utf8;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The clustered event bus of Vert.x, as one node sees it: who is on it, and who listens to which address. There is none unless
 * gossip is the cluster manager of members.
 *
 * <p><b>Threads:</b> immutable.
 *
 * @param members the live members on the bus, in identity order
 * @param consumers by address, in UTF-8 order: how many consumers each member has there, in identity order, and none with 0.
 *     Consumers that are local to their Vert.x are not among them
 * @param voters who keeps locks, counters and maps that hold in a partition, in identity order; none unless members expect others
 */
public record BusPicture(
        List<Member> members, SortedMap<String, Map<NodeIdentity, Integer>> consumers, List<Voter> voters) {
    /**
     * A member on the bus.
     *
     * @param identity who it is
     * @param host where the bus reaches it
     * @param port the TCP port there
     */
    public record Member(NodeIdentity identity, String host, int port) {}

    /**
     * A member that votes on consistent data.
     *
     * @param identity who it is
     * @param group in which group; there must not be two
     * @param leads whether it leads there
     */
    public record Voter(NodeIdentity identity, String group, boolean leads) {}

    /** Where nobody votes. */
    public BusPicture(List<Member> members, SortedMap<String, Map<NodeIdentity, Integer>> consumers) {
        this(members, consumers, List.of());
    }

    /** Copies lists and map. */
    public BusPicture {
        members = List.copyOf(members);
        voters = List.copyOf(voters);
        consumers = Collections.unmodifiableSortedMap(new TreeMap<>(consumers));
    }

    /** {@return the bus as a snapshot of a node has it; looks at all keys of all live members} */
    public static BusPicture of(ClusterSnapshot snapshot) {
        List<Member> members = new ArrayList<>();
        SortedMap<String, Map<NodeIdentity, Integer>> consumers = new TreeMap<>(Utf8::compare);
        List<Voter> voters = new ArrayList<>();
        for (MemberSnapshot member : snapshot.members()) {
            if (member.state() == MemberState.LIVE || member.identity().equals(snapshot.self())) {
                for (KeyMutation entry : member.node().entries()) {
                    if (entry.status() != EntryStatus.TOMBSTONE) {
                        read(member.identity(), entry, members, consumers);
                        if (entry.key().equals(ReservedKeys.GROUP)) {
                            RaftGroupKey.read(entry.value())
                                    .filter(RaftGroupKey::votes)
                                    .ifPresent(said ->
                                            voters.add(new Voter(member.identity(), said.group(), said.leads())));
                        }
                    }
                }
            }
        }
        return new BusPicture(members, consumers, voters);
    }

    private static void read(
            NodeIdentity member,
            KeyMutation entry,
            List<Member> members,
            Map<String, Map<NodeIdentity, Integer>> consumers) {
        if (entry.key().equals(BusKeys.NODE)) {
            BusKeys.readNode(entry.value())
                    .ifPresent(place -> members.add(new Member(member, place.host(), place.port())));
        } else if (entry.key().startsWith(BusKeys.CONSUMERS)) {
            int count = BusKeys.countNumbers(entry.value());
            if (count > 0) {
                consumers
                        .computeIfAbsent(
                                entry.key().substring(BusKeys.CONSUMERS.length()), same -> new LinkedHashMap<>())
                        .put(member, count);
            }
        }
    }
}
