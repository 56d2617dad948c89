/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The network drops IP fragments, so an entry of more than one packet arrives only through the peer port. */
@Tag("slow")
class DroppedFragmentsTest {
    private static final String WARNING = "blocks the later keys";

    private final Random random = new Random(1);
    private final GossipNodeOptions options = new GossipNodeOptions();

    @Test
    void aWithdrawnOfferIsUnlistedBehindALargeValue() {
        OfferCluster.run(cluster -> {
            cluster.simulation.network().dropFragments();
            Member provider = cluster.add();
            Member caller = cluster.add(OfferCluster.Kind.MANAGER, node -> {});
            Offer offer = cluster.offer(provider, "orders", 8080, new OfferOptions());
            assertThat(OfferCluster.registry(caller).providers("orders")).hasSize(1);

            cluster.call(provider, vertx -> OfferCluster.service(provider).set("certificate", text(4_000)));
            cluster.call(provider, vertx -> offer.withdraw());
            cluster.sleep(5_000);

            assertThat(OfferCluster.registry(caller).providers("orders")).isEmpty();
            assertThat(cluster.log()).doesNotContain(WARNING);
        });
    }

    @ParameterizedTest
    @CsvSource({"2, 2200", "2, 2900", "2, 32000", "15, 4000"})
    void aLargeValueAndTheLaterKeysReachAllMembers(int members, int bytes) {
        run(cluster -> {
            Node owner = cluster.start(members).get(0);

            cluster.write(owner, keys(1, bytes));

            cluster.assertConvergesWithin(ofSeconds(8));
        });
    }

    @ParameterizedTest
    @EnumSource(ProtocolVersion.class)
    void manyLargeValuesArriveInOneTransfer(ProtocolVersion version) {
        options.setProtocolVersion(version);
        run(cluster -> {
            Node owner = cluster.start(2).get(0);

            cluster.write(owner, keys(200, 4_000));
            cluster.assertConvergesWithin(ofSeconds(10));

            cluster.add(Map.of());
            cluster.assertConvergesWithin(ofSeconds(10));
        });
    }

    @Test
    void membersWithASecretConfirmLargeWrites(@TempDir Path directory) throws IOException {
        options.setSecretFile(Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4))
                .toString());
        run(cluster -> {
            Node owner = cluster.start(2).get(0);
            cluster.write(owner, keys(1, 4_000));
            assertThat(cluster.unconfirmed(owner, ofSeconds(8))).isEmpty();

            cluster.write(owner, Map.of("renewed", text(4_000)));

            assertThat(cluster.unconfirmed(owner, ofMillis(50))).isEmpty();
        });
    }

    /** Each member must learn the other's port although neither has received the other's first value. */
    @Test
    void membersThatAllStartWithLargeValuesExchangeThemAndKeepTheirOrder() {
        run(cluster -> {
            Map<String, String> keys = keys(2, 4_000);
            Node first = cluster.add(keys);
            Node second = cluster.add(keys(2, 4_000));

            cluster.assertConvergesWithin(ofSeconds(8));
            assertThat(cluster.copy(second, first))
                    .extracting(KeyMutation::key)
                    .containsExactlyElementsOf(keys.keySet());
        });
    }

    @Test
    void aRestartedMemberSendsAndReceivesLargeValues() {
        run(cluster -> {
            cluster.add(keys(1, 4_000));
            Node former = cluster.add(keys(1, 4_000));
            cluster.assertConvergesWithin(ofSeconds(8));

            former.process().kill();
            cluster.nodes.remove(former);
            cluster.add(former.process().host(), keys(1, 4_000));

            cluster.assertConvergesWithin(ofSeconds(8));
        });
    }

    @Test
    void aBlockedPeerPortIsReportedAndUsedOnceItIsOpen() {
        run(cluster -> {
            List<Node> nodes = cluster.start(2);
            Fault firewall = nodes.get(1).process().host().block(Port.PEER);

            cluster.write(nodes.get(0), keys(1, 4_000));
            cluster.write(nodes.get(1), Map.of("small", "arrives"));
            cluster.simulation.sleep(ofSeconds(60));

            assertThat(cluster.copy(nodes.get(1), nodes.get(0))).isEmpty();
            assertThat(cluster.copy(nodes.get(0), nodes.get(1))).hasSize(1);
            assertThat(cluster.log()).containsOnlyOnce(WARNING).doesNotContain("is dead");
            firewall.end();
            cluster.assertConvergesWithin(ofSeconds(10));
        });
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"0", "65536", "99999999999", "port"})
    void aMemberWithoutAValidAnnouncementIsNotContacted(@Nullable String port) {
        run(cluster -> {
            List<Node> nodes = cluster.start(2);
            cluster.at(nodes.get(1), access -> access.setReserved(ReservedKeys.TUNNEL, Optional.ofNullable(port)));
            cluster.simulation.sleep(ofSeconds(2));

            cluster.write(nodes.get(0), keys(1, 4_000));
            cluster.simulation.sleep(ofSeconds(20));

            assertThat(cluster.copy(nodes.get(1), nodes.get(0))).isEmpty();
            assertThat(cluster.log()).containsOnlyOnce(WARNING).doesNotContain("ERROR");
        });
    }

    @Test
    void theConnectionIsOpenOnlyWhileItIsNeeded() {
        Simulation.run(1, simulation -> {
            Cluster cluster = new Cluster(simulation);
            Node owner = cluster.start(2).get(0);
            int lifeLines = cluster.connections(owner);

            cluster.write(owner, keys(20, 4_000));
            cluster.assertConvergesWithin(ofSeconds(3));
            assertThat(cluster.connections(owner)).as("while fragments pass").isEqualTo(lifeLines);

            simulation.network().dropFragments();
            cluster.write(owner, keys(1, 4_000));
            cluster.assertConvergesWithin(ofSeconds(8));
            assertThat(cluster.connections(owner)).isEqualTo(lifeLines + 1);

            simulation.sleep(ofSeconds(65));
            assertThat(cluster.connections(owner)).as("when idle").isEqualTo(lifeLines);
        });
    }

    private void run(Consumer<Cluster> test) {
        Simulation.run(1, simulation -> {
            simulation.network().dropFragments();
            test.accept(new Cluster(simulation));
        });
    }

    /** {@return large values, each followed by a small one} */
    private Map<String, String> keys(int count, int bytes) {
        Map<String, String> keys = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            keys.put("large-" + i, text(bytes));
            keys.put("after-" + i, text(20));
        }
        return keys;
    }

    private String text(int length) {
        byte[] bytes = new byte[length * 3 / 4];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private record Node(Member process, GossipNode gossip) {}

    /** Plain nodes, of which the first is the seed node. */
    private final class Cluster {
        final Simulation simulation;
        final List<Node> nodes = new ArrayList<>();

        Cluster(Simulation simulation) {
            this.simulation = simulation;
        }

        List<Node> start(int members) {
            for (int i = 0; i < members; i++) {
                add(Map.of());
            }
            simulation.sleep(ofSeconds(10));
            return nodes;
        }

        Node add(Map<String, String> keys) {
            return add(simulation.addHost("host" + nodes.size()), keys);
        }

        Node add(Host host, Map<String, String> keys) {
            Host seed = nodes.isEmpty() ? host : nodes.get(0).process().host();
            GossipNodeOptions own = new GossipNodeOptions(options)
                    .setNodeId(host.toString())
                    .setListenAddress(host.gossipAddress())
                    .addSeedNode(seed.gossipAddress());
            Member process = host.startVertx();
            simulation.await(process.ready());
            Node node = new Node(process, simulation.await(process.call(vertx -> GossipNode.start(vertx, own, keys))));
            nodes.add(node);
            return node;
        }

        <T> T at(Node node, Function<ClusterAccess, T> function) {
            return simulation.await(node.process().call(vertx -> node.gossip().withState(function)));
        }

        void write(Node owner, Map<String, String> keys) {
            at(owner, access -> {
                keys.forEach(access::set);
                return true;
            });
        }

        Set<?> unconfirmed(Node owner, Duration timeout) {
            long version =
                    at(owner, access -> access.node(access.self()).orElseThrow().maxVersion());
            return simulation.await(
                    owner.process().call(vertx -> owner.gossip().awaitKnown(version, Set.of(), timeout)));
        }

        /** {@return the application's entries, in the order of their versions} */
        List<KeyMutation> copy(Node reader, Node owner) {
            return at(reader, access -> access.keys(owner.gossip().self(), "")).stream()
                    .filter(entry -> !ReservedKeys.isReserved(entry.key()))
                    .sorted(Comparator.comparingLong(KeyMutation::version))
                    .toList();
        }

        void assertConvergesWithin(Duration limit) {
            long startNanos = simulation.nowNanos();
            for (Node owner : nodes) {
                List<KeyMutation> own = copy(owner, owner);
                for (Node reader : nodes) {
                    while (!copy(reader, owner).equals(own)) {
                        assertThat(Duration.ofNanos(simulation.nowNanos() - startNanos))
                                .as("the time until %s has the keys of %s", reader.process(), owner.process())
                                .isLessThan(limit);
                        simulation.sleep(ofMillis(100));
                    }
                }
            }
        }

        int connections(Node node) {
            return simulation.network().connections(node.process().host()).size();
        }

        String log() {
            return simulation.timeline().toString();
        }
    }
}
