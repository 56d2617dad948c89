/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.common.internal.keys.RaftGroupKey;
import io.gossip.consistent.internal.group.MemberInfo;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.membership.Successors;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Which other members take part in consistent data, and who is certainly gone, as gossip says. Confined. */
final class Neighbours {
    /** The word in {@link ReservedKeys#CAN} of a member that knows rejections, forwarding, paging and recovery. */
    static final String CAPABILITY = "raft-v2";

    private static final int MAX_REMOVED = 1_000;
    private static final String GENERATED_ID_PREFIX = "server:";
    private static final MemberInfo UNKNOWN = new MemberInfo("", "", false, false);

    /** The peer port of a member. */
    record Address(NodeIdentity member, int port) {}

    private static final class Member {
        final NodeIdentity identity;
        final String host;
        boolean lives;
        boolean hasLeft;
        int port;
        String text = "";
        String zone = "";
        boolean isCurrent;
        boolean wasRestarted;
        List<String> foundGone = List.of();

        Member(NodeIdentity identity) {
            this.identity = identity;
            this.host = identity.gossipAddress().host();
        }

        boolean hasEnded() {
            return !lives && (hasLeft || wasRestarted);
        }

        /** An address belongs to one process at a time. A node id that the user has chosen must match too. */
        boolean isSuccessorOf(Member former) {
            String formerId = former.identity.nodeId();
            return Successors.hasTakenAddress(identity, former.identity)
                    && (formerId.equals(identity.nodeId()) || formerId.startsWith(GENERATED_ID_PREFIX));
        }
    }

    private final NodeIdentity self;
    private final Map<String, Member> members = new HashMap<>();
    /** Members that gossip has forgotten, oldest first. One of them may still be a voter. */
    private final Map<String, Member> removed = new LinkedHashMap<>();

    Neighbours(NodeIdentity self) {
        this.self = self;
        member(self).lives = true;
        member(self).isCurrent = true;
    }

    void begin(ClusterSnapshot snapshot) {
        snapshot.members().forEach(listed -> {
            Member member = member(listed.identity());
            member.lives =
                    listed.state() == MemberState.LIVE || listed.identity().equals(self);
            member.hasLeft = listed.state() == MemberState.LEFT;
            listed.node().entries().stream()
                    .filter(entry -> entry.status() != EntryStatus.TOMBSTONE)
                    .forEach(entry -> keyChanged(member, entry.key(), entry.value()));
        });
    }

    /** {@return whether any of it matters here} */
    boolean changed(List<ClusterEvent> events) {
        boolean matters = false;
        for (ClusterEvent event : events) {
            Member member = member(event.identity());
            if (event instanceof ClusterEvent.KeysChanged keys) {
                if (keys.reset()) {
                    member.port = 0;
                    member.foundGone = List.of();
                    matters = true;
                }
                for (KeyChange change : keys.changes()) {
                    matters |= change.kind() == KeyChange.Kind.SET && keyChanged(member, change.key(), change.value());
                    if (change.kind() == KeyChange.Kind.DELETED && change.key().equals(ReservedKeys.GROUP)) {
                        member.port = 0;
                        matters = true;
                    }
                }
            } else {
                matters = true;
                member.lives = event instanceof ClusterEvent.MemberAlive
                        || event.identity().equals(self);
                if (member.lives) {
                    markPredecessors(member);
                }
                member.hasLeft |= event instanceof ClusterEvent.MemberLeft;
                if (event instanceof ClusterEvent.MemberRemoved) {
                    remove(event.identity().toString());
                }
            }
        }
        return matters;
    }

    private void markPredecessors(Member successor) {
        members.values().forEach(former -> former.wasRestarted |= successor.isSuccessorOf(former));
        removed.values().forEach(former -> former.wasRestarted |= successor.isSuccessorOf(former));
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
            // A process never loses the capability, though its key lacks the word until it has joined.
            boolean isNew = !member.isCurrent && List.of(value.split(",", -1)).contains(CAPABILITY);
            member.isCurrent |= isNew;
            return isNew;
        }
        if (key.equals(ReservedKeys.ZONE)) {
            member.zone = value;
            return false;
        }
        if (key.equals(ReservedKeys.GONE)) {
            member.foundGone = value.lines().toList();
            return true;
        }
        if (key.equals(ReservedKeys.GROUP)) {
            RaftGroupKey.read(value).ifPresent(said -> {
                member.port = said.port();
                member.text = said.text();
            });
            return true;
        }
        return false;
    }

    /** {@return the other living members that take part, and what each says about it} */
    Map<String, String> live() {
        Map<String, String> live = new TreeMap<>();
        members.forEach((name, member) -> {
            if (member.lives && member.port != 0 && !member.identity.equals(self)) {
                live.put(name, member.text);
            }
        });
        return live;
    }

    /** {@return the members that have left, were found crashed by a live member, or have a successor} */
    Set<String> gone() {
        Set<String> found = new HashSet<>(removed.keySet());
        Set<Object> taken = new HashSet<>(); // node ids and addresses of those who live
        members.values().stream().filter(member -> member.lives).forEach(member -> {
            found.addAll(member.foundGone);
            taken.add(member.identity.nodeId());
            taken.add(member.identity.gossipAddress());
        });
        members.forEach((name, member) -> {
            boolean isGone = member.hasLeft
                    || taken.contains(member.identity.nodeId())
                    || taken.contains(member.identity.gossipAddress());
            if (member.lives) {
                found.remove(name);
            } else if (isGone) {
                found.add(name);
            }
        });
        return found;
    }

    /**
     * {@return the members that take part, are not live and may yet be running, and what each has last published} Refused connections
     * do not count as proof here, because a firewall can cause them.
     */
    Map<String, String> silent() {
        Map<String, String> silent = new TreeMap<>();
        members.forEach((name, member) -> {
            if (!member.lives && member.port != 0 && !member.hasEnded()) {
                silent.put(name, member.text);
            }
        });
        return silent;
    }

    MemberInfo describe(String name) {
        Member member = members.getOrDefault(name, removed.get(name));
        return member == null
                ? UNKNOWN
                : new MemberInfo(member.zone, member.host, member.isCurrent, member.wasRestarted);
    }

    /** {@return whether anybody who may still live has said that it belongs to a group} */
    boolean tellOfGroup() {
        return members.values().stream()
                .anyMatch(member -> member.port != 0 && !member.text.isEmpty() && !member.hasEnded());
    }

    /** {@return whether a living member gossips at an address} */
    boolean livesAt(GossipAddress address) {
        return members.values().stream()
                .anyMatch(member ->
                        member.lives && member.identity.gossipAddress().equals(address));
    }

    /** {@return the gossip addresses of the live members, including this one} */
    List<GossipAddress> liveAddresses() {
        return members.values().stream()
                .filter(member -> member.lives)
                .map(member -> member.identity.gossipAddress())
                .toList();
    }

    /** {@return the node id of a member; its whole name if gossip has forgotten it} */
    String nodeId(String name) {
        Member member = members.get(name);
        return member == null ? name : member.identity.nodeId();
    }

    /** {@return the peer port of a member; null if it takes no part} */
    @Nullable
    Address address(String name) {
        Member member = members.get(name);
        return member == null || member.port == 0 ? null : new Address(member.identity, member.port);
    }
}
