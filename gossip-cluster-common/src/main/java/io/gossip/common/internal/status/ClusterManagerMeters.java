/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.MapUsage;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.core.internal.text.Utf8;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.BaseUnits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * The meters of one cluster manager. They show the status that was last passed to {@link #update}. The gauges of
 * health read the current status instead, because the timer that updates may stop with the node's event loop.
 *
 * <p>Every map name is a time series, and applications may generate names. So only the first {@value #MAX_MAP_NAMES} names
 * get meters of their own, and keep them when the map is emptied. All other maps are summed under {@value #OTHER_MAPS}.
 *
 * <p>An application can bind one registry more than once, for example in every instance of a verticle. The first instance
 * of this class registers the meters. The others stand by, and one of them takes over when the first is closed. Instances on a
 * composite registry and on one of its parts both register, so each restores the meters that the other has removed.
 *
 * <p>In this module, only this class and {@link MeterClaim} need Micrometer. This class is thread-safe.
 */
public final class ClusterManagerMeters implements AutoCloseable {
    static final int MAX_MAP_NAMES = 50;
    static final int MAX_NAME_CHARS = 200;
    static final String OTHER_MAPS = "(other)";
    private static final String UP = "gossip.manager.up";
    private static final MapUsage EMPTY = new MapUsage("", 0, 0);

    /** Shared by all instances, so that checking for another instance's meters and registering one's own is atomic. */
    private static final Object REGISTRATION = new Object();

    /** Counts the calls of {@link #close}, so that an update need not search a large registry each time. */
    private static final AtomicLong CLOSES = new AtomicLong();

    private final MeterRegistry registry;
    private final Tags tags;
    private final Supplier<Optional<ClusterManagerStatus>> current;
    private final Supplier<BusUsage> bus;
    private final List<Meter> meters = new ArrayList<>();
    private final Set<String> mapTags = new HashSet<>();
    private long closesSeen = CLOSES.get();
    private boolean closed;
    private volatile ClusterManagerStatus status =
            new ClusterManagerStatus(List.of(), List.of(), 0, 0, List.of(), 0, Map.of());
    private volatile Map<String, MapUsage> usageByTag = Map.of();

    /** Creates the meters of a member of the given cluster. The first {@link #update} registers them. */
    public ClusterManagerMeters(
            MeterRegistry registry,
            String clusterId,
            Supplier<Optional<ClusterManagerStatus>> current,
            Supplier<BusUsage> bus) {
        this.bus = bus;
        this.current = current;
        this.registry = registry;
        this.tags = Tags.of("cluster", clusterId);
    }

    /** Shows a new status, and registers the meters that are missing. Does nothing after {@link #close}. */
    @SuppressWarnings("ReferenceEquality") // maps that have not changed keep their list, which may be long
    public void update(ClusterManagerStatus latest) {
        synchronized (REGISTRATION) {
            if (closesSeen != CLOSES.get() && !MeterClaim.isEverywhere(registry, UP, tags)) {
                removeAll();
            }
            closesSeen = CLOSES.get();
            if (closed || (meters.isEmpty() && registry.find(UP).tags(tags).meter() != null)) {
                return;
            }
            boolean haveMapsChanged = meters.isEmpty() || latest.maps() != status.maps();
            status = latest;
            if (meters.isEmpty()) {
                registerHealth();
                registerTotals();
            }
            if (haveMapsChanged) {
                updateMaps(latest.maps());
            }
        }
    }

    /** Removes the meters from the registry. */
    @Override
    public void close() {
        synchronized (REGISTRATION) {
            closed = true;
            CLOSES.incrementAndGet();
            removeAll();
        }
    }

    private void removeAll() {
        meters.forEach(registry::remove);
        meters.clear();
        mapTags.clear();
    }

    private void registerHealth() {
        healthGauge(UP, "1 if the cluster manager can serve requests, else 0", tags, ClusterManagerStatus::isUp);
        healthGauge(
                "gossip.manager.degraded",
                "1 if the cluster manager is up but has a problem, else 0",
                tags,
                now -> now.isUp() && !now.problems().isEmpty());
        for (Kind kind : Kind.values()) {
            healthGauge(
                    "gossip.manager.problem",
                    "1 while the cluster manager has a problem of this kind, else 0",
                    tags.and("kind", kind.label()),
                    now -> now.problems().stream().anyMatch(problem -> problem.kind() == kind));
        }
        for (Operation operation : Operation.values()) {
            counter(
                    "gossip.manager.timeouts",
                    "Operations that timed out waiting for other members",
                    tags.and("operation", operation.label()),
                    now -> now.timeouts().getOrDefault(operation, 0L));
        }
    }

    private void registerTotals() {
        bytes("gossip.maps.used.bytes", "Size of all eventually consistent maps", tags, ClusterManagerStatus::bytes);
        bytes("gossip.maps.limit.bytes", "Limit on the size of all maps", tags, ClusterManagerStatus::limitBytes);
        gauge(
                "gossip.maps.lagging.members",
                "Members that writes do not wait for until they have resynchronized",
                tags,
                now -> now.laggingMembers().size());
        counter(
                "gossip.maps.rejected.writes",
                "Writes that this member rejected at a limit",
                tags,
                ClusterManagerStatus::rejectedWrites);
        bytes(
                "gossip.bus.queued.bytes",
                "Size of the event bus messages that wait for other members",
                tags,
                now -> bus.get().queuedBytes());
        counter(
                "gossip.bus.rejected.messages",
                "Event bus messages that this member rejected at the limit of its queues",
                tags,
                now -> bus.get().rejectedMessages());
    }

    private void updateMaps(List<MapUsage> maps) {
        Map<String, MapUsage> byTag = new HashMap<>();
        for (MapUsage map : maps) {
            String tag = hasOwnTag(map.name()) ? map.name() : OTHER_MAPS;
            byTag.merge(tag, map, (a, b) -> new MapUsage(tag, a.entries() + b.entries(), a.bytes() + b.bytes()));
            if (mapTags.add(tag)) {
                Tags named = tags.and("map", tag);
                gauge(
                        "gossip.map.entries",
                        "Entries of one map",
                        named,
                        now -> usage(tag).entries());
                bytes(
                        "gossip.map.bytes",
                        "Size of one map",
                        named,
                        now -> usage(tag).bytes());
            }
        }
        usageByTag = byTag;
    }

    private boolean hasOwnTag(String name) {
        int named = mapTags.size() - (mapTags.contains(OTHER_MAPS) ? 1 : 0);
        // Two malformed names could be exported as the same text, and Prometheus rejects duplicate series.
        return mapTags.contains(name)
                || (named < MAX_MAP_NAMES && name.length() <= MAX_NAME_CHARS && Utf8.isWellFormed(name));
    }

    private MapUsage usage(String tag) {
        return usageByTag.getOrDefault(tag, EMPTY);
    }

    private void healthGauge(String name, String description, Tags all, Predicate<ClusterManagerStatus> holds) {
        gauge(name, description, all, sampled -> holds.test(current.get().orElse(sampled)) ? 1 : 0);
    }

    private void gauge(String name, String description, Tags all, ToDoubleFunction<ClusterManagerStatus> value) {
        meters.add(builder(name, description, all, value).register(registry));
    }

    private void bytes(String name, String description, Tags all, ToDoubleFunction<ClusterManagerStatus> value) {
        meters.add(
                builder(name, description, all, value).baseUnit(BaseUnits.BYTES).register(registry));
    }

    private Gauge.Builder<ClusterManagerMeters> builder(
            String name, String description, Tags all, ToDoubleFunction<ClusterManagerStatus> value) {
        return Gauge.builder(name, this, self -> value.applyAsDouble(self.status))
                .description(description)
                .tags(all);
    }

    private void counter(String name, String description, Tags all, ToDoubleFunction<ClusterManagerStatus> value) {
        meters.add(FunctionCounter.builder(name, this, self -> value.applyAsDouble(self.status))
                .description(description)
                .tags(all)
                .register(registry));
    }
}
