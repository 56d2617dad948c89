/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.common.internal.lifecycle.Patience;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Member;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The other members that may be serving requests, as a pure function of what this member knows. A join waits for them, a member that has
 * paused catches up with them, and those that lack its writes are reported as lagging.
 *
 * <p>Neither the failure detector nor a member's keys settle the question. A member that is declared dead may be behind a partition, and
 * one whose keys show a join may have completed it there. So the set has three parts, by the contact that this member has with each:
 * {@link #live}, {@link #silent} and {@link #unheard}. Each part leaves out those for which a wait would usually be in vain, above all
 * machines that were lost long ago, which stay listed for a day.
 */
public record ServingMembers(List<Peer> others) {
    /** A member that starts connects within this time. After it, the member may have given up on this one, and be ready. */
    private static final long JOIN_MILLIS = 2_000;

    /** The time for which the majority takes a silent member for cut off rather than lost. */
    private static final long RECENT_MILLIS = 60_000;

    private static final Member.Key<Boolean> READY = readyKey(EventBusReservedKeys.NODE);
    private static final Member.Key<Boolean> LITE_READY = readyKey(EventBusReservedKeys.LITE_NODE);

    /** How far a member's cluster manager is known to have come. */
    public enum Stage {
        /** It has none, or nothing shows that further keys are on their way. */
        UNKNOWN,
        /** It may have one: the requests for its first keys have not been answered in full. */
        UNANSWERED,
        JOINING,
        READY
    }

    public enum Contact {
        LIVE,
        /** It has been live, and is not any more. */
        SILENT,
        /** It is only known from others. */
        UNHEARD,
        /** It is not live, and has stopped, crashed or been replaced. */
        GONE
    }

    /**
     * The facts about another listed member.
     *
     * @param contactMillis for how long the contact has been as it is
     * @param joiningMillis for how long it has been known or suspected to have a cluster manager, whatever the contact; 0 if that is not recorded
     */
    public record Peer(
            NodeIdentity identity,
            boolean isLite,
            Stage stage,
            Contact contact,
            long contactMillis,
            long joiningMillis) {
        /** Reads a row of the member table. */
        public static Peer of(Member member, long nowNanos) {
            Stage begun = member.announces(EventBusReservedKeys.nodeKey(member)) ? Stage.JOINING : Stage.UNKNOWN;
            return new Peer(
                    member.identity(),
                    member.isLite(),
                    isReady(member) ? Stage.READY : begun,
                    contactWith(member),
                    TimeUnit.NANOSECONDS.toMillis(nowNanos - member.changedAtNanos()),
                    0);
        }

        private static Contact contactWith(Member member) {
            if (member.isLive()) {
                return Contact.LIVE;
            }
            if (member.isProbablyGone() || Patience.isStopping(member)) {
                return Contact.GONE;
            }
            return member.wasEverLive() ? Contact.SILENT : Contact.UNHEARD;
        }

        /** Adds that the member showed a cluster manager some time ago, by its keys or by connecting. */
        public Peer joiningFor(long millis) {
            return new Peer(
                    identity, isLite, stage == Stage.READY ? stage : Stage.JOINING, contact, contactMillis, millis);
        }

        /** Adds that the requests for the member's keys have not been answered in full since it was listed, some time ago. */
        public Peer unansweredFor(long millis) {
            return new Peer(identity, isLite, hasManager() ? stage : Stage.UNANSWERED, contact, contactMillis, millis);
        }

        private boolean hasManager() {
            return stage == Stage.JOINING || stage == Stage.READY;
        }

        private boolean isPresent() {
            return contact == Contact.LIVE && hasManager();
        }
    }

    /**
     * Another member's acknowledgement of this member's join. It names only the members that are joining.
     *
     * @param unnamed the number of members that it sees and does not name, including itself
     * @param seesLite whether that number includes lite members
     */
    public record Witness(NodeIdentity identity, Predicate<NodeIdentity> names, int unnamed, boolean seesLite) {}

    private static Member.Key<Boolean> readyKey(String name) {
        return new Member.Key<>(
                name,
                value -> value != null && EventBusReservedKeys.readNode(value).isPresent());
    }

    /** {@return whether a member's keys show that it has completed its join} Only then does Vert.x announce its event bus address. */
    public static boolean isReady(Member member) {
        return member.announced(member.isLite() ? LITE_READY : READY);
    }

    /** {@return the live members that are ready, or have had the time to become so} */
    public List<NodeIdentity> live() {
        return identities(others.stream()
                .filter(peer -> peer.contact == Contact.LIVE && peer.stage != Stage.UNKNOWN)
                .filter(peer -> peer.stage == Stage.READY || peer.joiningMillis >= JOIN_MILLIS));
    }

    /**
     * {@return the members that have been silent for at least some time, and may be behind a partition} A lost machine looks the same, so
     * only a side without the majority counts them for long. A partition silences its members together, so machines that were lost
     * earlier do not count against the majority.
     */
    public List<NodeIdentity> silent(long minMillis) {
        List<Peer> silent = others.stream()
                .filter(peer -> peer.contact == Contact.SILENT && peer.hasManager())
                .filter(peer -> peer.contactMillis >= minMillis)
                .toList();
        long latest = silent.stream().mapToLong(Peer::contactMillis).min().orElse(0);
        long lostTogether = silent.stream()
                .filter(peer -> peer.contactMillis - latest <= RECENT_MILLIS)
                .count();
        long present = 1 + others.stream().filter(Peer::isPresent).count();
        return present > lostTogether && latest > RECENT_MILLIS ? List.of() : identities(silent.stream());
    }

    /** {@return the members that others have named within the last minute, and that have not been live yet} */
    public List<NodeIdentity> newlyNamed() {
        return identities(
                others.stream().filter(peer -> peer.contact == Contact.UNHEARD && peer.contactMillis <= RECENT_MILLIS));
    }

    /**
     * {@return the members that this one does not see on the bus, although a witness may} A witness vouches for those that it names. If
     * it counts more members than this one can identify as ready, it vouches for all that could be the missing ones. So a joining member
     * never makes up for a serving one.
     */
    public List<NodeIdentity> unheard(List<Witness> witnesses) {
        boolean isAnyMissing = witnesses.stream().anyMatch(witness -> identified(witness) < witness.unnamed);
        return identities(others.stream()
                .filter(peer -> !peer.isPresent() && peer.contact != Contact.GONE)
                .filter(peer ->
                        isAnyMissing || witnesses.stream().anyMatch(witness -> witness.names.test(peer.identity))));
    }

    private long identified(Witness witness) {
        return others.stream()
                .filter(peer -> peer.identity.equals(witness.identity)
                        || (peer.contact == Contact.LIVE
                                && peer.stage == Stage.READY
                                && (witness.seesLite || !peer.isLite)
                                && !witness.names.test(peer.identity)))
                .count();
    }

    private static List<NodeIdentity> identities(Stream<Peer> peers) {
        return peers.map(Peer::identity).toList();
    }
}
