/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.MemberVitals;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.GossipAddresses;
import io.gossip.eventbus.GossipCodecs;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.NodeStatus;
import io.gossip.eventbus.Readiness;
import io.gossip.eventbus.internal.inprocess.LocalMemberRegistryEntry;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.transport.TransportHealth;
import io.gossip.transport.store.StoreHealth;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Random;

/** A scripted node with many members, keys and changes, behind a real HTTP interface. */
final class FakeLargeCluster implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final GossipAddresses addresses = new GossipAddresses(GossipAddresses.DEFAULT_PREFIX);
    private final List<MemberSnapshot> members = new ArrayList<>();
    private final List<MemberVitals> vitals = new ArrayList<>();
    private final GossipWebVerticle web = new GossipWebVerticle(new GossipWebOptions().setPort(0));
    private final EngineStats stats;
    private final NodeIdentity self;
    private final long[] versions;
    private final LocalMemberRegistryEntry member;
    private long sequence;

    FakeLargeCluster(int memberCount, int keyCount) {
        this(memberCount, keyCount, 0, 0);
    }

    /**
     * Creates a cluster in which the first member has {@code keyCount} keys, and every other has a service and one key.
     *
     * @param self the index of the local member
     * @param httpPortOfSecond the HTTP port that the second member advertises, or 0 for none
     */
    FakeLargeCluster(int memberCount, int keyCount, int self, int httpPortOfSecond) {
        this.self = identity(self);
        GossipCodecs.register(vertx);
        for (int i = 0; i < memberCount; i++) {
            NodeIdentity identity = identity(i);
            List<KeyMutation> entries = entries(i, i == 0 ? keyCount : 1);
            if (i == 1 && httpPortOfSecond > 0) {
                entries.add(1, new KeyMutation("gossip:http", "127.0.0.1:" + httpPortOfSecond, 9, EntryStatus.SET));
            }
            long version =
                    entries.stream().mapToLong(KeyMutation::version).max().orElse(0);
            members.add(new MemberSnapshot(
                    new NodeSnapshot(identity, 1, entries, version, 0),
                    i % 50 == 49 ? MemberState.DEAD : MemberState.LIVE));
            if (i != self) {
                vitals.add(vitals(identity, i));
            }
        }
        versions =
                members.stream().mapToLong(member -> member.node().maxVersion()).toArray();
        Gossiper engine = new Gossiper(GossipConfig.builder(this.self, "large").build(), Map.of(), new Random(1), 0);
        stats = Objects.requireNonNull(engine.withState(ClusterAccess::stats, 0).value());
        member = VertxLocalMemberRegistry.claim(vertx, addresses);
        member.setService((GossipService) Proxy.newProxyInstance(
                FakeLargeCluster.class.getClassLoader(), new Class<?>[] {GossipService.class}, this::invoke));
        member.snapshots().reset(picture());
        DashboardCluster.await(vertx.deployVerticle(web));
    }

    int httpPort() {
        return web.actualPort();
    }

    String nodeId(int index) {
        return members.get(index).node().identity().nodeId();
    }

    /** Changes a key of a random member at the given interval. A tenth of the changes go to the first member. */
    void changeEvery(long millis) {
        Random random = new Random(7);
        vertx.setPeriodic(millis, tick -> {
            int index = random.nextInt(10) == 0 ? 0 : random.nextInt(members.size());
            long version = ++versions[index];
            KeyChange change = new KeyChange(
                    key(index == 0 ? random.nextInt(500) : 0), "now " + version, version, KeyChange.Kind.SET);
            synchronized (this) {
                sequence++;
                member.snapshots()
                        .apply(new KeysPublication(
                                sequence, "large", identity(index), false, version, 0, List.of(change)));
            }
        });
    }

    private static NodeIdentity identity(int index) {
        return new NodeIdentity(
                String.format("server-%04d", index),
                1_790_000_000_000L,
                GossipAddress.parse("127.0.0.1:" + (20_000 + index)));
    }

    private static String key(int index) {
        return String.format("config/%06d", index);
    }

    private static List<KeyMutation> entries(int member, int count) {
        List<KeyMutation> entries = new ArrayList<>(count + 1);
        for (int i = 0; i < count; i++) {
            entries.add(new KeyMutation(key(i), "value number " + i + " of this key", i + 1, EntryStatus.SET));
        }
        String service = new JsonObject()
                .put("type", member % 2 == 0 ? "searcher" : "storage")
                .put("sharded", true)
                .put("shard", member % 120)
                .put("host", "10.0.0.1:80")
                .encode();
        entries.add(new KeyMutation("service", service, count + 1, EntryStatus.SET));
        return entries;
    }

    private static MemberVitals vitals(NodeIdentity identity, int index) {
        return new MemberVitals(
                identity,
                index % 50 == 49 ? MemberState.DEAD : MemberState.LIVE,
                OptionalDouble.of(index % 7 / 3.0),
                OptionalLong.of(index % 900 * 1_000_000L),
                OptionalLong.of(8_000_000_000L),
                OptionalLong.empty(),
                index);
    }

    private ClusterPicture picture() {
        return ClusterPicture.of(sequence, new ClusterSnapshot("large", self, members, List.of()));
    }

    private synchronized Object invoke(Object service, Method method, Object[] arguments) throws Throwable {
        return switch (method.getName()) {
            case "onlyIf" -> service;
            case "snapshot" -> Future.succeededFuture(picture());
            case "status" -> Future.succeededFuture(status());
            default ->
                method.isDefault()
                        ? InvocationHandler.invokeDefault(service, method, arguments)
                        : Future.failedFuture(method.getName());
        };
    }

    private NodeStatus status() {
        TransportHealth health = new TransportHealth(TransportHealth.State.OPEN, 0, 0, 0, Optional.empty());
        Readiness readiness = new Readiness(true, "no seed node is configured");
        StoreHealth store = new StoreHealth(StoreHealth.State.NONE, 0, Optional.empty());
        return new NodeStatus(sequence, "large", self, ProtocolVersion.V0, health, store, stats, vitals, readiness);
    }

    @Override
    public void close() {
        DashboardCluster.await(vertx.close());
    }
}
