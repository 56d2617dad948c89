/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import io.gossip.cluster.internal.status.MemberNamesAbbreviator;
import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.common.internal.status.ManagerPort;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads from the member table which cluster managers hold data, and which of them can share a bus with this member.
 *
 * <p>Releases up to 0.4.0 would ignore a flag, and hand their last copy of the maps to a lite member. So a lite member announces itself
 * in other keys, and they see a node without a cluster manager. They could not reply to it, so it does not see them on the bus either.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class Roles {
    private final MemberTable members;

    public Roles(MemberTable members) {
        this.members = members;
    }

    /** {@return whether this member is lite} */
    public boolean isLite() {
        return members.self().isLite();
    }

    /** {@return whether a member has joined the bus, and can exchange messages with this one} */
    boolean isOnBus(Member member) {
        return member.announces(EventBusReservedKeys.nodeKey(member)) && isCompatible(member);
    }

    private boolean isCompatible(Member member) {
        return !isLite()
                || member.isLite()
                || member.announced(Capabilities.KEY).contains(EventBusReservedKeys.LITE_CAPABILITY);
    }

    private Stream<Member> dataPeers() {
        return members.others(true).filter(member -> !member.isLite() && member.announces(EventBusReservedKeys.NODE));
    }

    /** {@return whether another data member is live} */
    public boolean hasDataPeer() {
        return dataPeers().anyMatch(Member::isLive);
    }

    /** {@return whether another data member is live and not held} A held one may be as isolated as this member. */
    public boolean hasReleasedDataPeer() {
        return dataPeers().anyMatch(member -> member.isLive() && !member.announces(ManagerPort.HELD_KEY));
    }

    /** {@return whether no other data member is live, although one may be running} */
    public boolean isCutOffFromData() {
        return !hasDataPeer() && !dataPeers().allMatch(Member::isProbablyGone);
    }

    /** {@return the live cluster managers that cannot work with this member, because it is lite} */
    public List<NodeIdentity> incompatible() {
        return dataPeers()
                .filter(member -> member.isLive() && !isCompatible(member))
                .map(Member::identity)
                .toList();
    }

    /** {@return what this member lacks, if it is lite} */
    public Optional<Problem> problem() {
        if (!isLite()) {
            return Optional.empty();
        }
        List<NodeIdentity> incompatible = incompatible();
        if (!incompatible.isEmpty()) {
            return Optional.of(
                    new Problem(
                            Kind.LITE_UNSUPPORTED,
                            "This lite member exchanges no event bus messages or Raft calls with "
                                    + MemberNamesAbbreviator.of(incompatible)
                                    + ", whose release does not support lite members. Upgrade them, or restart this member without lite-member"));
        }
        return hasReleasedDataPeer()
                ? Optional.empty()
                : Optional.of(
                        new Problem(
                                Kind.NO_DATA_MEMBERS,
                                hasDataPeer()
                                        ? "This lite member reaches only data members that are held. Check their readiness for the reason"
                                        : "This lite member reaches no member that holds data, so only its event bus works."
                                                + " Start a member without lite-member, or check the seed nodes, the secret and the network"));
    }
}
