/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.common.internal.serialization.UnreadableSessions;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.state.KeyChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
 * A lite member serves none of the names that it lists, so its list matters only under the third rule.
 *
 * <p><b>Threads:</b> confined to the context of the node, except for the methods that return conflicts.
 */
public final class MapKindConflictDetector {
    /** The map of vertx-web's {@code ClusteredSessionStore}, unless it is given another name. */
    public static final String WEB_SESSIONS = UnreadableSessions.SESSION_MAP;

    /** The prefix of one key for each name in a member's {@code setEventualMaps}. */
    public static final String EVENTUAL_KEY_PREFIX = EventBusReservedKeys.NODE + "-eventual/";

    /** The key of a member that serves all other names as consistent maps. */
    public static final String CONSISTENT_KEY = EventBusReservedKeys.NODE + "-consistent";

    private record ConsistentMember(String nodeId, boolean isLive, Set<String> eventualMaps) {}

    private final MemberTable members;

    /** A member's list never changes, so it is kept when its keys are evicted or sent again. */
    private final Map<Member, Set<String>> eventualMaps = new HashMap<>();

    /** For each name that a live member lists as eventually consistent, the node id of one such member. */
    private volatile Map<String, String> listedBy = Map.of();

    /** The live ones come first. */
    private volatile List<ConsistentMember> consistentMembers = List.of();

    public MapKindConflictDetector(MemberTable members) {
        this.members = members;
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
                                : ". That member is unreachable; if it has stopped, restart this member, or with an admin server, make it"
                                        + " forget the other with 'gossip remove'"));
            }
        }
        return Optional.empty();
    }

    public void changed(List<MemberEvent> events) {
        boolean isRelevant = false;
        for (MemberEvent event : events) {
            isRelevant |=
                    event.concerns(EventBusReservedKeys.nodeKey(event.member()), CONSISTENT_KEY, ReservedKeys.GONE);
            if (event instanceof MemberEvent.Removed) {
                eventualMaps.remove(event.member());
            } else if (event instanceof MemberEvent.KeysChanged keys) {
                for (KeyChange change : keys.changes()) {
                    if (change.kind() == KeyChange.Kind.SET && change.key().startsWith(EVENTUAL_KEY_PREFIX)) {
                        isRelevant |= eventualMaps
                                .computeIfAbsent(keys.member(), same -> new HashSet<>())
                                .add(change.key().substring(EVENTUAL_KEY_PREFIX.length()));
                    }
                }
            }
        }
        if (isRelevant) {
            publish();
        }
    }

    private void publish() {
        Map<String, String> listed = new HashMap<>();
        List<ConsistentMember> consistent = new ArrayList<>();
        for (Member member : members.members()) {
            boolean mayServe = member.announces(EventBusReservedKeys.nodeKey(member))
                    && member.wasEverLive()
                    && !member.isProbablyGone();
            if (!mayServe || member.equals(members.self())) {
                continue;
            }
            String nodeId = member.identity().nodeId();
            Set<String> eventual = eventualMaps.getOrDefault(member, Set.of());
            if (member.isLive() && !member.isLite()) {
                eventual.forEach(name -> listed.putIfAbsent(name, nodeId));
            }
            if (member.announces(CONSISTENT_KEY)) {
                Set<String> names = Set.copyOf(eventual);
                consistent.add(
                        member.isLive() ? 0 : consistent.size(), new ConsistentMember(nodeId, member.isLive(), names));
            }
        }
        listedBy = listed;
        consistentMembers = consistent;
    }
}
