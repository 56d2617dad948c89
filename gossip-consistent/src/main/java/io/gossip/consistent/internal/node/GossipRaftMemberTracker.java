/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.common.internal.keys.RaftGroupMembershipAnnouncement;
import io.gossip.consistent.internal.group.GroupSuccession;
import io.gossip.consistent.internal.group.ObservedRaftMemberAttributes;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.membership.IdentitySuccessionRule;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.transport.internal.address.NodeIdGenerator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks from gossip which members use consistent data, which roles they announce, and which of them are gone. Not
 * thread-safe.
 */
final class GossipRaftMemberTracker {
    /**
     * The capability in {@link ReservedKeys#CAN} of a member that supports rejections, forwarding, paging and recovery.
     */
    static final String CAPABILITY = "raft-v2";

    /** The capability of a member whose recoveries and restarts keep the lineage in the name of the group. */
    static final String LINEAGE_CAPABILITY = "raft-lineage";

    private static final int MAX_REMOVED = 1_000;

    private static final ObservedRaftMemberAttributes UNKNOWN =
            new ObservedRaftMemberAttributes("", "", false, false, false, null);

    /** The peer port of a member. */
    record Address(NodeIdentity member, int port) {}

    private static final class Member {
        final NodeIdentity identity;
        final String host;
        boolean isLive;
        boolean hasLeft;
        int port;
        String announcement = "";
        String zone = "";
        boolean supportsRaftV2;
        boolean knowsLineage;
        GroupSuccession.@Nullable Group superseding;
        boolean wasRestarted;
        List<String> reportedGone = List.of();

        Member(NodeIdentity identity) {
            this.identity = identity;
            this.host = identity.gossipAddress().host();
        }

        boolean hasEnded() {
            return !isLive && (hasLeft || wasRestarted);
        }

        /** An address belongs to one process at a time. A node id that the user has chosen must match too. */
        boolean isSuccessorOf(Member former) {
            String formerId = former.identity.nodeId();
            return IdentitySuccessionRule.hasTakenAddress(identity, former.identity)
                    && (formerId.equals(identity.nodeId()) || NodeIdGenerator.isGenerated(formerId));
        }
    }

    private final NodeIdentity self;
    private final Map<String, Member> members = new HashMap<>();
    /** Members that gossip has removed, oldest first. One of them may still be a voter. */
    private final Map<String, Member> removed = new LinkedHashMap<>();

    GossipRaftMemberTracker(NodeIdentity self) {
        this.self = self;
        member(self).isLive = true;
        member(self).supportsRaftV2 = true;
        member(self).knowsLineage = true;
    }

    void initialize(ClusterSnapshot snapshot) {
        snapshot.members().forEach(listed -> {
            Member member = member(listed.identity());
            member.isLive =
                    listed.state() == MemberState.LIVE || listed.identity().equals(self);
            member.hasLeft = listed.state() == MemberState.LEFT;
            listed.node().entries().stream()
                    .filter(entry -> entry.status() != EntryStatus.TOMBSTONE)
                    .forEach(entry -> keyChanged(member, entry.key(), entry.value()));
        });
        markRestarted();
    }

    /** Applies cluster events, and returns whether any of them affects the Raft group. */
    boolean update(List<ClusterEvent> events) {
        boolean isRelevant = false;
        for (ClusterEvent event : events) {
            Member member = member(event.identity());
            if (event instanceof ClusterEvent.KeysChanged keys) {
                if (keys.reset()) {
                    member.port = 0;
                    member.reportedGone = List.of();
                    isRelevant = true;
                }
                for (KeyChange change : keys.changes()) {
                    isRelevant |=
                            change.kind() == KeyChange.Kind.SET && keyChanged(member, change.key(), change.value());
                    if (change.kind() == KeyChange.Kind.DELETED && change.key().equals(ReservedKeys.GROUP)) {
                        member.port = 0;
                        isRelevant = true;
                    }
                }
            } else {
                isRelevant = true;
                member.isLive = event instanceof ClusterEvent.MemberAlive
                        || event.identity().equals(self);
                member.hasLeft |= event instanceof ClusterEvent.MemberLeft;
                if (event instanceof ClusterEvent.MemberRemoved) {
                    remove(event.identity().toString());
                }
            }
        }
        if (isRelevant) {
            markRestarted();
        }
        return isRelevant;
    }

    /**
     * Marks the members whose address a live successor has, whichever of the two became known first. The mark outlasts
     * the successor. A live member has none, because a clock that was set back gives it the lower generation.
     */
    private void markRestarted() {
        Map<GossipAddress, List<Member>> live = members.values().stream()
                .filter(member -> member.isLive)
                .collect(Collectors.groupingBy(member -> member.identity.gossipAddress()));
        Stream.concat(members.values().stream(), removed.values().stream()).forEach(former -> {
            boolean hasSuccessor = live.getOrDefault(former.identity.gossipAddress(), List.of()).stream()
                    .anyMatch(successor -> successor.isSuccessorOf(former));
            former.wasRestarted = !former.isLive && (former.wasRestarted || hasSuccessor);
        });
    }

    private void remove(String name) {
        removed.put(name, members.remove(name));
        if (removed.size() > MAX_REMOVED) {
            removed.remove(removed.keySet().iterator().next());
        }
    }

    private Member member(NodeIdentity identity) {
        return members.computeIfAbsent(identity.toString(), added -> new Member(identity));
    }

    private static boolean keyChanged(Member member, String key, String value) {
        if (key.equals(ReservedKeys.CAN)) {
            // A process never loses the capability, although its key lacks it until the member has joined.
            List<String> capabilities = List.of(value.split(",", -1));
            boolean isNew = !member.supportsRaftV2 && capabilities.contains(CAPABILITY);
            member.supportsRaftV2 |= isNew;
            member.knowsLineage |= capabilities.contains(LINEAGE_CAPABILITY);
            return isNew;
        }
        if (key.equals(RaftGroupMembershipAnnouncement.SUPERSEDES_KEY)) {
            List<String> names = List.of(value.split(" ", -1));
            member.superseding = new GroupSuccession.Group(
                    names.get(0),
                    names.stream().skip(1).limit(GroupSuccession.MAX_SUPERSEDED).toList());
            return true;
        }
        if (key.equals(ReservedKeys.ZONE)) {
            member.zone = value;
            return false;
        }
        if (key.equals(ReservedKeys.GONE)) {
            member.reportedGone = value.lines().toList();
            return true;
        }
        if (key.equals(ReservedKeys.GROUP)) {
            RaftGroupMembershipAnnouncement.read(value).ifPresent(announced -> {
                member.port = announced.port();
                member.announcement = announced.text();
            });
            return true;
        }
        return false;
    }

    /** {@return the other live members that use consistent data, each with its announced group and role} */
    Map<String, String> live() {
        Map<String, String> live = new TreeMap<>();
        members.forEach((name, member) -> {
            if (member.isLive && member.port != 0 && !member.identity.equals(self)) {
                live.put(name, member.announcement);
            }
        });
        return live;
    }

    /** {@return the members that have left, were found crashed by a live member, or have a successor} */
    Set<String> gone() {
        Set<String> found = new HashSet<>(removed.keySet());
        Set<Object> taken = new HashSet<>(); // the node ids and addresses of the live members
        members.values().stream().filter(member -> member.isLive).forEach(member -> {
            found.addAll(member.reportedGone);
            taken.add(member.identity.nodeId());
            taken.add(member.identity.gossipAddress());
        });
        members.forEach((name, member) -> {
            boolean isGone = member.hasLeft
                    || taken.contains(member.identity.nodeId())
                    || taken.contains(member.identity.gossipAddress());
            if (member.isLive) {
                found.remove(name);
            } else if (isGone) {
                found.add(name);
            }
        });
        return found;
    }

    /**
     * {@return the last announcement of each member that uses consistent data and is not live, but may still be
     * running} Refused connections do not prove that a process has ended, because a firewall can cause them.
     */
    Map<String, String> unreachable() {
        Map<String, String> unreachable = new TreeMap<>();
        members.forEach((name, member) -> {
            if (!member.isLive && member.port != 0 && !member.hasEnded()) {
                unreachable.put(name, member.announcement);
            }
        });
        return unreachable;
    }

    ObservedRaftMemberAttributes describe(String name) {
        Member member = members.getOrDefault(name, removed.get(name));
        return member == null
                ? UNKNOWN
                : new ObservedRaftMemberAttributes(
                        member.zone,
                        member.host,
                        member.supportsRaftV2,
                        member.wasRestarted,
                        member.knowsLineage,
                        member.superseding);
    }

    /** {@return whether a member that may still be running has announced a group} */
    boolean knowsOfGroup() {
        return members.values().stream()
                .anyMatch(member -> member.port != 0 && !member.announcement.isEmpty() && !member.hasEnded());
    }

    /** {@return whether a live member has this gossip address} */
    boolean isLiveAt(GossipAddress address) {
        return members.values().stream()
                .anyMatch(member ->
                        member.isLive && member.identity.gossipAddress().equals(address));
    }

    /** {@return whether a member that gossip still remembers had this gossip address, and no live member has it} */
    boolean isMissingAt(GossipAddress address) {
        return !isLiveAt(address)
                && members.values().stream()
                        .anyMatch(member -> member.identity.gossipAddress().equals(address));
    }

    /** {@return the gossip addresses of the live members, including this one} */
    List<GossipAddress> liveAddresses() {
        return members.values().stream()
                .filter(member -> member.isLive)
                .map(member -> member.identity.gossipAddress())
                .toList();
    }

    /** {@return the node id of a member, or its full name if gossip has removed it} */
    String nodeId(String name) {
        Member member = members.get(name);
        return member == null ? name : member.identity.nodeId();
    }

    /** {@return the peer port of a member, or null if it does not use consistent data} */
    @Nullable
    Address address(String name) {
        Member member = members.get(name);
        return member == null || member.port == 0 ? null : new Address(member.identity, member.port);
    }
}
