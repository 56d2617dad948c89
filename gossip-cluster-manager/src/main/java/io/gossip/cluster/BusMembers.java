/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.cluster.internal.keyed.KeyedRoutes;
import io.gossip.common.internal.keys.BusKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Who is on the event bus, and who listens to which address, as the members' keys say.
 *
 * <p>A member counts while it is alive. Its keys stay readable longer, so that a reply on its way still finds where to go;
 * but no address leads to somebody who is not there.
 *
 * <p><b>Threads:</b> confined to the context of the node, but for {@link #present}.
 */
final class BusMembers {
    /** Whoever has not said by then that it is on the bus is taken for a member that only gossips. */
    private static final long NEW_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final class Member {
        private final NodeIdentity identity;
        private final String nodeId;
        private final long listedNanos = System.nanoTime();
        /** By address, as its keys have them. */
        private final Map<String, String> consumers = new HashMap<>();

        private Welcome welcome = Welcome.NONE;
        private boolean closing;
        private boolean alive;
        private boolean joined;
        private @Nullable NodeInfo info;

        Member(NodeIdentity identity) {
            this.identity = identity;
            this.nodeId = BusKeys.nodeId(identity);
        }

        boolean isPresent() {
            return alive && joined;
        }
    }

    private final NodeIdentity self;
    private final String ownNodeId;
    private final Map<NodeIdentity, Member> members = new TreeMap<>();
    private final Map<String, Set<Member>> byAddress = new HashMap<>();
    private final OwnConsumers localOnly = new OwnConsumers();
    private final Set<String> touched = new LinkedHashSet<>();
    private final List<Runnable> arrivals = new ArrayList<>();
    private boolean isWelcomeDue;
    private boolean hasProgress;
    private volatile List<String> present = List.of();
    private volatile @Nullable RegistrationListener registrationListener;
    private volatile @Nullable RegistrationListener keyedRoutes;
    private volatile @Nullable NodeListener nodeListener;

    BusMembers(NodeIdentity self) {
        this.self = self;
        this.ownNodeId = BusKeys.nodeId(self);
        member(self).alive = true;
    }

    void registrationListener(@Nullable RegistrationListener listener) {
        registrationListener = listener;
    }

    /** Sets the routing tables of keyed buses, which are updated before the registration listener. */
    void keyedRoutes(KeyedRoutes routes) {
        // Converted here, so that GossipClusterManager links against Vert.x 4 and can name the required version.
        keyedRoutes = routes;
    }

    void nodeListener(@Nullable NodeListener listener) {
        nodeListener = listener;
    }

    /** {@return the names of all who are there, this member included, in the same order everywhere; from any thread} */
    List<String> present() {
        return present;
    }

    void begin(ClusterSnapshot snapshot) {
        for (MemberSnapshot listed : snapshot.members()) {
            Member member = member(listed.identity());
            for (KeyMutation entry : listed.node().entries()) {
                if (entry.status() != EntryStatus.TOMBSTONE) {
                    keyChanged(member, entry.key(), entry.value());
                }
            }
            alive(member, listed.state() == MemberState.LIVE || member.identity.equals(self));
        }
        tell();
    }

    void changed(List<ClusterEvent> events) {
        events.forEach(this::changed);
        tell();
    }

    String ownNodeId() {
        return ownNodeId;
    }

    private Stream<Member> others() {
        return members.values().stream().filter(one -> one.isPresent() && !one.identity.equals(self));
    }

    /** {@return the members whose welcome for this member has not arrived} */
    List<NodeIdentity> notWelcoming() {
        return others().filter(one -> !one.welcome.names(ownNodeId))
                .map(one -> one.identity)
                .toList();
    }

    /** {@return the largest number of members that another member saw when it wrote its welcome} */
    int largestWelcome() {
        return others().mapToInt(one -> one.welcome.members()).max().orElse(0);
    }

    /** {@return those of the given members that are live and on the bus} */
    Set<NodeIdentity> onBus(Set<NodeIdentity> candidates) {
        return candidates.isEmpty()
                ? candidates
                : others().map(one -> one.identity).filter(candidates::contains).collect(Collectors.toSet());
    }

    /** {@return whether keys have come, since the last call, of a member whose welcome is not here yet} */
    boolean takeProgress() {
        boolean had = hasProgress;
        hasProgress = false;
        return had;
    }

    /** {@return what to tell those who are joining, if anybody came or went since the last call} */
    Optional<Welcome> takeWelcome() {
        if (!isWelcomeDue) {
            return Optional.empty();
        }
        isWelcomeDue = false;
        List<String> joining =
                others().filter(one -> one.info == null).map(one -> one.nodeId).toList();
        return joining.isEmpty() ? Optional.empty() : Optional.of(Welcome.of(present.size(), joining));
    }

    /** {@return whom a write waits for, and this member; one of the reference would take a round to confirm what it has no use for} */
    Set<NodeIdentity> readers() {
        long nowNanos = System.nanoTime();
        return members.values().stream()
                .filter(one -> one.joined || nowNanos - one.listedNanos < NEW_NANOS)
                .map(one -> one.identity)
                .collect(Collectors.toSet());
    }

    private void changed(ClusterEvent event) {
        if (event instanceof ClusterEvent.MemberRemoved removed) {
            Member gone = members.remove(removed.identity());
            if (gone != null) {
                alive(gone, false);
                forgetConsumers(gone);
            }
            return;
        }
        Member member = member(event.identity());
        if (event instanceof ClusterEvent.MemberAlive) {
            alive(member, true);
        } else if (event instanceof ClusterEvent.MemberDead || event instanceof ClusterEvent.MemberLeft) {
            alive(member, member.identity.equals(self));
        } else if (event instanceof ClusterEvent.KeysChanged keys) {
            if (keys.reset()) {
                forgetConsumers(member);
                // No key is left, as when its signer is removed. Other resets bring the keys anew,
                // perhaps in parts, and nobody must fail over meanwhile.
                if (keys.changes().isEmpty() && keys.maxVersion() != 0) {
                    keyChanged(member, BusKeys.NODE, null);
                }
            }
            for (KeyChange change : keys.changes()) {
                boolean visible =
                        change.kind() == KeyChange.Kind.SET || change.kind() == KeyChange.Kind.DELETE_AFTER_TTL;
                keyChanged(member, change.key(), visible ? change.value() : null);
            }
            hasProgress |= member.joined && !member.identity.equals(self) && !member.welcome.names(ownNodeId);
        }
    }

    private Member member(NodeIdentity identity) {
        return members.computeIfAbsent(identity, Member::new);
    }

    private void forgetConsumers(Member member) {
        List.copyOf(member.consumers.keySet()).forEach(address -> consumers(member, address, null));
    }

    private void keyChanged(Member member, String key, @Nullable String value) {
        if (key.startsWith(BusKeys.CONSUMERS)) {
            String address = key.substring(BusKeys.CONSUMERS.length());
            consumers(member, address, value);
        } else if (key.equals(BusKeys.WELCOME)) {
            member.welcome = value == null ? Welcome.NONE : Welcome.read(value);
        } else if (key.equals(BusKeys.CLOSING)) {
            member.closing = value != null && !member.identity.equals(self);
            touched.addAll(member.consumers.keySet());
        } else if (key.equals(BusKeys.NODE)) {
            boolean before = member.isPresent();
            member.joined = value != null;
            // Kept when the key goes: whoever says goodbye still gets the answers that are on their way.
            member.info = value == null ? member.info : BusKeys.readNode(value).orElse(null);
            presenceMayHaveChanged(member, before);
        }
    }

    private void consumers(Member member, String address, @Nullable String numbers) {
        if (numbers == null) {
            member.consumers.remove(address);
            byAddress.computeIfPresent(address, (same, listeners) -> {
                listeners.remove(member);
                return listeners.isEmpty() ? null : listeners;
            });
        } else {
            member.consumers.put(address, numbers);
            byAddress.computeIfAbsent(address, same -> new LinkedHashSet<>()).add(member);
        }
        if (member.isPresent()) {
            touched.add(address);
        }
    }

    private void alive(Member member, boolean alive) {
        boolean before = member.isPresent();
        member.alive = alive;
        presenceMayHaveChanged(member, before);
    }

    private void presenceMayHaveChanged(Member member, boolean before) {
        boolean now = member.isPresent();
        if (now == before) {
            return;
        }
        touched.addAll(member.consumers.keySet());
        isWelcomeDue = true;
        present = members.values().stream()
                .filter(Member::isPresent)
                .map(one -> one.nodeId)
                .toList();
        NodeListener listener = nodeListener;
        if (listener != null && !member.identity.equals(self)) {
            arrivals.add(() -> {
                if (now) {
                    listener.nodeAdded(member.nodeId);
                } else {
                    listener.nodeLeft(member.nodeId);
                }
            });
        }
    }

    // Once per step, with the whole list of each address: that is what the bus replaces its own by.
    private void tell() {
        List<String> addresses = List.copyOf(touched);
        touched.clear();
        update(keyedRoutes, addresses);
        update(registrationListener, addresses);
        List<Runnable> told = List.copyOf(arrivals);
        arrivals.clear();
        told.forEach(Runnable::run);
    }

    private void update(@Nullable RegistrationListener listener, List<String> addresses) {
        if (listener != null) {
            for (String address : addresses) {
                if (listener.wantsUpdatesFor(address)) {
                    listener.registrationsUpdated(new RegistrationUpdateEvent(address, registrations(address)));
                }
            }
        }
    }

    /** {@return who listens to an address, consumers of this process alone included; closing members only if nobody else does} */
    List<RegistrationInfo> registrations(String address) {
        List<RegistrationInfo> staying = new ArrayList<>();
        List<RegistrationInfo> closing = new ArrayList<>();
        for (Member member : byAddress.getOrDefault(address, Set.of())) {
            if (member.isPresent()) {
                for (long number : BusKeys.readNumbers(member.consumers.getOrDefault(address, ""))) {
                    (member.closing ? closing : staying).add(new RegistrationInfo(member.nodeId, number, false));
                }
            }
        }
        localOnly.of(address).forEach(number -> staying.add(new RegistrationInfo(ownNodeId, number, true)));
        return staying.isEmpty() ? closing : staying;
    }

    /** Consumers that other members are not told of. */
    void localOnly(String address, long number, boolean added) {
        localOnly.change(address, number, added);
        touched.add(address);
        tell();
    }

    /** {@return where the bus reaches a member, also one that has just gone; empty if it never said} */
    Optional<NodeInfo> info(String nodeId) {
        return members.values().stream()
                .filter(member -> member.nodeId.equals(nodeId))
                .findFirst()
                .map(member -> member.info);
    }
}
