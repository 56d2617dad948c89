/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.singleton;

import io.gossip.common.internal.lifecycle.RunningClock;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.node.SingletonCandidateAnnouncement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;

/**
 * Manages this member's candidacies for singletons: holds them, follows the plan, and hands singletons
 * over to rebalance. Confined to the thread of its environment.
 *
 * <p>The lock alone decides who runs a singleton. Gossip only influences the order of its queue and when to rebalance, so a stale view
 * can cost a move, but neither exclusion nor failover time.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes are handled in callbacks
public final class SingletonCandidacyManager {
    static final long TICK_MILLIS = 100;

    /** Longer than most steps of a rolling update, which spreads the singletons without extra moves. */
    private static final long REBALANCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Lets the queues follow the plan after one move, before the next. */
    private static final long MOVE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** How long the newest members are preferred after a candidate has arrived. The queues are ready when rebalancing begins. */
    private static final long UPDATE_NANOS = REBALANCE_NANOS - MOVE_INTERVAL_NANOS;

    private final NodeIdentity self;
    private final RaftGroupMember member;
    private final RaftMemberEnvironment environment;
    private final RunningClock clock;
    private final BiConsumer<String, Optional<String>> announcer;
    private final Map<String, SingletonCandidate> candidates = new LinkedHashMap<>();
    private List<SingletonCandidateAnnouncement> announcements = List.of();
    private SingletonPlacementPlan plan = new SingletonPlacementPlan(announcements, false);
    private long arrivalNanos;
    private long candidatesChangedNanos;
    private long holdersChangedNanos;
    private boolean isTicking;
    private boolean isClosed;

    /** Creates a manager. {@code announcer} sets or deletes this member's gossip key for the named singleton. */
    public SingletonCandidacyManager(
            NodeIdentity self,
            RaftGroupMember member,
            RaftMemberEnvironment environment,
            BiConsumer<String, Optional<String>> announcer) {
        this.self = self;
        this.member = member;
        this.environment = environment;
        this.clock = new RunningClock(TICK_MILLIS, TimeUnit.NANOSECONDS.toMillis(environment.nanoTime()));
        this.announcer = announcer;
    }

    /**
     * Makes this member a candidate for a singleton. {@code launcher} starts an instance with a fencing token.
     *
     * @throws IllegalStateException if it already is one, or the manager is closed
     */
    public void add(String name, SingletonStopTimeouts limits, LongFunction<SingletonInstance> launcher) {
        if (isClosed) {
            throw new IllegalStateException("Cannot deploy the singleton '" + name
                    + "', because this member has left the Raft group. No action is needed during shutdown;"
                    + " otherwise, create the ClusterSingleton with the ConsistentData of a running node");
        }
        if (candidates.containsKey(name)) {
            throw new IllegalStateException("The singleton '" + name
                    + "' is already deployed on this member. Deploy it once per member, or use another name");
        }
        SingletonCandidate candidate = new SingletonCandidate(
                name, self, limits, launcher, member, environment, text -> announcer.accept(name, text));
        candidates.put(name, candidate);
        candidate.closed().thenRun(() -> candidates.remove(name));
        if (!isTicking) {
            tick();
        }
    }

    /** Withdraws from a singleton. The future completes when its instance has stopped, or at the stop timeout. */
    public CompletableFuture<Void> remove(String name) {
        SingletonCandidate candidate = candidates.get(name);
        return candidate == null ? CompletableFuture.completedFuture(null) : candidate.close();
    }

    /** Withdraws from all singletons, and accepts no more. */
    public CompletableFuture<Void> close() {
        isClosed = true;
        return CompletableFuture.allOf(List.copyOf(candidates.values()).stream()
                .map(SingletonCandidate::close)
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Updates the plan from the announcements of all live members, including this one. */
    public void update(List<SingletonCandidateAnnouncement> announcements) {
        this.announcements = announcements;
        SingletonPlacementPlan former = plan;
        Map<String, Set<NodeIdentity>> known = former.candidates();
        if (announcements.stream()
                .anyMatch(key -> !known.getOrDefault(key.name(), Set.of()).contains(key.member()))) {
            arrivalNanos = environment.nanoTime();
        }
        plan = new SingletonPlacementPlan(announcements, isUpdateLikely());
        if (!plan.candidates().equals(known)) {
            candidatesChangedNanos = environment.nanoTime();
        }
        if (!plan.holders().equals(former.holders())) {
            holdersChangedNanos = environment.nanoTime();
        }
    }

    private boolean isUpdateLikely() {
        return environment.nanoTime() - arrivalNanos < UPDATE_NANOS;
    }

    private void tick() {
        isTicking = !candidates.isEmpty();
        if (!isTicking) {
            return;
        }
        environment.setTimer(TICK_MILLIS, this::tick);
        long elapsedMillis = clock.advance(TimeUnit.NANOSECONDS.toMillis(environment.nanoTime()));
        if (plan.prefersNewest() && !isUpdateLikely()) {
            update(announcements);
        }
        boolean isBlocked = candidates.values().stream().anyMatch(SingletonCandidate::isBlocked);
        List.copyOf(candidates.values()).forEach(candidate -> candidate.tick(plan, isBlocked, elapsedMillis));
        long nowNanos = environment.nanoTime();
        if (nowNanos - candidatesChangedNanos >= REBALANCE_NANOS
                && nowNanos - holdersChangedNanos >= MOVE_INTERVAL_NANOS) {
            // A member that has just been granted the lock may still see the move that brought it here.
            plan.nextMove()
                    .filter(name -> Objects.equals(self, plan.holders().get(name)))
                    .map(candidates::get)
                    .ifPresent(SingletonCandidate::handOver);
        }
    }
}
