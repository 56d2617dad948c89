/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.VersionedValue;
import io.gossip.simulator.internal.law.LawBook;
import io.gossip.simulator.internal.text.ValueText;
import io.gossip.simulator.scenario.Expectation;
import io.gossip.simulator.scenario.MemberSet;
import io.gossip.simulator.scenario.Rollout;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Polls the expectations of a scenario, and reports a violation for each one that is not met by its deadline. */
final class ExpectationChecker {
    private static final double MAX_IDLE_GROWTH = 1.5;

    private final SimulatedClusterDriver cluster;
    private final long pollNanos;
    private int open;
    private OptionalDouble convergedSeconds = OptionalDouble.empty();

    ExpectationChecker(SimulatedClusterDriver cluster) {
        this.cluster = cluster;
        this.pollNanos =
                Math.max(1_000_000, cluster.scenario.engine().interval().toNanos() / 2);
    }

    /** {@return whether an expectation has been neither met nor missed yet} */
    boolean isOpen() {
        return open > 0;
    }

    OptionalDouble convergedSeconds() {
        return convergedSeconds;
    }

    private interface Condition {
        @Nullable
        String missing();
    }

    void planAll() {
        cluster.scenario.engine().rollout().ifPresent(this::planChecks);
        for (Expectation expectation : cluster.scenario.expectations()) {
            switch (expectation) {
                case Expectation.Converged converged -> {
                    long quiet = cluster.scenario.quietFrom().toNanos();
                    ConvergenceChecker convergence = new ConvergenceChecker(cluster);
                    Condition condition = () -> {
                        String missing = convergence.missing();
                        if (missing == null && convergedSeconds.isEmpty()) {
                            convergedSeconds = OptionalDouble.of((cluster.nowNanos - quiet) / 1e9);
                        }
                        return missing;
                    };
                    watch(quiet, quiet + converged.within().toNanos(), LawBook.AGREEMENT, "", condition);
                }
                case Expectation.Sees sees -> {
                    long at = sees.at().toNanos();
                    String description =
                            "members " + sees.who() + " see " + sees.seen() + (sees.live() ? " live" : " dead");
                    watch(
                            at,
                            at + sees.within().toNanos(),
                            LawBook.EXPECTATION,
                            description + ": ",
                            () -> missing(sees));
                }
                case Expectation.Reads reads -> {
                    long at = reads.at().toNanos();
                    String description = "members " + reads.who() + " read " + reads.key() + " of " + reads.owner();
                    watch(
                            at,
                            at + reads.within().toNanos(),
                            LawBook.EXPECTATION,
                            description + ": ",
                            () -> missing(reads));
                }
                case Expectation.NoFalseDeaths _, Expectation.Spares _ -> {}
            }
        }
    }

    private void planChecks(Rollout rollout) {
        long endNanos = rollout.checkedAt(cluster.scenario.engine().interval()).toNanos();
        if (rollout.checks().contains(LawBook.EXACT_EVENTS)) {
            watch(endNanos, endNanos, LawBook.EXACT_EVENTS, "", cluster.rolloutEvents::missingLeave);
        }
        if (rollout.checks().contains(LawBook.IDLE_TRAFFIC)) {
            LongSupplier before = idleBytesUntil(rollout.at().toNanos() - 1);
            LongSupplier after = idleBytesUntil(endNanos - 1);
            watch(
                    endNanos,
                    endNanos,
                    LawBook.IDLE_TRAFFIC,
                    "",
                    () -> after.getAsLong() <= MAX_IDLE_GROWTH * before.getAsLong()
                            ? null
                            : "the cluster sent " + before.getAsLong() + " bytes in " + Rollout.IDLE_ROUNDS
                                    + " rounds before the rollout, and " + after.getAsLong() + " after it");
        }
    }

    /** Plans a measurement, whose result is valid after its end. */
    private LongSupplier idleBytesUntil(long endNanos) {
        long spanNanos =
                Rollout.IDLE_ROUNDS * cluster.scenario.engine().interval().toNanos();
        long[] bytes = new long[2];
        cluster.planTask(Math.max(0, endNanos - spanNanos), () -> bytes[0] = cluster.statistics.bytes);
        cluster.planTask(endNanos, () -> bytes[1] = cluster.statistics.bytes);
        return () -> bytes[1] - bytes[0];
    }

    private void watch(long atNanos, long deadlineNanos, String invariant, String description, Condition condition) {
        open++;
        plan(atNanos, deadlineNanos, invariant, description, condition);
    }

    private void plan(long atNanos, long deadlineNanos, String invariant, String description, Condition condition) {
        cluster.planTask(atNanos, () -> {
            String missing = condition.missing();
            if (missing == null) {
                open--;
                return;
            }
            if (cluster.nowNanos >= deadlineNanos) {
                open--;
                cluster.invariants.broken(invariant, description + missing);
            } else {
                plan(
                        Math.min(deadlineNanos, cluster.nowNanos + pollNanos),
                        deadlineNanos,
                        invariant,
                        description,
                        condition);
            }
        });
    }

    private @Nullable String missing(Expectation.Sees sees) {
        for (int number : sees.who().numbers()) {
            SimulatedMember member = cluster.members[number];
            if (member.isStaying() && !member.paused) {
                List<NodeIdentity> live = Objects.requireNonNull(cluster.with(member, ClusterAccess::liveNodes));
                String missing = missing(member, new HashSet<>(live), sees.seen(), sees.live());
                if (missing != null) {
                    return missing;
                }
            }
        }
        return null;
    }

    private @Nullable String missing(SimulatedMember member, Set<NodeIdentity> live, MemberSet seen, boolean asLive) {
        for (int number : seen.numbers()) {
            NodeIdentity identity = cluster.members[number].identity;
            if (number != member.number && (identity != null && live.contains(identity)) != asLive) {
                return member.identity() + " sees " + identity + (asLive ? " not live" : " live");
            }
        }
        return null;
    }

    private @Nullable String missing(Expectation.Reads reads) {
        NodeIdentity owner = cluster.members[reads.owner()].identity;
        for (int number : reads.who().numbers()) {
            SimulatedMember member = cluster.members[number];
            if (member.isStaying() && !member.paused && owner != null) {
                Optional<VersionedValue> value = Objects.requireNonNull(
                        cluster.<Optional<VersionedValue>>with(member, a -> a.getVersioned(owner, reads.key())));
                String seen = value.filter(v -> !v.isDeleted())
                        .map(VersionedValue::value)
                        .orElse(null);
                String wanted = reads.value() == null ? null : ValueText.expand(reads.key(), reads.value());
                if (!Objects.equals(seen, wanted)) {
                    return member.identity() + " reads " + seen;
                }
            }
        }
        return null;
    }
}
