/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.common.internal.status.Explanation;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.discovery.Seeds;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports the seeds that would block the next bootstrap, while the group still works. A group in memory is bootstrapped again after
 * each restart of all members, and an operator would otherwise learn of a stale seed only from that outage.
 *
 * <p>It asks for the bootstrap's verdict in rounds, and counts those in which a seed was missing, so a pause of this member counts for
 * nothing. An address that was missing is contacted just before the next verdict, because a load balancer answers only by its replies.
 * Seeds that are live members cause no traffic.
 *
 * <p><b>Threads:</b> confined to the context of the node, except for {@link #problem}.
 */
public final class StaleSeeds {
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The verdict follows at the first step after this time, which is before the replies are forgotten. */
    private static final long REPLY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A machine can reboot within that many rounds, and a name drops a deleted pod. */
    private static final int STALE_ROUNDS = 10;

    private static final int MAX_LISTED = 10;

    private final Seeds own;
    private final Supplier<List<GossipAddress>> awaited;
    private final Logger log;

    /** For each missing address or name, the number of rounds in a row. Bounded by the seeds. */
    private Map<String, Integer> missedRounds = Map.of();

    private List<GossipAddress> silent = List.of();
    private long dueNanos;
    private boolean awaitsReplies;
    private volatile @Nullable Problem problem;

    StaleSeeds(Seeds own, Supplier<List<GossipAddress>> awaited, Logger log, long nowNanos) {
        this.own = own;
        this.awaited = awaited;
        this.log = log;
        this.dueNanos = nowNanos + ROUND_NANOS;
    }

    /** Must be called at least every 2 s. {@code matters} is whether a restart of all members would wait for the seeds. */
    void step(boolean matters, long nowNanos) {
        if (nowNanos - dueNanos < 0) {
            return;
        }
        if (matters && !awaitsReplies) {
            silent.forEach(own::contact);
            awaitsReplies = true;
            dueNanos = nowNanos + REPLY_NANOS;
            return;
        }
        awaitsReplies = false;
        dueNanos = nowNanos + ROUND_NANOS;
        silent = matters ? awaited.get() : List.of();
        List<String> unresolved = matters ? own.lookups().unresolved() : List.of();
        Map<String, Integer> before = missedRounds;
        missedRounds = new TreeMap<>();
        Stream.concat(silent.stream().map(GossipAddress::toString), unresolved.stream())
                .forEach(seed -> missedRounds.put(seed, before.getOrDefault(seed, 0) + 1));
        report(missedRounds.entrySet().stream()
                .filter(seed -> seed.getValue() > STALE_ROUNDS)
                .map(Map.Entry::getKey)
                .limit(MAX_LISTED)
                .toList());
    }

    private void report(List<String> stale) {
        Problem current = stale.isEmpty()
                ? null
                : new Problem(
                        Kind.STALE_SEED,
                        "The seeds [" + Explanation.names(stale) + "] have not answered for 5 minutes, so locks,"
                                + " counters and consistent maps would fail after the next restart of all members."
                                + " Start those nodes, or remove them from the seeds of every member."
                                + " If they run, check the network, cluster-id and the secret");
        if (!Objects.equals(current, problem)) {
            problem = current;
            log.log(
                    current == null ? Level.INFO : Level.WARNING,
                    Kind.STALE_SEED + (current == null ? " is resolved" : ": " + current.message()));
        }
    }

    /** {@return the problem as of the last round} */
    public Optional<Problem> problem() {
        return Optional.ofNullable(problem);
    }
}
