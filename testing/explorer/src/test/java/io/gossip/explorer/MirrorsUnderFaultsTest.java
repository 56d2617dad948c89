/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.explorer.verticles.Mirror;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mirrors that are built from publications or from a view's events equal the engine's state under random faults. */
@Tag("slow")
class MirrorsUnderFaultsTest {
    private static final long FIRST_SEED = Long.getLong("gossip.randomSeed", 1);
    private static final int RUNS = Integer.getInteger("gossip.runs", 1);

    static LongStream seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + RUNS);
    }

    @ParameterizedTest(name = "random seed {0}")
    @MethodSource("seeds")
    void mirrorsEqualTheEngine(long seed) {
        System.out.println("MirrorsUnderFaultsTest: random seed " + seed);
        Simulation.run(seed, simulation -> new Run(simulation, seed).play());
    }

    @Test
    void aMirrorThatIgnoresResetsDiffers() {
        Simulation.run(1, simulation -> {
            Run run = new Run(simulation, 3);
            Node owner = run.nodes.get(0);
            Node reader = run.nodes.get(1);
            Mirror blind = new Mirror();
            simulation.await(reader.process().call(vertx -> {
                subscribe(
                        vertx,
                        publication -> blind.offer(
                                publication instanceof KeysPublication keys
                                        ? new KeysPublication(
                                                keys.sequence(),
                                                keys.clusterId(),
                                                keys.node(),
                                                false,
                                                keys.maxVersion(),
                                                keys.lastGcVersion(),
                                                keys.changes())
                                        : publication));
                return service(vertx).snapshot().map(blind::load);
            }));
            simulation.await(owner.process().call(vertx -> service(vertx).set("k", "v")));
            simulation.sleep(Duration.ofSeconds(5));
            assertThat(blind.agreesWith(run.truth(reader), Set.of())).isTrue();

            simulation.network().partition(List.of(reader.process().host())).endAfter(Duration.ofSeconds(40));
            simulation.await(owner.process().call(vertx -> service(vertx).delete("k")));
            simulation.sleep(Duration.ofSeconds(60));

            run.compare(reader, true);
            assertThat(blind.agreesWith(run.truth(reader), Set.of())).isFalse();
        });
    }

    private static GossipService service(Vertx vertx) {
        return GossipService.create(vertx, "gossip");
    }

    private static void subscribe(Vertx vertx, Consumer<ClusterPublication> mirror) {
        for (String address : List.of("gossip.members", "gossip.keys")) {
            vertx.eventBus().<ClusterPublication>localConsumer(address, message -> mirror.accept(message.body()));
        }
    }

    private record Node(String name, Member process, GossipVerticle verticle, Map<String, Mirror> mirrors) {
        NodeIdentity identity() {
            return verticle.node().self();
        }

        /** Adds mirrors that start from a snapshot. Only the first member publishes JSON. */
        Future<?> subscribeLate(Vertx vertx) {
            Mirror late = new Mirror();
            if (mirrors.putIfAbsent("late", late) != null) {
                return Future.succeededFuture();
            }
            if (verticle.options().isJsonPublications()) {
                vertx.eventBus()
                        .<JsonObject>localConsumer(
                                "gossip.members.json",
                                message -> late.offer(MembersPublication.fromJson(message.body())));
                vertx.eventBus()
                        .<JsonObject>localConsumer(
                                "gossip.keys.json", message -> late.offer(KeysPublication.fromJson(message.body())));
            } else {
                subscribe(vertx, late::offer);
            }
            Mirror viewed = new Mirror();
            mirrors.put("view", viewed);
            return Future.all(
                    service(vertx).snapshot().onSuccess(late::load),
                    ClusterView.follow(vertx, "gossip").onSuccess(viewed::follow));
        }
    }

    private static final class Run {
        private final Simulation simulation;
        private final long seed;
        private final Random random;
        private final List<String> seedNodes;
        private final List<Node> nodes = new ArrayList<>();

        Run(Simulation simulation, long seed) {
            this.simulation = simulation;
            this.seed = seed;
            random = new Random(seed * 7919);
            List<Host> hosts = IntStream.range(0, 5)
                    .mapToObj(i -> simulation.addHost("n" + i))
                    .toList();
            seedNodes = hosts.stream().limit(2).map(Host::gossipAddress).toList();
            hosts.forEach(host -> nodes.add(start("n" + nodes.size(), host)));
        }

        private boolean isStateLimited() {
            return seed % 4 == 2;
        }

        private Node start(String name, Host host) {
            Member process = host.startVertx();
            simulation.await(process.ready());
            GossipNodeOptions options = new GossipNodeOptions()
                    .setNodeId(name)
                    .setListenAddress(host.gossipAddress())
                    .setSeedNodes(seedNodes)
                    .setTombstoneGraceMillis(15_000);
            if (seed % 5 < 2) {
                options.setDeadNodeGraceMillis(90_000);
            }
            if (seed % 3 == 0) {
                options.setMaxMembers(24);
            }
            if (isStateLimited()) {
                options.setMaxStateBytes(1L << 20);
            }
            GossipVerticle verticle =
                    new GossipVerticle(new GossipOptions().setNode(options).setJsonPublications(name.equals("n0")));
            Mirror early = new Mirror().fromStart();
            simulation.await(process.call(vertx -> {
                subscribe(vertx, early::offer);
                return vertx.deployVerticle(verticle);
            }));
            return new Node(name, process, verticle, new TreeMap<>(Map.of("early", early)));
        }

        void play() {
            subscribeLate(nodes.get(0));
            for (int step = 0; step < 70; step++) {
                disturb(step);
                simulation.await(anyNode().process().call(this::write));
                simulation.sleep(Duration.ofMillis(random.nextInt(6_000)));
                if (step % 3 == 0) {
                    nodes.forEach(node -> compare(node, false));
                }
            }
            simulation.sleep(Duration.ofSeconds(160));
            for (Node node : nodes) {
                compare(node, true);
                Mirror seen = truth(node);
                assertThat(seen.live())
                        .isEqualTo(nodes.stream().map(Node::identity).sorted().toList());
                if (!isStateLimited()) {
                    nodes.forEach(owner -> assertThat(seen.keys.get(owner.identity()))
                            .isEqualTo(truth(owner).keys.get(owner.identity())));
                }
            }
        }

        private Node anyNode() {
            return nodes.get(random.nextInt(nodes.size()));
        }

        private void subscribeLate(Node node) {
            simulation.await(
                    node.process().call(vertx -> node.subscribeLate(vertx).mapEmpty()));
        }

        private void disturb(int step) {
            Node node = anyNode();
            Host host = node.process().host();
            Duration time = Duration.ofSeconds(1 + random.nextInt(100));
            switch (random.nextInt(12)) {
                case 0 -> simulation.network().partition(List.of(host)).endAfter(time);
                case 1 -> simulation.network().lose(host, 20).endAfter(time);
                case 2, 3 -> subscribeLate(node);
                case 4 ->
                    simulation.await(node.process()
                            .call(vertx -> node.verticle()
                                    .node()
                                    .deadNodes()
                                    .compose(dead -> dead.isEmpty()
                                            ? Future.<Void>succeededFuture()
                                            : service(vertx)
                                                    .remove(dead.get(random.nextInt(dead.size())))
                                                    .otherwiseEmpty())));
                case 5, 6, 7, 8, 9 -> replace(2 + random.nextInt(3), "r" + step);
                default -> {}
            }
        }

        private void replace(int index, String newName) {
            Node old = nodes.get(index);
            compare(old, false);
            Host host = old.process().host();
            switch (random.nextInt(4)) {
                case 0 -> old.process().kill();
                case 1 -> host.powerOff();
                default -> simulation.await(old.process().stop());
            }
            simulation.sleep(Duration.ofMillis(2 + random.nextInt(2_000)));
            nodes.set(
                    index,
                    start(
                            random.nextBoolean() ? newName : old.name(),
                            random.nextBoolean() ? simulation.addHost(newName) : host));
        }

        /** Ignores the results: a key to delete may not exist, and the state may be full. */
        private Future<Void> write(Vertx vertx) {
            boolean isBurst = random.nextInt(6) == 0;
            int writes = isBurst ? 200 : 8;
            GossipService service = service(vertx);
            for (int i = 0; i < writes; i++) {
                byte[] bytes = new byte[random.nextInt(isBurst ? 3_000 : 20)];
                random.nextBytes(bytes);
                String key = "k" + random.nextInt(writes);
                String value = Base64.getEncoder().encodeToString(bytes);
                switch (random.nextInt(8)) {
                    case 0, 1 -> service.delete(key);
                    case 2 -> service.setWithTtl(key, value);
                    case 3 -> service.deleteAfterTtl(key);
                    default -> service.set(key, value);
                }
            }
            return Future.succeededFuture();
        }

        Mirror truth(Node node) {
            return new Mirror()
                    .load(ClusterPicture.of(
                            0,
                            simulation.await(node.process()
                                    .call(vertx -> node.verticle().node().snapshot()))));
        }

        void compare(Node node, boolean isSettled) {
            List<String> differing = differing(node, isSettled);
            for (int attempt = 0; attempt < 4 && !differing.isEmpty(); attempt++) {
                simulation.sleep(Duration.ofMillis(7)); // a publication may be in flight
                differing = differing(node, isSettled);
            }
            assertThat(differing).as("the wrong mirrors of %s", node.name()).isEmpty();
            node.mirrors()
                    .values()
                    .forEach(mirror -> assertThat(mirror.violations).isEmpty());
        }

        private List<String> differing(Node node, boolean isSettled) {
            Mirror truth = truth(node);
            List<String> differing = new ArrayList<>();
            node.mirrors().forEach((name, mirror) -> {
                Set<NodeIdentity> refilling = name.equals("view") ? refilling(node, isSettled) : Set.of();
                if (!mirror.agreesWith(truth, refilling)) {
                    differing.add(name);
                }
            });
            return differing;
        }

        /** Only the transfer of a member that has ended may stay unfinished. Its missing keys get no event, as the manual says. */
        private Set<NodeIdentity> refilling(Node node, boolean isSettled) {
            return VertxLocalMemberRegistry.latest(
                            Objects.requireNonNull(node.process().vertx()), new GossipAddresses("gossip"))
                    .orElseThrow()
                    .refilling()
                    .stream()
                    .filter(owner ->
                            !isSettled || nodes.stream().map(Node::identity).noneMatch(owner::equals))
                    .collect(Collectors.toSet());
        }
    }
}
