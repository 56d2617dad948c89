/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static io.gossip.explorer.check.Checker.SETTLE_MILLIS;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.scenario.Action;
import io.gossip.transport.StartHold;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members that a new member could find through its seed nodes, and how long its settings make it wait for them. */
final class JoinExemptions {
    /** The time limit of a DNS lookup, beyond which the name counts as unavailable. */
    private static final long LOOKUP_MILLIS = 5_000;

    /** A member that is alone looks up its seeds at least every 8 s, and contacts them in its next gossip round. */
    private static final long NEXT_LOOKUP_MILLIS = 9_000;

    /** The time that members get to exchange their data when they have met. */
    private static final long MEETING_MILLIS = 5_000;

    private final History history;
    private final Faults faults;

    JoinExemptions(History history, Faults faults) {
        this.history = history;
        this.faults = faults;
    }

    /** {@return why a start may complete without the sessions of a seed node} */
    @Nullable
    Reason forStart(History.Join join) {
        return Reason.SEED_UNREACHABLE.when(isHidden(join));
    }

    /** {@return why a member may also pass readiness without them} */
    @Nullable
    Reason forReadiness(History.Join join) {
        return Reason.SEED_UNREACHABLE.when(isHidden(join) && !mustBeHeld(join.life(), join.life().passedReadiness));
    }

    /** {@return why members may be held at a time, although no fault remains} Two silent addresses look like a cluster out of reach, unless a majority responds. */
    @Nullable
    Reason forLastingHold(double time) {
        long vacant = history.seedAddresses.stream()
                .filter(address -> history.lives.stream()
                        .noneMatch(life -> life.address.equals(address) && life.started < time && life.ended >= time))
                .count();
        return Reason.SEEDS_MOVED.when(
                !history.isOrdinary && vacant >= 2 && 2 * vacant >= history.seedAddresses.size());
    }

    /** {@return whether a member must be held at a time} Its seed name lists two serving members whose ports do not look closed, and it has met neither them nor a majority. Or it expects other members, one serves at a seed address, and it has met none. */
    boolean mustBeHeld(Life life, double time) {
        StartHold level = life.options.getStartHold();
        Predicate<Life> isMet = other -> life.met.getOrDefault(other, History.NEVER) <= time + History.SAMPLE_MILLIS;
        List<History.Join> unmet = history.joins.stream()
                .filter(join -> join.life().equals(life)
                        && !isMet.test(join.seed())
                        && join.seed().serves(life.started, time))
                .toList();
        long listed = unmet.stream()
                .filter(join -> join.name() == 1 && !faults.areRejected(life, join.seed(), life.started, time))
                .count();
        long reached = history.dataLives().stream()
                .filter(other -> other.equals(life) || isMet.test(other))
                .count();
        Integer expected = life.options.getExpectedMembers();
        boolean lacksPartner = expected != null && expected >= 2 && reached == 1 && !unmet.isEmpty();
        return level != StartHold.OFF
                && (lacksPartner || (listed >= 2 && (listed >= reached || level != StartHold.MEMBERS)))
                && !faults.hasLookupFault(life.started, time)
                && history.dataLives().stream()
                        .noneMatch(other -> !other.equals(life)
                                && other.passedReadiness < Math.min(time, life.passedReadiness)
                                && isMet.test(other)
                                && !mustBeHeld(other, other.passedReadiness));
    }

    /** {@return whether two members need not have exchanged their data by a time, because no seed node could introduce them} */
    boolean areStrangers(Life one, Life other, double time) {
        return !one.equals(other)
                && one.meeting(other) + MEETING_MILLIS > time
                && !isIntroduced(one, other)
                && !isIntroduced(other, one)
                && !mustHaveMet(one, other, time);
    }

    /** Two members that fail to meet are not excused if the seed nodes of the later one led to the other, over a working link. */
    private boolean mustHaveMet(Life one, Life other, double time) {
        Life later = one.started > other.started ? one : other;
        return Math.max(one.ready, other.ready) + MEETING_MILLIS <= time
                && Math.min(one.leaving, other.leaving) > time
                && (history.isOrdinary || !history.seedAddresses.isEmpty())
                && canFind(later, later.equals(one) ? other : one, time)
                && faults.areConnected(one, other, later.started, time);
    }

    /** {@return whether the seed nodes of one member lead to another} */
    boolean canFind(Life seeker, Life other, double time) {
        if (history.plainSeed != null) {
            return !faults.areSeparated(seeker, history.plainSeed, time, time);
        }
        return history.seedAddresses.isEmpty()
                ? !faults.hasLookupFault(Math.min(seeker.started, other.started), time)
                : history.seedAddresses.contains(other.address);
    }

    /** {@return whether two durable members had not met when an interval began, and neither their directories nor a seed node led them to each other} */
    boolean areUndiscoverable(Life one, Life other, double from, double to) {
        if (!history.hasDisks
                || one.equals(other)
                || one.meeting(other) <= from
                || (keptAddress(one) && keptAddress(other) && (remembers(one, other) || remembers(other, one)))) {
            return false;
        }
        if (history.plainSeed == null && history.seedAddresses.isEmpty()) {
            return faults.hasLookupFault(from - NEXT_LOOKUP_MILLIS, to);
        }
        return Stream.concat(
                        Stream.ofNullable(history.plainSeed),
                        history.lives.stream().filter(life -> history.seedAddresses.contains(life.address)))
                .noneMatch(seed ->
                        faults.stalledUntil(seed, seed.started) <= Math.max(from, Math.max(one.started, other.started))
                                && seed.leaving > to
                                && !faults.areSeparated(one, seed, from, to)
                                && !faults.areSeparated(other, seed, from, to));
    }

    private boolean keptAddress(Life life) {
        return history.lives.stream()
                .filter(earlier -> earlier.member == life.member && earlier.ended <= life.started)
                .reduce((older, newer) -> newer)
                .filter(last -> last.address.equals(life.address))
                .isPresent();
    }

    /** A directory that moves forgets its peers, so only a meeting between the present addresses counts. */
    private boolean remembers(Life life, Life other) {
        return history.lives.stream()
                .filter(earlier -> isPredecessor(earlier, life))
                .flatMap(earlier -> earlier.met.keySet().stream())
                .anyMatch(peer -> peer.member == other.member && peer.address.equals(other.address));
    }

    private static boolean isPredecessor(Life earlier, Life life) {
        return earlier.member == life.member && earlier.ended <= life.started && earlier.address.equals(life.address);
    }

    /** {@return whether a new member reached a seed node that was in contact with another member} */
    boolean isIntroduced(Life newcomer, Life other) {
        return faults.areConnected(newcomer, other, newcomer.started, newcomer.ready)
                && history.joins.stream()
                        .anyMatch(join -> join.life().equals(newcomer)
                                && join.seed().meeting(other) <= newcomer.started
                                && other.ready <= newcomer.started
                                && faults.areConnected(join.seed(), other, newcomer.started, newcomer.ready)
                                && !isHidden(join));
    }

    private boolean isHidden(History.Join join) {
        double from = join.life().started;
        double to = join.life().ready;
        long lookupMillis = history.disturbances.stream()
                .filter(fault -> fault.overlaps(from, to))
                .map(Disturbance::step)
                .filter(step -> step.action().targetsName() && step.target() == join.name())
                .mapToLong(step -> step.action() == Action.DELAY_LOOKUPS ? step.amount() : LOOKUP_MILLIS)
                .sum();
        return !join.seed().serves(from, to)
                || faults.areSeparated(join.life(), join.seed(), from, to)
                || lookupMillis >= LOOKUP_MILLIS
                || (lookupMillis > 0 && hasFoundOtherSide(join));
    }

    /** A member that has found a ready one does not wait for a slow name, although the two sides of a partition have different data. */
    private boolean hasFoundOtherSide(History.Join join) {
        double from = join.life().started;
        double ready = join.life().ready;
        return history.dataLives().stream()
                .filter(other -> !other.equals(join.life()) && !other.equals(join.seed()) && other.serves(ready, ready))
                .filter(other -> join.life().meeting(other) <= ready + History.SAMPLE_MILLIS)
                .filter(other -> !faults.areSeparated(other, join.life(), Math.nextDown(ready), Math.nextDown(ready)))
                .anyMatch(other -> faults.areSeparated(other, join.seed(), from - SETTLE_MILLIS, ready)
                        || other.meeting(join.seed()) > from + History.SAMPLE_MILLIS);
    }
}
