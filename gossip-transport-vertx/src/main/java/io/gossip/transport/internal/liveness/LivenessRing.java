/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.IdentitySuccessionRule;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ring, in identity order, of the live and the paused members that announce a liveness port. Confined to the node's context.
 */
final class LivenessRing {
    private static final Pattern DIGITS = Pattern.compile("[1-9][0-9]{0,4}");
    private static final int NO_PORT = 0;
    private static final Member.Key<Integer> PORT = new Member.Key<>(ReservedKeys.LIFE_LINE, LivenessRing::port);

    private final MemberTable members;

    LivenessRing(MemberTable members) {
        this.members = members;
    }

    private static int port(@Nullable String value) {
        int port = value != null && DIGITS.matcher(value).matches() ? Integer.parseInt(value) : NO_PORT;
        return port <= 65_535 ? port : NO_PORT;
    }

    private boolean isOtherLive(@Nullable Member member) {
        return member != null && member.isLiveOrPaused() && !member.equals(members.self());
    }

    boolean contains(Member member) {
        return isOtherLive(member) && member.announced(PORT) != NO_PORT;
    }

    /**
     * {@return the members on the ring that another live member reports as crashed, if the event may have revealed that}
     * The report, its author's liveness and its subject can arrive in any order.
     */
    Stream<NodeIdentity> reportedCrashes(MemberEvent event) {
        Member member = event.member();
        Stream<Member> reported = Stream.empty();
        if (event.concerns(ReservedKeys.LIFE_LINE)
                && members.reportersOf(member).anyMatch(this::isOtherLive)) {
            reported = Stream.of(member);
        }
        if (event.concerns(ReservedKeys.GONE) && isOtherLive(member)) {
            reported = Stream.concat(
                    reported,
                    member.reportedCrashes().stream().map(members::named).filter(Objects::nonNull));
        }
        return reported.filter(this::contains).map(Member::identity);
    }

    /**
     * {@return the members on the ring at whose address a later generation is live, if the event may have revealed that} A
     * machine that reboots quickly has closed no connection, and is not silent either.
     */
    Stream<NodeIdentity> displaced(MemberEvent event) {
        if (!event.concerns(ReservedKeys.LIFE_LINE)) {
            return Stream.empty();
        }
        GossipAddress address = event.member().identity().gossipAddress();
        return members.at(address)
                .filter(this::contains)
                .map(Member::identity)
                .filter(former -> members.liveAt(address)
                        .anyMatch(other -> IdentitySuccessionRule.hasTakenAddress(other.identity(), former)));
    }

    /** {@return the other members on the ring} */
    Stream<NodeIdentity> others() {
        return members.others(true).filter(this::contains).map(Member::identity);
    }

    /** {@return whether more than one other member is live, on the ring or not} */
    boolean hasThirdMember() {
        return members.others(true).filter(Member::isLive).limit(2).count() == 2;
    }

    boolean isLive(NodeIdentity member) {
        return isOtherLive(members.find(member));
    }

    /**
     * {@return whether a later generation at the same address is live or joining} One that is no longer live may be a
     * predecessor, if a clock was set back.
     */
    boolean hasSuccessor(NodeIdentity member) {
        return members.at(member.gossipAddress())
                .anyMatch(other ->
                        other.isLiveOrJoining() && IdentitySuccessionRule.hasTakenAddress(other.identity(), member));
    }

    /** {@return the next and the previous member on the ring; fewer if the ring has fewer members} */
    Set<NodeIdentity> neighbours() {
        Set<NodeIdentity> neighbours = new LinkedHashSet<>();
        for (boolean ascending : List.of(true, false)) {
            members.others(ascending)
                    .filter(this::contains)
                    .findFirst()
                    .ifPresent(next -> neighbours.add(next.identity()));
        }
        return neighbours;
    }

    /** {@return the liveness address of a live member, or null if it has none} */
    @Nullable
    GossipAddress livenessAddressOf(NodeIdentity identity) {
        Member member = members.find(identity);
        return member != null && contains(member)
                ? GossipAddress.of(identity.gossipAddress().ip(), member.announced(PORT))
                : null;
    }
}
