/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import io.gossip.cluster.internal.keyed.KeyedBusRoutingRegistry;
import io.gossip.common.internal.keys.EventBusReservedKeys;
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
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The registry of the clustered event bus's members and their consumers, built from the members' gossip keys.
 *
 * <p>A member is <em>present</em> while it is live and has joined the bus. Only the consumers of present members are
 * returned. The address of a member stays available for longer, so that a reply in flight can still be delivered.
 *
 * <p><b>Threads:</b> confined to the context of the node, except for {@link #present}.
 */
public final class EventBusMemberAndConsumerRegistry {
    /** A member that has not joined the bus this long after it was listed is assumed to have no cluster manager. */
    private static final long NEW_MEMBER_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final class Member {
        private final NodeIdentity identity;
        private final String nodeId;
        private final long listedNanos;
        /** The encoded sequence numbers of the member's consumers, by address. */
        private final Map<String, String> consumers = new HashMap<>();

        private JoinAcknowledgement acknowledgement = JoinAcknowledgement.NONE;
        private boolean closing;
        private boolean alive;
        private boolean joined;
        private @Nullable NodeInfo info;

        Member(NodeIdentity identity, long listedNanos) {
            this.identity = identity;
            this.nodeId = EventBusReservedKeys.nodeId(identity);
            this.listedNanos = listedNanos;
        }

        boolean isPresent() {
            return alive && joined;
        }
    }

    private final NodeIdentity self;
    private final String ownNodeId;
    private final LongSupplier nanoClock;
    private final Map<NodeIdentity, Member> members = new TreeMap<>();
    private final Map<String, Set<Member>> byAddress = new HashMap<>();
    private final LocalConsumerIdTable localOnly = new LocalConsumerIdTable();
    private final Set<String> changedAddresses = new LinkedHashSet<>();
    private final List<Runnable> membershipNotifications = new ArrayList<>();
    private boolean isAcknowledgementDue;
    private boolean hasProgress;
    private volatile List<String> present = List.of();
    private volatile @Nullable RegistrationListener registrationListener;
    private volatile @Nullable RegistrationListener keyedRoutes;
    private volatile @Nullable NodeListener nodeListener;

    public EventBusMemberAndConsumerRegistry(NodeIdentity self, LongSupplier nanoClock) {
        this.self = self;
        this.nanoClock = nanoClock;
        this.ownNodeId = EventBusReservedKeys.nodeId(self);
        member(self).alive = true;
    }

    public void registrationListener(@Nullable RegistrationListener listener) {
        registrationListener = listener;
    }

    /** Sets the routing tables of keyed buses, which are updated before the registration listener. */
    public void keyedRoutes(KeyedBusRoutingRegistry routes) {
        // Converted here, so that GossipClusterManager links against Vert.x 4 and can name the required version.
        keyedRoutes = routes;
    }

    public void nodeListener(@Nullable NodeListener listener) {
        nodeListener = listener;
    }

    /**
     * {@return the Vert.x node ids of all present members, including this one} The order is the same at every member.
     * Any thread may call this method.
     */
    public List<String> present() {
        return present;
    }

    public void begin(ClusterSnapshot snapshot) {
        for (MemberSnapshot listed : snapshot.members()) {
            Member member = member(listed.identity());
            for (KeyMutation entry : listed.node().entries()) {
                if (entry.status() != EntryStatus.TOMBSTONE) {
                    keyChanged(member, entry.key(), entry.value());
                }
            }
            alive(member, listed.state() == MemberState.LIVE || member.identity.equals(self));
        }
        notifyListeners();
    }

    public void changed(List<ClusterEvent> events) {
        events.forEach(this::changed);
        notifyListeners();
    }

    public String ownNodeId() {
        return ownNodeId;
    }

    private Stream<Member> others() {
        return members.values().stream().filter(member -> member.isPresent() && !member.identity.equals(self));
    }

    /** {@return the present members that have not acknowledged this member's join} */
    public List<NodeIdentity> missingAcknowledgements() {
        return others().filter(member -> !member.acknowledgement.includes(ownNodeId))
                .map(member -> member.identity)
                .toList();
    }

    /** {@return the largest number of members that another member reported in its join acknowledgement} */
    public int largestReportedSize() {
        return others().mapToInt(member -> member.acknowledgement.members())
                .max()
                .orElse(0);
    }

    /** {@return those of the given members that are live and on the bus} */
    public Set<NodeIdentity> onBus(Set<NodeIdentity> candidates) {
        return candidates.isEmpty()
                ? candidates
                : others().map(member -> member.identity)
                        .filter(candidates::contains)
                        .collect(Collectors.toSet());
    }

    /**
     * {@return whether keys have arrived, since the last call, from a member that has not yet acknowledged the join}
     */
    public boolean takeProgress() {
        boolean result = hasProgress;
        hasProgress = false;
        return result;
    }

    /**
     * {@return the acknowledgement for the members that are joining; empty unless membership changed since the last
     * call}
     */
    public Optional<JoinAcknowledgement> takeAcknowledgement() {
        if (!isAcknowledgementDue) {
            return Optional.empty();
        }
        isAcknowledgementDue = false;
        List<String> joining = others().filter(member -> member.info == null)
                .map(member -> member.nodeId)
                .toList();
        return joining.isEmpty() ? Optional.empty() : Optional.of(JoinAcknowledgement.of(present.size(), joining));
    }

    /**
     * {@return the members whose acknowledgement a write waits for, and this member} Members without a cluster manager
     * are omitted: a chitchat member would need a gossip round to acknowledge a key that it does not use.
     */
    public Set<NodeIdentity> readers() {
        long nowNanos = nanoClock.getAsLong();
        return members.values().stream()
                .filter(member -> member.joined || nowNanos - member.listedNanos < NEW_MEMBER_NANOS)
                .map(member -> member.identity)
                .collect(Collectors.toSet());
    }

    private void changed(ClusterEvent event) {
        if (event instanceof ClusterEvent.MemberRemoved removed) {
            Member removedMember = members.remove(removed.identity());
            if (removedMember != null) {
                alive(removedMember, false);
                forgetConsumers(removedMember);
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
                // A reset without keys means that the member's signer is no longer trusted. After any other reset, the
                // keys arrive again, possibly in parts, and the member must not appear to have left meanwhile.
                if (keys.changes().isEmpty() && keys.maxVersion() != 0) {
                    keyChanged(member, EventBusReservedKeys.NODE, null);
                }
            }
            for (KeyChange change : keys.changes()) {
                boolean visible =
                        change.kind() == KeyChange.Kind.SET || change.kind() == KeyChange.Kind.DELETE_AFTER_TTL;
                keyChanged(member, change.key(), visible ? change.value() : null);
            }
            hasProgress |=
                    member.joined && !member.identity.equals(self) && !member.acknowledgement.includes(ownNodeId);
        }
    }

    private Member member(NodeIdentity identity) {
        return members.computeIfAbsent(identity, listed -> new Member(listed, nanoClock.getAsLong()));
    }

    private void forgetConsumers(Member member) {
        List.copyOf(member.consumers.keySet()).forEach(address -> consumers(member, address, null));
    }

    private void keyChanged(Member member, String key, @Nullable String value) {
        if (key.startsWith(EventBusReservedKeys.CONSUMERS)) {
            String address = key.substring(EventBusReservedKeys.CONSUMERS.length());
            consumers(member, address, value);
        } else if (key.equals(EventBusReservedKeys.JOIN_ACKNOWLEDGEMENT)) {
            member.acknowledgement = value == null ? JoinAcknowledgement.NONE : JoinAcknowledgement.read(value);
        } else if (key.equals(EventBusReservedKeys.CLOSING)) {
            member.closing = value != null && !member.identity.equals(self);
            changedAddresses.addAll(member.consumers.keySet());
        } else if (key.equals(EventBusReservedKeys.NODE)) {
            boolean before = member.isPresent();
            member.joined = value != null;
            // The address is kept when the key is deleted, so a member that leaves still gets the replies in flight.
            member.info = value == null
                    ? member.info
                    : EventBusReservedKeys.readNode(value).orElse(null);
            presenceMayHaveChanged(member, before);
        }
    }

    private void consumers(Member member, String address, @Nullable String numbers) {
        if (numbers == null) {
            member.consumers.remove(address);
            byAddress.computeIfPresent(address, (same, owners) -> {
                owners.remove(member);
                return owners.isEmpty() ? null : owners;
            });
        } else {
            member.consumers.put(address, numbers);
            byAddress.computeIfAbsent(address, same -> new LinkedHashSet<>()).add(member);
        }
        if (member.isPresent()) {
            changedAddresses.add(address);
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
        changedAddresses.addAll(member.consumers.keySet());
        isAcknowledgementDue = true;
        present = members.values().stream()
                .filter(Member::isPresent)
                .map(listed -> listed.nodeId)
                .toList();
        NodeListener listener = nodeListener;
        if (listener != null && !member.identity.equals(self)) {
            membershipNotifications.add(() -> {
                if (now) {
                    listener.nodeAdded(member.nodeId);
                } else {
                    listener.nodeLeft(member.nodeId);
                }
            });
        }
    }

    // Runs once per step. An update has all consumers of an address, because the bus replaces its list with it.
    private void notifyListeners() {
        List<String> addresses = List.copyOf(changedAddresses);
        changedAddresses.clear();
        update(keyedRoutes, addresses);
        update(registrationListener, addresses);
        List<Runnable> notifications = List.copyOf(membershipNotifications);
        membershipNotifications.clear();
        notifications.forEach(Runnable::run);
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

    /**
     * {@return the consumers of an address, including this member's local-only consumers} The consumers of closing
     * members are returned only if there are no others.
     */
    public List<RegistrationInfo> registrations(String address) {
        List<RegistrationInfo> staying = new ArrayList<>();
        List<RegistrationInfo> closing = new ArrayList<>();
        for (Member member : byAddress.getOrDefault(address, Set.of())) {
            if (member.isPresent()) {
                for (long number : EventBusReservedKeys.readNumbers(member.consumers.getOrDefault(address, ""))) {
                    (member.closing ? closing : staying).add(new RegistrationInfo(member.nodeId, number, false));
                }
            }
        }
        localOnly.of(address).forEach(number -> staying.add(new RegistrationInfo(ownNodeId, number, true)));
        return staying.isEmpty() ? closing : staying;
    }

    /** Adds or removes a local-only consumer, which is not announced to other members. */
    public void localOnly(String address, long number, boolean added) {
        localOnly.change(address, number, added);
        changedAddresses.add(address);
        notifyListeners();
    }

    /** {@return the event bus address of a member, even one that has just left; empty if it never announced one} */
    public Optional<NodeInfo> info(String nodeId) {
        return members.values().stream()
                .filter(member -> member.nodeId.equals(nodeId))
                .findFirst()
                .map(member -> member.info);
    }
}
