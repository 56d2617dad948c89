/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.metrics;

import io.gossip.common.internal.keys.RaftGroupKey;
import io.gossip.common.internal.status.ClusterManagerMeters;
import io.gossip.common.internal.status.ClusterManagerMonitor;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.EngineStats.DatagramType;
import io.gossip.core.engine.EngineStats.Traffic;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.MemberState;
import io.gossip.core.wire.DecodeError;
import io.gossip.transport.GossipNode;
import io.gossip.transport.Subscription;
import io.gossip.transport.TransportHealth;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.singleton.SingletonKey;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.VertxTimers;
import io.gossip.transport.store.StoreHealth;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The meters of one node. They read a sample that is taken once a second, which costs one pass over the members, however many
 * read the meters, on whatever thread and however often.
 *
 * <p>Only this class and {@link SingletonMeters} touch Micrometer, apart from the signature by which a registry comes in.
 *
 * <p><b>Threads:</b> meters are read on any thread; all else is confined to the verticle's context.
 */
public final class NodeMeters {
    private static final String ROUNDS = "gossip.rounds";
    private static final String BYTES = "bytes";
    private static final double[] SHARES = {0.5, 0.95, 1};
    private static final long PERIOD_MILLIS = 1_000;

    private final MeterRegistry registry;
    private final GossipNode node;
    private final Tags tags;
    private final List<Meter> meters = new ArrayList<>();
    private @Nullable Subscription roundDurations;
    private final ClusterManagerMeters managerMeters;
    private final SingletonMeters singletonMeters;
    private volatile Sample sample;
    private volatile long refusedOperations;
    private volatile boolean groupWorks;

    /**
     * What the meters show, as it was at one moment.
     *
     * @param stats counters and gauges of the engine
     * @param publications number of publications so far
     * @param phis phi of the live members of which it is known, ascending
     * @param ready whether the node is ready
     * @param group what live members say of their part in consistent data
     */
    public record Sample(EngineStats stats, long publications, double[] phis, boolean ready, List<RaftGroupKey> group) {
        public static Sample of(ClusterAccess access, long publications, boolean ready) {
            double[] phis = access.vitals().stream()
                    .filter(member -> member.state() == MemberState.LIVE)
                    .flatMapToDouble(member -> member.phi().stream())
                    .sorted()
                    .toArray();
            List<RaftGroupKey> group = access.liveNodes().stream()
                    .flatMap(member -> access.getVersioned(member, ReservedKeys.GROUP).stream())
                    .flatMap(said -> RaftGroupKey.read(said.value()).stream())
                    .toList();
            return new Sample(access.stats(), publications, phis, ready, group);
        }

        /** The phi that this share of the live members does not exceed (nearest rank); not a number if there are none. */
        public double phi(double share) {
            return phis.length == 0 ? Double.NaN : phis[Math.max(1, (int) Math.ceil(share * phis.length)) - 1];
        }
    }

    private NodeMeters(MeterRegistry registry, GossipNode node, Sample first) {
        this.registry = registry;
        this.node = node;
        this.tags = Tags.of("cluster", node.clusterId());
        this.managerMeters = new ClusterManagerMeters(registry, node.clusterId());
        this.singletonMeters = new SingletonMeters(registry, tags, node.self());
        this.sample = first;
    }

    /**
     * Registers the meters of a node, and keeps them up to date. Returns takes them out of the registry; fails with an
     * {@link IllegalStateException} if the registry has those of another member of the cluster, which would hide ours.
     */
    public static Future<Runnable> start(
            Vertx vertx, GossipNode node, Function<ClusterAccess, Sample> sampler, MeterRegistry registry) {
        return node.withState(sampler).map(first -> {
            NodeMeters meters = new NodeMeters(registry, node, first);
            meters.register();
            TimerHandle timer = VertxTimers.setPeriodic(vertx, PERIOD_MILLIS, tick -> {
                node.withState(sampler).onSuccess(latest -> meters.sample = latest);
                node.group().ifPresent(part -> part.status().onSuccess(meters::note));
                node.withState(SingletonKey::readAll).onSuccess(meters.singletonMeters::update);
                meters.sampleClusterManager();
            });
            return () -> {
                timer.cancel();
                meters.close();
            };
        });
    }

    private void register() {
        if (registry.find(ROUNDS).tags(tags).meter() != null) {
            throw new IllegalStateException("the meter registry has the meters of another member of cluster '"
                    + node.clusterId() + "', give each member a registry of its own");
        }
        try {
            registerAll();
        } catch (RuntimeException refused) {
            close(); // what is in by now would be taken for another member's
            throw refused;
        }
    }

    private void close() {
        if (roundDurations != null) {
            roundDurations.cancel();
        }
        managerMeters.close();
        singletonMeters.close();
        meters.forEach(registry::remove);
        meters.clear();
    }

    private void registerAll() {
        counter(ROUNDS, "Gossip rounds begun", stats -> stats.rounds());
        Timer rounds = keep(Timer.builder("gossip.round.duration")
                .description("How long a gossip round kept the event loop")
                .tags(tags)
                .register(registry));
        roundDurations = node.observeRounds(rounds::record);
        traffic();
        for (DecodeError error : DecodeError.values()) {
            counter(
                    "gossip.datagrams.refused",
                    "Datagrams refused, by error code",
                    stats -> stats.refused().getOrDefault(error, 0L),
                    Tag.of("code", error.name()));
        }
        for (String code : node.health().refused().keySet()) {
            function(
                    "gossip.datagrams.refused",
                    "Datagrams refused, by error code",
                    null,
                    it -> it.health().refused().getOrDefault(code, 0L),
                    Tag.of("code", code));
        }
        counter("gossip.bad.cluster", "Handshakes between different clusters", EngineStats::badClusters);
        members();
        state();
        counter("gossip.replies.limited", "Answers cut or withheld by the reply limit", EngineStats::repliesLimited);
        function("gossip.publications", "Publications on the event bus", null, it -> it.sample.publications());
        socket();
        if (node.storeHealth().state() != StoreHealth.State.NONE) {
            store();
        }
        if (node.options().getExpectedMembers() != null) {
            group();
        }
        gauge("gossip.ready", "1 if the node is ready, else 0", null, it -> it.sample.ready() ? 1 : 0);
        sampleClusterManager();
    }

    private void sampleClusterManager() {
        NodeInternals.of(node)
                .extension(ClusterManagerMonitor.class)
                .ifPresent(monitor -> managerMeters.update(monitor.status()));
    }

    private void note(GroupStatus status) {
        refusedOperations = status.refused();
        groupWorks = status.trouble() == null;
    }

    private void group() {
        gauge(
                "gossip.consistent.available",
                "1 if operations on consistent data can succeed here, else 0",
                null,
                it -> it.groupWorks ? 1 : 0);
        function(
                "gossip.consistent.refused",
                "Operations on consistent data that were refused or had no answer",
                null,
                it -> it.refusedOperations);
        gauge(
                "gossip.consistent.voters",
                "Live members that vote on consistent data",
                null,
                it -> it.sample.group().stream().filter(RaftGroupKey::votes).count());
        gauge(
                "gossip.consistent.leaders",
                "Live members that lead there, one as a rule",
                null,
                it -> it.sample.group().stream().filter(RaftGroupKey::leads).count());
    }

    private void store() {
        function(
                "gossip.store.failures",
                "Attempts to store keys that failed",
                null,
                it -> it.node.storeHealth().failures());
        function(
                "gossip.store.refused",
                "Writes that failed at once because too much waited for the store",
                null,
                it -> it.node.storeHealth().refusedWrites());
        gauge(
                "gossip.store.failing",
                "1 if the latest attempt to store keys failed, else 0",
                null,
                it -> it.node.storeHealth().state() == StoreHealth.State.FAILING ? 1 : 0);
        gauge(
                "gossip.store.waiting.bytes",
                "Memory taken by what waits for the store",
                "bytes",
                it -> it.node.storeHealth().waitingBytes());
    }

    private void traffic() {
        for (DatagramType type : DatagramType.values()) {
            traffic("received", type, stats -> stats.received());
            traffic("sent", type, stats -> stats.sent());
        }
    }

    private void traffic(String direction, DatagramType type, Direction way) {
        Tag[] both = {Tag.of("direction", direction), Tag.of("type", type.name().toLowerCase(Locale.ROOT))};
        function(
                "gossip.datagrams",
                "Well-formed datagrams",
                null,
                it -> way.traffic(it, type).datagrams(),
                both);
        function(
                "gossip.bytes",
                "Bytes of well-formed datagrams",
                BYTES,
                it -> way.traffic(it, type).bytes(),
                both);
    }

    private void members() {
        String text = "Listed members, this one included";
        gauge("gossip.members", text, null, it -> it.stats().members().live(), Tag.of("state", "live"));
        gauge("gossip.members", text, null, it -> it.stats().members().dead(), Tag.of("state", "dead"));
        gauge("gossip.members", text, null, it -> it.stats().members().left(), Tag.of("state", "left"));
        counter("gossip.members.capped", "Identities not let in because there was no room", EngineStats::membersCapped);
        counter("gossip.members.revived", "Times a member was found live again", EngineStats::revivals);
        // No tag names a member: each restart with a generated node id would leave a series behind.
        for (double share : SHARES) {
            String name = share == 1 ? "1" : Double.toString(share);
            gauge(
                    "gossip.phi",
                    "Suspicion of the live members",
                    null,
                    it -> it.sample.phi(share),
                    Tag.of("share", name),
                    Tag.of("quantile", name)); // the older name, which Prometheus keeps for summaries
        }
    }

    private void state() {
        String text = "Key-values in deltas";
        counter("gossip.delta.entries", text, EngineStats::deltaEntriesSent, Tag.of("result", "sent"));
        counter("gossip.delta.entries", text, EngineStats::deltaEntriesApplied, Tag.of("result", "applied"));
        counter("gossip.delta.entries", text, EngineStats::deltaEntriesRejected, Tag.of("result", "rejected"));
        counter("gossip.resets", "Node states dropped and taken over anew", EngineStats::resets);
        counter(
                "gossip.state.capped",
                "Deltas not stored in full because of the state limit",
                EngineStats::stateCapped);
        counter(
                "gossip.state.evictions",
                "Dead members whose keys were evicted at the state limit",
                EngineStats::evictions);
        gauge(
                "gossip.state.incomplete",
                "Live members whose keys do not all fit the state limit",
                null,
                it -> it.stats().incompleteMembers());
        gauge(
                "gossip.digest.bytes",
                "Length of our digest when last sent",
                BYTES,
                it -> it.stats().digestBytes());
        counter("gossip.digest.partial", "Messages sent with a part of the digest", EngineStats::digestsPartial);
        gauge(
                "gossip.keys",
                "Visible keys of all listed members",
                null,
                it -> it.stats().keys());
        gauge(
                "gossip.state.bytes",
                "Bytes of all keys and values held",
                BYTES,
                it -> it.stats().stateBytes());
    }

    private void socket() {
        function(
                "gossip.send.failures",
                "Datagrams that could not be sent",
                null,
                it -> it.health().sendFailures());
        function(
                "gossip.socket.reopens",
                "Times a broken socket was replaced",
                null,
                it -> it.health().reopens());
        function(
                "gossip.engine.failures",
                "Exceptions of the engine, each a bug",
                null,
                it -> it.health().engineFailures());
    }

    private EngineStats stats() {
        return sample.stats();
    }

    private TransportHealth health() {
        return node.health();
    }

    private void counter(String name, String text, ToDoubleFunction<EngineStats> value, Tag... more) {
        function(name, text, null, it -> value.applyAsDouble(it.stats()), more);
    }

    private void function(
            String name, String text, @Nullable String unit, ToDoubleFunction<NodeMeters> value, Tag... more) {
        keep(FunctionCounter.builder(name, this, value)
                .description(text)
                .baseUnit(unit)
                .tags(tags.and(more))
                .register(registry));
    }

    private void gauge(
            String name, String text, @Nullable String unit, ToDoubleFunction<NodeMeters> value, Tag... more) {
        keep(Gauge.builder(name, this, value)
                .description(text)
                .baseUnit(unit)
                .tags(tags.and(more))
                .register(registry));
    }

    private <M extends Meter> M keep(M meter) {
        meters.add(meter);
        return meter;
    }

    /** Which way datagrams went. */
    private interface Direction {
        Traffic NONE = new Traffic(0, 0);

        Map<DatagramType, Traffic> of(EngineStats stats);

        default Traffic traffic(NodeMeters meters, DatagramType type) {
            return of(meters.stats()).getOrDefault(type, NONE);
        }
    }
}
