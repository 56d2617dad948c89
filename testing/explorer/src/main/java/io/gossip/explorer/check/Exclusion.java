/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.scenario.Action;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules for locks and singletons. */
final class Exclusion {
    /** The time that a member gets after a freeze to notice what has happened. */
    private static final long THAW_MILLIS = 1_000;

    /** Sums of times are rounded. */
    private static final double ROUNDING_MILLIS = 1e-6;

    private static final double TOKENS_PER_MILLISECOND = 1_000;

    private Exclusion() {}

    static Verdict check(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        Map<String, List<Hold>> earlier = new HashMap<>();
        for (Hold hold : history.holds) {
            List<Hold> before = earlier.computeIfAbsent(hold.name, name -> new ArrayList<>());
            if (!before.isEmpty()) {
                judge(
                        verdict,
                        hold,
                        Harm.TWO_HOLDERS,
                        before.stream().filter(other -> hold.from < commonEnd(history, other, hold)),
                        other -> forOverlap(history, exemptions, other, hold));
                judge(
                        verdict,
                        hold,
                        Harm.FALLING_TOKEN,
                        before.stream().filter(other -> hold.token <= other.token),
                        other -> forOlderToken(history, exemptions, other, hold));
            }
            before.add(hold);
        }
        return verdict;
    }

    /** Judges a hold by its worst conflict. */
    private static void judge(
            Verdict verdict, Hold hold, Harm harm, Stream<Hold> conflicts, Function<Hold, @Nullable Reason> excuse) {
        Hold worst = conflicts
                .min(Comparator.comparing(other -> excuse.apply(other) != null))
                .orElse(null);
        verdict.judge(worst == null, harm, worst == null ? null : excuse.apply(worst), () -> worst + ", and " + hold);
    }

    private static double commonEnd(History history, Hold first, Hold second) {
        return Math.min(history.ended, Math.min(first.to(), second.to()));
    }

    private static @Nullable Reason forOverlap(History history, Exemptions exemptions, Hold first, Hold second) {
        // After a freeze, the product can only call stop() in time. How long that takes is up to the application.
        double to = DoubleStream.of(first.stopping, second.stopping)
                .filter(time -> time > second.from)
                .reduce(commonEnd(history, first, second), Math::min);
        double frozen = exemptions
                .faults()
                .frozenMillis(
                        List.of(first.life, second.life), Action::freezesApplication, second.from, to, THAW_MILLIS);
        if (frozen + ROUNDING_MILLIS >= to - second.from) {
            return Reason.FROZEN;
        }
        return first.stopping <= second.from && stopsAfterSuspend(history, first)
                ? Reason.STOPPING_AFTER_SUSPEND
                : forTwoGroups(history, exemptions, first, second);
    }

    private static boolean stopsAfterSuspend(History history, Hold hold) {
        return history.disturbances.stream()
                .anyMatch(fault -> fault.step().action() == Action.SUSPEND
                        && fault.hits(hold.life)
                        && fault.to() >= hold.from
                        && fault.overlaps(hold.stopping - THAW_MILLIS - ROUNDING_MILLIS, hold.stopping));
    }

    /** A frozen member learns of its grant late. The tokens of a new group begin at the wall clock of its leader. */
    private static @Nullable Reason forOlderToken(History history, Exemptions exemptions, Hold first, Hold second) {
        Faults faults = exemptions.faults();
        if (second.token != first.token
                && faults.frozenMillis(
                                List.of(second.life),
                                Action::freezesApplication,
                                second.from - THAW_MILLIS,
                                second.from,
                                0)
                        > 0) {
            return Reason.FROZEN;
        }
        Group one = group(history, first);
        Group other = group(history, second);
        if (one != null
                && other != null
                && exemptions.groups.forDisagreement(one, other) != null
                && clockErrorMillis(faults, one, 1) + clockErrorMillis(faults, other, -1)
                        > Math.max(0, (first.token - second.token) / TOKENS_PER_MILLISECOND)) {
            return Reason.WRONG_CLOCK;
        }
        return forTwoGroups(history, exemptions, first, second);
    }

    /** {@return by how much the clocks that set the first tokens of a group and its ancestors may have been ahead (sign 1) or behind (sign -1)} */
    private static double clockErrorMillis(Faults faults, Group group, int sign) {
        double elected = group.voters.entrySet().stream()
                .filter(state -> state.getValue().leader() != null)
                .mapToDouble(Map.Entry::getKey)
                .min()
                .orElse(group.born);
        return group.votersAt(elected).all().stream()
                .mapToDouble(voter ->
                        faults.clockErrorMillis(voter, sign, group.born - History.SAMPLE_MILLIS, elected + THAW_MILLIS))
                .reduce(group.parent == null ? 0 : clockErrorMillis(faults, group.parent, sign), Math::max);
    }

    /** Only groups that have run side by side can disagree about a lock. */
    private static @Nullable Reason forTwoGroups(History history, Exemptions exemptions, Hold first, Hold second) {
        Group one = group(history, first);
        Group other = group(history, second);
        if (one != null && other != null && one.equals(other.parent) && Groups.isLost(one, other.born)) {
            return null;
        }
        Reason reason = exemptions.groups.forDisagreement(one, other);
        return reason == Reason.NO_COPY_SURVIVED ? null : reason;
    }

    private static @Nullable Group group(History history, Hold hold) {
        return hold.group == null ? hold.life.groupAt(hold.from) : history.groups.get(hold.group);
    }
}
