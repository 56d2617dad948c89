/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.common.internal.lifecycle.Answer;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import java.util.Optional;

/**
 * Decides when a member that has joined becomes ready, which tells a rolling update that it may stop the next one. A pure state
 * machine in running time, which {@link HoldBarrier} feeds.
 *
 * <ul>
 * <li>Beside a member that serves, it waits for the map entries and for the roll call of the voters.
 * <li>Without one, only silent seed nodes hold it. The Raft group therefore never takes the last member out of service.
 * <li>A member that has been ready is never held.
 * </ul>
 *
 * <p>To a new member, a partition looks like a dead cluster with stale DNS records, which must still start. That is why
 * {@link StartHold} has levels, and why the waits have limits. Datagrams under another secret show that the seed nodes do
 * run, so {@link Isolation} can suspend the limits.
 */
final class Hold {
    /** The limit of a hold, and of the {@link Outage} for which members are held. */
    static final long LIMIT_MILLIS = 300_000;

    /** The limit if the signs are as likely to mean a first start, and for the entries in an overdue outage. */
    private static final long SHORT_LIMIT_MILLIS = 30_000;

    /** The leader replaces a voter after 5 s of silence. */
    private static final long PROMOTION_MILLIS = 10_000;

    /** When a partition heals, members are live before their keys show that they serve and vote. */
    private static final long SETTLE_MILLIS = 2_000;

    private static final String ENTRIES = "the map entries of the other members have not arrived";
    private static final String VOTERS =
            "a voter of the Raft group is missing, silent or leaving (see 'gossip group status')";

    enum State {
        /** The start waits briefly for the voters at every level, which also protects applications without a readiness check. */
        STARTING,
        HELD_FOR_SEEDS,
        /** Only for a lite member. */
        HELD_FOR_DATA_MEMBER,
        HELD_FOR_ENTRIES,
        /** On entering this state, the owner calls the roll again. */
        HELD_FOR_VOTERS,
        /** The member is ready, although a cluster may be running at its silent seed nodes. */
        SERVING_IN_DOUBT,
        SERVING,
        CLOSED
    }

    /** This member's view of the others that serve. */
    enum Others {
        NONE,
        /** All that it has met are known to have crashed. */
        CRASHED,
        SERVING,
        /** They serve, and report that the outage has outlasted the limit. */
        OVERDUE
    }

    /** What {@code hold-isolated} adds to the level. */
    enum Isolation {
        IGNORED,
        /** A data member waits while its seed nodes use another secret. A majority is no way out, because a scale-up can be one. */
        AWAITS_SECRET,
        /** A lite member is rarely a seed node, so nobody tells it of a wrong secret. Its level is always {@code OFF}. */
        AWAITS_DATA_MEMBER;

        static Isolation of(GossipNodeOptions options) {
            if (!options.isHoldIsolated() || options.getStartHold().compareTo(StartHold.SEEDS) < 0) {
                return IGNORED;
            }
            return options.isLiteMember() ? AWAITS_DATA_MEMBER : AWAITS_SECRET;
        }
    }

    /** What the member knows. {@code hasMetSeed} is whether it has ever seen a member serve at a seed address. */
    record Facts(
            Others others,
            boolean hasMetSeed,
            boolean hasEntries,
            boolean isRollCallOver,
            SeedSilence seeds,
            boolean isClosing) {}

    private final StartHold level;
    private final Isolation isolation;

    /** When the limit began. It begins again after a wrong secret, so that the member still waits for the entries then. */
    private long startMillis;

    private State state = State.STARTING;
    private String reason = VOTERS;

    /** When a running cluster was last seen, or likely. A single failed lookup must not end a long hold. */
    private long lastSignMillis;

    private long lastSilenceMillis;
    private boolean isClusterLikely;
    private boolean hasOtherSecret;
    private long releaseMillis;

    Hold(StartHold level, Isolation isolation, long nowMillis) {
        this.level = level;
        this.isolation = isolation;
        this.startMillis = nowMillis;
        this.lastSignMillis = nowMillis;
        this.lastSilenceMillis = nowMillis;
    }

    State state() {
        return state;
    }

    boolean isServing() {
        return state == State.SERVING || state == State.SERVING_IN_DOUBT;
    }

    /** {@return whether another secret holds the member} It must keep contacting its seed nodes, or that evidence expires. */
    boolean awaitsSecret() {
        return isolation == Isolation.AWAITS_SECRET && state == State.HELD_FOR_SEEDS && hasOtherSecret;
    }

    /** {@return whether {@code buildClustered()} waits} If it always did, a startup probe could kill every attempt. */
    boolean delaysStart() {
        return state == State.STARTING || (level == StartHold.STRICT && !isServing());
    }

    /** {@return whether the member may be ready} */
    Answer step(Facts facts, long now) {
        if (isServing()) {
            if (facts.seeds.cluster() == SeedSilence.Cluster.UNLIKELY || now - releaseMillis >= LIMIT_MILLIS) {
                state = State.SERVING;
            }
            return Answer.PROCEED;
        }
        if (facts.isClosing || state == State.CLOSED) {
            state = State.CLOSED;
            reason = "it was closed before it became ready";
            return new Answer.Fail(reason);
        }
        if (state == State.STARTING
                && !facts.isRollCallOver
                && facts.others != Others.CRASHED
                && now - startMillis < PROMOTION_MILLIS) {
            return await(State.STARTING, VOTERS);
        }
        if (isolation == Isolation.AWAITS_DATA_MEMBER && facts.others == Others.NONE) {
            String seeds = facts.seeds.text();
            return await(
                    State.HELD_FOR_DATA_MEMBER,
                    "it has met no data member that serves" + (seeds.isEmpty() ? "" : ", and " + seeds));
        }
        if (level == StartHold.OFF) {
            return release(State.SERVING, now);
        }
        if (isolation == Isolation.AWAITS_SECRET && mayHaveWrongSecret(facts)) {
            startMillis = now;
            lastSignMillis = now;
            lastSilenceMillis = now;
            return awaitSeeds(facts.seeds);
        }
        return switch (facts.others) {
            case NONE, CRASHED -> withoutOthers(facts, now);
            case SERVING, OVERDUE -> besideOthers(facts, now);
        };
    }

    /**
     * Only a seed node confirms the secret, because nobody tells another member of a wrong one. A member that has seen the others
     * serve and crash is not held, because it may have the last copy of their data.
     */
    private static boolean mayHaveWrongSecret(Facts facts) {
        return facts.seeds.hasOtherSecret() && (facts.others == Others.NONE || !facts.hasMetSeed);
    }

    private Answer besideOthers(Facts facts, long now) {
        lastSignMillis = now;
        // However long the group has been down, the entries get time to arrive.
        boolean awaitsEntries = (isSettling(now) || !facts.hasEntries) && now - lastSilenceMillis < SHORT_LIMIT_MILLIS;
        boolean isOverdue = facts.others == Others.OVERDUE && !awaitsEntries;
        if (level != StartHold.STRICT && (isOverdue || now - startMillis >= LIMIT_MILLIS)) {
            return release(State.SERVING, now);
        }
        if (isSettling(now)) {
            return await(state, reason);
        }
        if (!facts.hasEntries) {
            return await(State.HELD_FOR_ENTRIES, ENTRIES);
        }
        // A roll call from before this member met the others says nothing about their group.
        boolean isRollCallCurrent = state == State.STARTING || state == State.HELD_FOR_VOTERS;
        return facts.isRollCallOver && isRollCallCurrent
                ? release(State.SERVING, now)
                : await(State.HELD_FOR_VOTERS, VOTERS);
    }

    private Answer withoutOthers(Facts facts, long now) {
        if (facts.seeds.cluster() == SeedSilence.Cluster.UNLIKELY) {
            return isSettling(now) ? await(state, reason) : release(State.SERVING, now);
        }
        lastSilenceMillis = now;
        isClusterLikely = facts.seeds.cluster() == SeedSilence.Cluster.LIKELY;
        lastSignMillis = isClusterLikely ? now : lastSignMillis;
        boolean waits = switch (level) {
            case OFF, MEMBERS -> false;
            case SEEDS ->
                facts.others == Others.NONE
                        && now - startMillis < LIMIT_MILLIS
                        && now - lastSignMillis < SHORT_LIMIT_MILLIS;
            case STRICT -> true;
        };
        if (waits) {
            return awaitSeeds(facts.seeds);
        }
        reason = facts.seeds.text();
        hasOtherSecret = facts.seeds.hasOtherSecret();
        return release(State.SERVING_IN_DOUBT, now);
    }

    private Answer awaitSeeds(SeedSilence seeds) {
        hasOtherSecret = seeds.hasOtherSecret();
        String missing = hasOtherSecret ? "seed node" : "member";
        return await(State.HELD_FOR_SEEDS, "it reaches no " + missing + " that serves, and " + seeds.text());
    }

    private boolean isSettling(long now) {
        return state == State.HELD_FOR_SEEDS && now - lastSilenceMillis < SETTLE_MILLIS;
    }

    private Answer await(State next, String why) {
        state = next;
        reason = why;
        return new Answer.Wait(why);
    }

    private Answer release(State next, long now) {
        state = next;
        releaseMillis = now;
        return Answer.PROCEED;
    }

    private String limit() {
        if (level == StartHold.STRICT) {
            return "without a limit";
        }
        return state == State.HELD_FOR_SEEDS && !isClusterLikely ? "for at most 30 s" : "for at most five minutes";
    }

    private String remedy() {
        if (state == State.HELD_FOR_DATA_MEMBER) {
            return "check that a data member is ready, then the secret files and the network."
                    + " It waits without a limit, unless you restart it with hold-isolated=false";
        }
        String wait = " With start-hold=" + level.word() + ", it waits " + limit();
        if (state != State.HELD_FOR_SEEDS) {
            return "check the network." + wait;
        }
        if (!hasOtherSecret) {
            return "check the network. Start or remove seed nodes that do not run." + wait;
        }
        return "correct the secret file or undo the update."
                + (isolation == Isolation.AWAITS_SECRET
                        ? " With hold-isolated, it waits for as long as the secrets differ."
                                + " To serve without their data, restart it with start-hold=members"
                        : wait);
    }

    Optional<Problem> problem() {
        return switch (state) {
            case SERVING -> Optional.empty();
            case SERVING_IN_DOUBT ->
                Optional.of(new Problem(
                        Kind.SEEDS_SILENT,
                        "This member became ready although " + reason
                                + ". If a cluster is running there, stopping its members"
                                + " loses their data. "
                                + (hasOtherSecret
                                        ? "Compare the secret files."
                                        : "Check the network, and remove seed nodes that no longer exist.")
                                + " With start-hold=" + (level == StartHold.MEMBERS ? "seeds" : "strict")
                                + ", such a member waits"));
            case STARTING, HELD_FOR_SEEDS, HELD_FOR_DATA_MEMBER, HELD_FOR_ENTRIES, HELD_FOR_VOTERS, CLOSED ->
                Optional.of(new Problem(
                        Kind.START_HELD,
                        "This member is not ready, because " + reason + ". Stop no other member, and " + remedy()));
        };
    }
}
