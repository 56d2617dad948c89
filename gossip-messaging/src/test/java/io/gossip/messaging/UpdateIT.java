/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.MessagingCluster.inbox;
import static io.gossip.messaging.MessagingCluster.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.messaging.internal.peers.MessagingAdvertisement;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.gossip.transport.Reconfiguration;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpdateIT {
    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void switchesToProxyWithMessagesInFlight() {
        String proxy = cluster.startProxy("p").address();
        MessageNode a = cluster.start("a");
        MessageNode b = cluster.start("b");
        List<String> deliveredToA = inbox(a);
        List<String> deliveredToB = inbox(b);
        cluster.awaitPeers(1);
        List<Future<?>> sent = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            sent.add(a.direct("b", Buffer.buffer("" + i)));
        }

        ConfigurationUpdate update = Waiting.result(b.update(new MessageNodeOptions(
                new GossipOptions(),
                MessagingCluster.options().setProxies(List.of(proxy)).setListenAddress("127.0.0.1:1"))));
        for (int i = 500; i < 1_000; i++) {
            sent.add(a.direct("b", Buffer.buffer("" + i)));
        }
        sent.add(b.direct("a", Buffer.buffer("from behind")));
        Waiting.result(Future.join(sent));

        assertThat(update.applied()).containsExactly("messaging.proxies");
        assertThat(update.needRestart()).containsExactly("messaging.listenAddress");
        assertThat(deliveredToB).containsExactlyElementsOf(numbers(1_000));
        assertThat(deliveredToA).containsExactly("from behind");
    }

    @Test
    void reconfiguresRunningProxy() {
        InMemoryNetwork network = new InMemoryNetwork(new Random(1));
        GossipOptions gossip = new GossipOptions()
                .setAddressPrefix("p")
                .setNode(new GossipNodeOptions().setNodeId("p").setListenAddress("127.0.0.1:1"));
        MessageProxy proxy = Waiting.result(MessageProxy.start(
                cluster.vertx, new MessageNodeOptions(gossip, MessagingCluster.options()), network.transport(), null));
        GossipOptions wanted = new GossipOptions(gossip);
        wanted.getNode().setGossipIntervalMillis(77);

        ConfigurationUpdate update = Waiting.result(proxy.update(new MessageNodeOptions(
                wanted,
                MessagingCluster.options().setMaxUnconfirmedBytes(1 << 20).setListenAddress("127.0.0.1:1"))));

        assertThat(update.applied())
                .containsExactly("gossip.node.gossipIntervalMillis", "messaging.maxUnconfirmedBytes");
        assertThat(update.needRestart()).containsExactly("messaging.listenAddress");
        assertThat(proxy.statistics()).hasToString("LiveNodes: 1");
        Waiting.result(proxy.close());
        assertThat(Waiting.failure(proxy.update(new MessageNodeOptions()))).hasMessageContaining("not running");
    }

    @Test
    void appliesGossipAndMessagingOptions() {
        Vertx vertx = cluster.vertx;
        GossipOptions gossip = new GossipOptions()
                .setNode(new GossipNodeOptions().setNodeId("n").setListenAddress("127.0.0.1:" + FreePorts.next()))
                .setInitialKeyValues(Map.of("color", "red"));
        MessageNode node =
                Waiting.result(MessageNode.start(vertx, new MessageNodeOptions(gossip, MessagingCluster.options())));

        GossipOptions wanted = new GossipOptions(gossip)
                .setInitialKeyValues(Map.of("color", "blue"))
                .setService(new ServiceOffer("storage", 3, null));
        wanted.getNode().setGossipIntervalMillis(77).setListenAddress("127.0.0.1:" + FreePorts.next());
        ConfigurationUpdate update = Waiting.result(node.update(
                new MessageNodeOptions(wanted, MessagingCluster.options().setResendDelay(Duration.ofSeconds(9)))));

        assertThat(update.applied())
                .containsExactly(
                        "gossip.initialKeyValues",
                        "gossip.node.gossipIntervalMillis",
                        "gossip.service",
                        "messaging.resendDelayMillis");
        assertThat(update.needRestart()).containsExactly("gossip.node.listenAddress");
        ClusterView view = Waiting.result(ClusterView.follow(vertx, "gossip"));
        assertThat(view.current().member("n").orElseThrow().value("color")).contains("blue");
        assertThat(view.current()
                        .member("n")
                        .orElseThrow()
                        .service()
                        .orElseThrow()
                        .type())
                .isEqualTo("storage");
        Waiting.result(node.close());
        assertThat(vertx.deploymentIDs()).isEmpty();
    }

    @Test
    void partlyInvalidConfigurationChangesNothing() {
        GossipOptions gossip = new GossipOptions()
                .setNode(new GossipNodeOptions().setNodeId("n").setListenAddress("127.0.0.1:" + FreePorts.next()))
                .setInitialKeyValues(Map.of("color", "red"));
        MessageNode node = Waiting.result(
                MessageNode.start(cluster.vertx, new MessageNodeOptions(gossip, MessagingCluster.options())));
        GossipService service = GossipService.create(cluster.vertx, "gossip");
        Waiting.result(service.set("color", "painted since"));
        String advertisement = advertisement(service);

        Throwable ofService = Waiting.failure(node.update(new MessageNodeOptions(
                new GossipOptions(gossip)
                        .setInitialKeyValues(Map.of("color", "blue", "size", "large"))
                        .setService(new ServiceOffer("nobody knows that", 3, null)),
                MessagingCluster.options().setProxies(List.of("127.0.0.1:1")))));
        MessagingTls files = new MessagingTls("nowhere", "nowhere", "nowhere");
        Throwable ofAddress = Waiting.failure(node.update(new MessageNodeOptions(
                new GossipOptions(gossip).setInitialKeyValues(Map.of("color", "blue")),
                MessagingCluster.options().setTls(files).setAdvertiseAddress("0.0.0.0:0"))));

        assertThat(ofService).hasMessageContaining("nobody knows that");
        assertThat(ofAddress).hasMessageContaining("set advertiseAddress");
        assertThat(Waiting.result(service.get("color")).value()).isEqualTo("painted since");
        assertThat(Waiting.failure(service.get("size"))).isNotNull();
        assertThat(advertisement(service)).isEqualTo(advertisement);
        ConfigurationUpdate same =
                Waiting.result(node.update(new MessageNodeOptions(gossip, MessagingCluster.options())));
        assertThat(same.applied()).as("the options are unchanged").isEmpty();
        Waiting.result(node.close());
    }

    @Test
    void unreadableCertificatesLeaveGossipOptionsUnchanged(@TempDir Path folder) {
        MessagingTls files = new TestCertificateAuthority(folder).issue("n", "n");
        GossipOptions gossip = new GossipOptions()
                .setNode(new GossipNodeOptions().setNodeId("n").setListenAddress("127.0.0.1:" + FreePorts.next()));
        MessageNode node = Waiting.result(MessageNode.start(
                cluster.vertx,
                new MessageNodeOptions(gossip, MessagingCluster.options().setTls(files))));
        GossipService service = GossipService.create(cluster.vertx, "gossip");

        Throwable failure = Waiting.failure(node.update(new MessageNodeOptions(
                new GossipOptions(gossip)
                        .setInitialKeyValues(Map.of("color", "blue"))
                        .setService(new ServiceOffer("storage", 3, null)),
                MessagingCluster.options()
                        .setTls(new MessagingTls("nowhere.pem", files.keyPath(), files.trustPath())))));

        assertThat(failure).hasMessageContaining("nowhere.pem");
        assertThat(Waiting.failure(service.get("color"))).isNotNull();
        assertThat(Waiting.failure(service.get("service"))).isNotNull();
        Waiting.result(node.close());
    }

    @Test
    void serializesUpdatesAndRollsBackWhenGossipFails() {
        GossipOptions gossip = new GossipOptions()
                .setNode(new GossipNodeOptions().setNodeId("n").setListenAddress("127.0.0.1:" + FreePorts.next()));
        FailingGossip verticle = new FailingGossip(gossip, "blue");
        MessageNode node = Waiting.result(MessageNode.start(
                cluster.vertx,
                new MessageNodeOptions(gossip, MessagingCluster.options()),
                OptionalMetricsHolder.NONE,
                verticle));

        Future<ConfigurationUpdate> first = node.update(withColor(gossip, "red", 9));
        Future<ConfigurationUpdate> refused = node.update(withColor(gossip, "blue", 8));
        Future<ConfigurationUpdate> last = node.update(withColor(gossip, "red", 9));

        assertThat(Waiting.result(first).applied())
                .containsExactly("gossip.initialKeyValues", "messaging.resendDelayMillis");
        assertThat(Waiting.failure(refused)).hasMessage("not blue").hasNoSuppressedExceptions();
        assertThat(Waiting.result(last).applied())
                .as("the first update is still in effect")
                .isEmpty();
        assertThat(verticle.contexts)
                .hasSize(3)
                .doesNotContainNull()
                .containsOnly(verticle.contexts.get(0))
                .doesNotContain(verticle.ownContext());
        Waiting.result(node.close());
    }

    private static MessageNodeOptions withColor(GossipOptions gossip, String color, int resendSeconds) {
        return new MessageNodeOptions(
                new GossipOptions(gossip).setInitialKeyValues(Map.of("color", color)),
                MessagingCluster.options().setResendDelay(Duration.ofSeconds(resendSeconds)));
    }

    /**
     * A verticle that accepts a configuration in the preview and then rejects it. It records the context of each
     * preview.
     */
    private static final class FailingGossip extends GossipVerticle {
        final List<@Nullable Context> contexts = new CopyOnWriteArrayList<>();
        private final String refusedColor;

        FailingGossip(GossipOptions options, String refusedColor) {
            super(options);
            this.refusedColor = refusedColor;
        }

        Context ownContext() {
            return context;
        }

        @Override
        public Reconfiguration preview(GossipOptions wanted) {
            contexts.add(Vertx.currentContext());
            return super.preview(wanted);
        }

        @Override
        public Future<Reconfiguration> reconfigure(GossipOptions wanted) {
            boolean refuses = refusedColor.equals(wanted.getInitialKeyValues().get("color"));
            return refuses
                    ? super.reconfigure(options())
                            .transform(done -> Future.failedFuture(new IllegalArgumentException("not " + refusedColor)))
                    : super.reconfigure(wanted);
        }
    }

    private static String advertisement(GossipService service) {
        return Waiting.result(service.snapshot())
                .member("n")
                .flatMap(member -> member.value(MessagingAdvertisement.KEY))
                .orElseThrow();
    }
}
