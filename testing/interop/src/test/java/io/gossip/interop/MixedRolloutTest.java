/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Replaces the members of the previous release with current ones and back, beside Rust members. {@code gossip.release} names its jar. */
@WithRust
@Tag("long")
@Timeout(900)
@EnabledIfSystemProperty(named = "gossip.release", matches = ".+")
class MixedRolloutTest {
    private static final int JAVA_MEMBERS = 12;

    private final List<RustPeer> rust = new ArrayList<>();
    /** By address, the oldest first. */
    private final Map<String, Map.Entry<Supplier<Set<String>>, Runnable>> members = new LinkedHashMap<>();

    @Test
    void upgradeAndRollbackConverge(InteropCluster cluster) throws Exception {
        for (int i = 0; i < 2; i++) {
            PeerOptions options = new PeerOptions("rust" + i, NetworkVariant.V0_IPV4);
            rust.forEach(options::seedNode);
            RustPeer peer = cluster.rust(options);
            peer.set("address", peer.address().toString());
            rust.add(peer);
        }
        try (URLClassLoader loader = releaseLoader();
                AutoCloseable earlier = loader.loadClass(ReleaseMembers.class.getName())
                        .asSubclass(AutoCloseable.class)
                        .getConstructor()
                        .newInstance();
                AutoCloseable current = new ReleaseMembers()) {
            for (int i = 0; i < JAVA_MEMBERS; i++) {
                start(earlier, rust.get(0).address().toString());
            }
            awaitAgreement();
            for (AutoCloseable release : List.of(current, earlier)) {
                for (int i = 1; i <= JAVA_MEMBERS; i++) {
                    List<String> addresses = List.copyOf(members.keySet());
                    Objects.requireNonNull(members.remove(addresses.get(0)))
                            .getValue()
                            .run();
                    start(release, addresses.get(JAVA_MEMBERS / 2));
                    if (i % 4 == 0) {
                        awaitAgreement();
                    }
                }
            }
        }
    }

    @Test
    void neitherThePreviousReleaseNorRustDelaysTheEndOfAnOffer(InteropCluster cluster) throws Exception {
        RustPeer peer = cluster.rust(new PeerOptions("rust", NetworkVariant.V0_IPV4));
        String seed = peer.address().toString();
        peer.set("address", seed);
        rust.add(peer);
        Vertx vertx = Vertx.vertx();
        cluster.onClose(() -> Waiting.result(vertx.close()));
        String address = "127.0.0.1:" + FreePorts.next();
        GossipVerticle provider = new GossipVerticle(new GossipOptions()
                .setInitialKeyValues(Map.of("address", address))
                .setNode(new GossipNodeOptions()
                        .setClusterId("interop")
                        .setListenAddress(address)
                        .addSeedNode(seed)
                        .setGossipIntervalMillis(200)
                        .setPhiThreshold(1_000)));
        Waiting.result(vertx.deployVerticle(provider));
        GossipNode node = provider.node();
        members.put(
                address,
                Map.entry(
                        () -> ReleaseMembers.addressesOfLive(ObservedCluster.of(Waiting.result(node.snapshot()))),
                        () -> {}));
        ServiceRegistry services = ServiceRegistry.create(vertx);
        Offer first = Waiting.result(
                services.offer("orders", 80, new OfferOptions().putMetadata("notes", "ü".repeat(7_000))));
        Offer second = Waiting.result(services.offer("stock", 81));

        try (URLClassLoader loader = releaseLoader();
                AutoCloseable earlier = loader.loadClass(ReleaseMembers.class.getName())
                        .asSubclass(AutoCloseable.class)
                        .getConstructor()
                        .newInstance()) {
            start(earlier, seed);
            awaitAgreement();
            long version = Waiting.result(node.withState(access -> access.set("after", "the offers")))
                    .version();
            assertThat(Waiting.result(node.awaitKnown(version, Set.of(), InteropCluster.TIMEOUT)))
                    .isEmpty();

            Waiting.result(first.withdraw()); // fails at the limit
            awaitAgreement();
            peer.kill(); // it stays live here but sends no digest, as in a large cluster
            Waiting.result(second.withdraw());
            assertThat(Waiting.result(node.liveNodes())).hasSize(3);
        }
    }

    private static URLClassLoader releaseLoader() throws Exception {
        Path jar = Path.of(System.getProperty("gossip.release"));
        assertThat(jar).exists();
        List<URL> urls = new ArrayList<>(List.of(jar.toUri().toURL()));
        String classes = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        for (String entry : classes.split(File.pathSeparator, -1)) {
            // Vert.x would load today's cluster manager as a service, and link it with the release's node.
            if (!entry.contains("gossip-cluster-manager")) {
                urls.add(Path.of(entry).toUri().toURL());
            }
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    @SuppressWarnings("unchecked") // it is a ReleaseMembers, possibly of another class loader
    private void start(AutoCloseable release, String seed) {
        String address = "127.0.0.1:" + FreePorts.next();
        members.put(
                address,
                ((BiFunction<String, String, Map.Entry<Supplier<Set<String>>, Runnable>>) release)
                        .apply(address, seed));
    }

    private void awaitAgreement() {
        Set<String> running = new HashSet<>(members.keySet());
        rust.forEach(peer -> running.add(peer.address().toString()));
        Waiting.untilPasses(InteropCluster.TIMEOUT, () -> {
            members.forEach((address, member) ->
                    assertThat(member.getKey().get()).as(address).isEqualTo(running));
            rust.forEach(peer -> assertThat(ReleaseMembers.addressesOfLive(peer.view()))
                    .as("%s", peer)
                    .isEqualTo(running));
        });
    }
}
