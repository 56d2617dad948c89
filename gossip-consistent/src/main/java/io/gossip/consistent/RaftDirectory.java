/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.MapUsage;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.common.status.ConsistentDirectory;
import io.gossip.consistent.internal.message.VoterReport;
import io.gossip.consistent.internal.node.GossipRaftMemberEnvironment;
import io.gossip.consistent.internal.state.Listing;
import io.gossip.consistent.internal.state.ListingQuery;
import io.gossip.consistent.internal.state.ListingQuery.Kind;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Turns the reports of voters into the public listings, and limits how many requests are unfinished. Thread-safe. */
final class RaftDirectory implements ConsistentDirectory {
    /** Bounds the work that listings can put ahead of a lease's renewal, here and at the voter. */
    private static final int MAX_REQUESTS = 16;

    private final GossipRaftMemberEnvironment environment;
    private final BoundedOperationDispatcher operations;
    private final Semaphore permits = new Semaphore(MAX_REQUESTS);

    RaftDirectory(GossipRaftMemberEnvironment environment, BoundedOperationDispatcher operations) {
        this.environment = environment;
        this.operations = operations;
    }

    /** {@return the problem of a full state, as of at most two seconds ago} It does not involve the node's event loop. */
    Optional<Problem> problem() {
        return Optional.ofNullable(environment.fullness())
                .map(message -> new Problem(ClusterManagerStatus.Kind.CONSISTENT_FULL, message));
    }

    @Override
    public Future<Summary> summary() {
        return fetch(ListingQuery.SUMMARY, report -> {
            String leader = report.leader();
            Listing totals = report.listing();
            return new Summary(
                    environment.nodeId(report.source()),
                    leader == null ? null : environment.nodeId(leader),
                    report.replicas().stream()
                            .map(this::replica)
                            .sorted(Comparator.comparing(Replica::member))
                            .toList(),
                    totals.locks(),
                    totals.maps(),
                    totals.counters(),
                    totals.bytes(),
                    report.limitBytes());
        });
    }

    private Replica replica(VoterReport.Replica replica) {
        return new Replica(
                environment.nodeId(replica.member()),
                replica.votes(),
                replica.lag() < 0 ? null : Long.valueOf(replica.lag()),
                replica.silentMillis() < 0 ? null : Duration.ofMillis(replica.silentMillis()));
    }

    @Override
    public Future<Page<HeldLock>> locks(String prefix, @Nullable String after, int limit) {
        return page(
                Kind.LOCKS,
                prefix,
                after,
                limit,
                row -> new HeldLock(row.name(), environment.nodeId(row.holder()), row.amount(), row.count()));
    }

    @Override
    public Future<Page<MapUsage>> maps(String prefix, @Nullable String after, int limit) {
        return page(Kind.MAPS, prefix, after, limit, row -> new MapUsage(row.name(), row.count(), row.amount()));
    }

    @Override
    public Future<Page<CounterUsage>> counters(String prefix, @Nullable String after, int limit) {
        return page(Kind.COUNTERS, prefix, after, limit, row -> new CounterUsage(row.name(), row.amount()));
    }

    private <T> Future<Page<T>> page(
            Kind kind, String prefix, @Nullable String after, int limit, Function<Listing.Row, T> item) {
        ListingQuery query;
        try {
            query = new ListingQuery(kind, Objects.requireNonNull(prefix, "prefix"), after, limit);
        } catch (IllegalArgumentException invalid) {
            return Future.failedFuture(invalid);
        }
        return fetch(query, report -> {
            List<Listing.Row> rows = report.listing().rows();
            String next = report.listing().hasMore() && !rows.isEmpty()
                    ? rows.getLast().name()
                    : null;
            return new Page<>(
                    environment.nodeId(report.source()), rows.stream().map(item).toList(), next);
        });
    }

    /** {@code reader} runs on the node's context, to which the member table is confined. */
    private <T> Future<T> fetch(ListingQuery query, Function<VoterReport, T> reader) {
        if (!permits.tryAcquire()) {
            return Future.failedFuture(new OverloadedException("Overloaded: this member has " + MAX_REQUESTS
                    + " unfinished requests for listings. Retry later, or start fewer at once"));
        }
        return operations.run(() -> environment.member().list(query).thenApply(reader), permits::release);
    }
}
