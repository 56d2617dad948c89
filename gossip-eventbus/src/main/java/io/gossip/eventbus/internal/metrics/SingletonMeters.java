/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.metrics;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.group.SingletonStatus;
import io.gossip.transport.internal.node.SingletonCandidateAnnouncement;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Two gauges for each cluster singleton. Thread-safe. */
final class SingletonMeters {
    /** Other members choose the names, so the number of time series needs a limit. */
    private static final int MAX_SINGLETONS = 1_000;

    private final MeterRegistry registry;
    private final Tags tags;
    private final NodeIdentity self;
    private final Map<String, List<Meter>> meters = new HashMap<>();
    private volatile Map<String, SingletonStatus> statuses = Map.of();

    /**
     * Taken from this member's own announcements, so that an overlap with a newer instance shows in the sum over all
     * members.
     */
    private volatile Set<String> runningHere = Set.of();

    private boolean isClosed;

    SingletonMeters(MeterRegistry registry, Tags tags, NodeIdentity self) {
        this.registry = registry;
        this.tags = tags;
        this.self = self;
    }

    synchronized void update(List<SingletonCandidateAnnouncement> announcements) {
        if (isClosed) {
            return;
        }
        runningHere = announcements.stream()
                .filter(key -> key.member().equals(self) && key.state() == SingletonCandidateAnnouncement.State.RUNNING)
                .map(SingletonCandidateAnnouncement::name)
                .collect(Collectors.toSet());
        statuses = SingletonCandidateAnnouncement.statuses(announcements).stream()
                .limit(MAX_SINGLETONS)
                .collect(Collectors.toMap(SingletonStatus::name, status -> status));
        for (String name : List.copyOf(meters.keySet())) {
            if (!statuses.containsKey(name)) {
                Objects.requireNonNull(meters.remove(name)).forEach(registry::remove);
            }
        }
        statuses.keySet().forEach(name -> meters.computeIfAbsent(name, this::register));
    }

    private List<Meter> register(String name) {
        return List.of(
                gauge(
                        "gossip.singleton.running",
                        "1 if the singleton runs on this member, else 0",
                        name,
                        status -> runningHere.contains(name)),
                gauge(
                        "gossip.singleton.available",
                        "1 if the singleton runs on a live member, else 0",
                        name,
                        status -> status.owner() != null));
    }

    private Meter gauge(String meter, String description, String name, Predicate<SingletonStatus> condition) {
        return Gauge.builder(meter, () -> {
                    SingletonStatus status = statuses.get(name);
                    return status != null && condition.test(status) ? 1 : 0;
                })
                .description(description)
                .tags(tags.and("singleton", name))
                .register(registry);
    }

    synchronized void close() {
        update(List.of());
        isClosed = true;
    }
}
