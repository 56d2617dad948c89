/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.conflict;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks which kind of map the other members serve under each name, and finds conflicts with this member.
 *
 * <p>Consistent and eventually consistent maps are stored separately, so members that disagree about a name would silently
 * miss each other's writes. Each member therefore announces its configuration before it serves maps, and the more explicit
 * configuration keeps the name:
 *
 * <ol>
 *   <li>A member that lists the name in {@code setEventualMaps} always serves it.
 *   <li>A member with consistent data serves it unless a live member lists it.
 *   <li>A member without consistent data serves it unless a member with consistent data does not list it.
 * </ol>
 *
 * <p>Under the third rule, a member that has only fallen silent still counts, because it may be serving the map on the other
 * side of a network partition. Under the second rule it does not, because a crash must not stop the consistent maps.
 *
 * <p><b>Threads:</b> confined to the context of the node, except for the methods that return conflicts.
 */
public final class MapKindConflictDetector {
    /** The map of vertx-web's {@code ClusteredSessionStore}, unless it is given another name. */
    public static final String WEB_SESSIONS = "vertx-web.sessions";

    /** The prefix of one key for each name in a member's {@code setEventualMaps}. */
    public static final String EVENTUAL_KEY_PREFIX = EventBusReservedKeys.NODE + "-eventual/";

    /** The key of a member that serves all other names as consistent maps. */
    public static final String CONSISTENT_KEY = EventBusReservedKeys.NODE + "-consistent";

    /** A member's configuration never changes, so it is kept when its keys are deleted, evicted or sent again. */
    private static final class Member {
        private final Set<String> eventualMaps = new HashSet<>();
        private boolean isOnBus;
        private boolean announcesConsistentMaps;
        private boolean isInGroup;
        private boolean isLive;
        private boolean mayBeRunning;
    }

    private record ConsistentMember(String nodeId, boolean isLive, Set<String> eventualMaps) {}

    private final NodeIdentity self;
    private final Map<NodeIdentity, Member> others = new TreeMap<>();

    /** For each name that a live member lists as eventually consistent, the node id of one such member. */
    private volatile Map<String, String> listedBy = Map.of();

    /** The live ones come first. */
    private volatile List<ConsistentMember> consistentMembers = List.of();

    public MapKindConflictDetector(NodeIdentity self) {
        this.self = self;
    }

    /** {@return why this member must not serve a name as a consistent map now; empty if it may} */
    public Optional<String> conflictOfConsistentMap(String name) {
        return Optional.ofNullable(listedBy.get(name))
                .map(nodeId -> "Cannot use the map '" + name + "': it is a consistent map at this member, but member "
                        + nodeId + " lists it as eventually consistent, so they would not see each other's writes."
                        + " Pass the same names to setEventualMaps on all members");
    }

    /** {@return why this member, which has no consistent data, must not serve a name that it does not list; empty if it may} */
    public Optional<String> conflictOfUnlistedMap(String name) {
        for (ConsistentMember other : consistentMembers) {
            if (!other.eventualMaps().contains(name)) {
                return Optional.of("Cannot use the map '" + name + "': it is a consistent map at member "
                        + other.nodeId() + ", but this member has no consistent data, so they would not see each"
                        + " other's writes. Set expectedMembers (expected-members) and add gossip-consistent on all"
                        + " members, or list the map in setEventualMaps on all members"
                        + (other.isLive()
                                ? ""
                                : ". That member is unreachable; if it has stopped, restart this member, or make it"
                                        + " forget the other with 'gossip remove'"));
            }
        }
        return Optional.empty();
    }

    public void begin(ClusterSnapshot snapshot) {
        List<ClusterEvent> events = new ArrayList<>();
        for (MemberSnapshot member : snapshot.members()) {
            List<KeyChange> keys =
                    member.node().entries().stream().map(KeyChange::of).toList();
            events.add(new ClusterEvent.KeysChanged(member.identity(), false, 0, 0, keys));
            if (member.state() == MemberState.LIVE) {
                events.add(new ClusterEvent.MemberAlive(member.identity()));
            }
        }
        changed(events);
    }

    public void changed(List<ClusterEvent> events) {
        boolean isRelevant = false;
        for (ClusterEvent event : events) {
            isRelevant |= apply(event);
        }
        if (isRelevant) {
            publish();
        }
    }

    /** {@return whether the event may have changed a conflict} */
    private boolean apply(ClusterEvent event) {
        NodeIdentity identity = event.identity();
        if (event instanceof ClusterEvent.MemberRemoved) {
            return others.remove(identity) != null;
        }
        // This member's own keys matter only for the processes that it has found gone.
        Member member = identity.equals(self) ? new Member() : others.computeIfAbsent(identity, absent -> new Member());
        if (event instanceof ClusterEvent.KeysChanged keys) {
            return keysChanged(member, keys);
        }
        member.isLive = event instanceof ClusterEvent.MemberAlive;
        if (!(event instanceof ClusterEvent.MemberDead)) {
            member.mayBeRunning = member.isLive;
        }
        if (member.isLive) {
            retirePredecessorsOf(identity);
        }
        return true;
    }

    private void retirePredecessorsOf(NodeIdentity successor) {
        others.forEach((identity, member) -> {
            boolean isSamePlace = identity.nodeId().equals(successor.nodeId())
                    || identity.gossipAddress().equals(successor.gossipAddress());
            if (isSamePlace && Long.compareUnsigned(identity.generation(), successor.generation()) < 0) {
                member.mayBeRunning = false;
            }
        });
    }

    private boolean keysChanged(Member member, ClusterEvent.KeysChanged keys) {
        // A reset without keys means that the member's signer is no longer trusted.
        boolean isRelevant = keys.reset() && keys.changes().isEmpty() && keys.maxVersion() != 0;
        member.isOnBus &= !isRelevant;
        for (KeyChange change : keys.changes()) {
            isRelevant |= change.kind() == KeyChange.Kind.SET && keySet(member, change.key(), change.value());
        }
        return isRelevant;
    }

    private boolean keySet(Member member, String key, String value) {
        if (key.startsWith(EVENTUAL_KEY_PREFIX)) {
            return member.eventualMaps.add(key.substring(EVENTUAL_KEY_PREFIX.length()));
        }
        switch (key) {
            case EventBusReservedKeys.NODE -> member.isOnBus = true;
            case CONSISTENT_KEY -> member.announcesConsistentMaps = true;
            case ReservedKeys.GROUP -> member.isInGroup = true;
            case ReservedKeys.GONE -> {
                List<String> gone = value.lines().toList();
                others.forEach((identity, other) -> other.mayBeRunning &= !gone.contains(identity.toString()));
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void publish() {
        Map<String, String> listed = new HashMap<>();
        List<ConsistentMember> consistent = new ArrayList<>();
        others.forEach((identity, member) -> {
            if (!member.isOnBus || !(member.isLive || member.mayBeRunning)) {
                return;
            }
            if (member.isLive) {
                member.eventualMaps.forEach(name -> listed.putIfAbsent(name, identity.nodeId()));
            }
            if (member.announcesConsistentMaps || member.isInGroup) {
                // Release 0.2 announces only its part in the group, so assume the default list for it.
                boolean isListKnown = member.announcesConsistentMaps || !member.eventualMaps.isEmpty();
                Set<String> names = isListKnown ? Set.copyOf(member.eventualMaps) : Set.of(WEB_SESSIONS);
                consistent.add(
                        member.isLive ? 0 : consistent.size(),
                        new ConsistentMember(identity.nodeId(), member.isLive, names));
            }
        });
        listedBy = listed;
        consistentMembers = consistent;
    }
}
