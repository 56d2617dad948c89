/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose members gossip in memory and send messages over real TCP. The name of a member is both its node id
 * and its event bus address prefix.
 */
final class MessagingCluster implements AutoCloseable {
    private static final int FIRST_PORT = 7_001;

    final Vertx vertx = Vertx.vertx();
    private final InMemoryNetwork network = new InMemoryNetwork(new Random(1));
    private final Map<String, MessageNode> nodes = new LinkedHashMap<>();
    private final Map<String, MessageProxy> proxies = new LinkedHashMap<>();
    private final Map<String, String> gossipDeployments = new LinkedHashMap<>();
    private final Map<String, Integer> ports = new LinkedHashMap<>();
    private final Map<String, GossipNode> gossipNodes = new LinkedHashMap<>();
    private long generation;

    /**
     * Returns options with which a machine stall causes no reconnection or retransmission, for tests that count them.
     */
    static MessagingOptions longTimeoutOptions() {
        return options().setSilenceTimeout(Duration.ofMinutes(5)).setResendDelay(Duration.ofMinutes(5));
    }

    /**
     * Returns options with fast reconnection and retransmission, which are harmless during a machine stall. The silence
     * timeout stays long, because it would close connections.
     */
    static MessagingOptions options() {
        return new MessagingOptions()
                .setMaxReconnectDelay(Duration.ofMillis(200))
                .setSilenceTimeout(Duration.ofSeconds(30))
                .setResendDelay(Duration.ofMillis(500));
    }

    /** Returns options for tests in which a peer goes silent, and which tolerate spurious reconnections. */
    static MessagingOptions shortSilenceOptions() {
        return options().setSilenceTimeout(Duration.ofMillis(900));
    }

    /** Sets a handler that collects the payloads that a node receives, as text. */
    static List<String> inbox(MessageNode node) {
        List<String> delivered = Collections.synchronizedList(new ArrayList<>());
        node.incoming().handler(message -> delivered.add(message.payload().toString()));
        return delivered;
    }

    /** Returns the numbers from 0 to {@code count - 1}, as text. */
    static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    MessageNode start(String name) {
        return start(name, options());
    }

    MessageNode start(String name, MessagingOptions options) {
        return start(name, options, null);
    }

    MessageNode start(String name, MessagingOptions options, @Nullable MeterRegistry registry) {
        return start(name, options, registry, ChannelMetrics.NONE);
    }

    MessageNode start(
            String name, MessagingOptions options, @Nullable MeterRegistry registry, ChannelMetrics channels) {
        gossip(name);
        MessageNode node = Waiting.result(MessageNode.join(vertx, name, options, registry, channels));
        nodes.put(name, node);
        return node;
    }

    /** Starts a member without messaging. */
    void gossip(String name) {
        gossip(name, options -> {});
    }

    /** Starts a member without messaging, with additional gossip options. */
    GossipNode gossip(String name, Consumer<GossipNodeOptions> more) {
        int port = ports.computeIfAbsent(name, none -> FIRST_PORT + ports.size());
        GossipNodeOptions gossip = new GossipNodeOptions()
                .setNodeId(name)
                .setGeneration(++generation)
                .setClusterId("test")
                .setListenAddress("127.0.0.1:" + port)
                .setSeedNodes(List.of("127.0.0.1:" + FIRST_PORT))
                .setGossipIntervalMillis(100)
                .setInitialIntervalMillis(500)
                .setMaxIntervalMillis(2_000)
                .setPhiThreshold(1_000);
        more.accept(gossip);
        GossipOptions bus = new GossipOptions().setAddressPrefix(name).setNode(gossip);
        GossipVerticle verticle = new GossipVerticle(bus, network.transport());
        gossipDeployments.put(name, Waiting.result(vertx.deployVerticle(verticle)));
        gossipNodes.put(name, verticle.node());
        return verticle.node();
    }

    /** Changes the threshold of all members. They start with 1,000, so that a stalled machine causes no false positive. */
    void setPhiThreshold(double threshold) {
        gossipNodes
                .values()
                .forEach(node -> Waiting.result(node.reconfigure(node.options().setPhiThreshold(threshold))));
    }

    MessageProxy startProxy(String name) {
        return startProxy(name, options());
    }

    MessageProxy startProxy(String name, MessagingOptions options) {
        return startProxy(name, options, null);
    }

    MessageProxy startProxy(String name, MessagingOptions options, @Nullable MeterRegistry registry) {
        gossip(name);
        MessageProxy proxy = Waiting.result(MessageProxy.join(vertx, name, options, registry));
        proxies.put(name, proxy);
        return proxy;
    }

    /** Stops the gossip of a proxy first, so that it cannot withdraw its advertisement, and then closes it. */
    void killProxy(String name) {
        MessageProxy proxy = Objects.requireNonNull(proxies.remove(name));
        Waiting.result(vertx.undeploy(gossipDeployments.remove(name)));
        Waiting.result(proxy.close());
    }

    void stopProxy(String name) {
        Waiting.result(Objects.requireNonNull(proxies.remove(name)).close());
        Waiting.result(vertx.undeploy(gossipDeployments.remove(name)));
    }

    MessageProxy proxy(String name) {
        return Objects.requireNonNull(proxies.get(name));
    }

    MessageNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    String name(MessageNode node) {
        return nodes.entrySet().stream()
                .filter(entry -> entry.getValue() == node)
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    List<MessageNode> nodes() {
        return new ArrayList<>(nodes.values());
    }

    /** Stops the messaging of a member gracefully, and then its gossip. */
    void stop(String name) {
        Waiting.result(Objects.requireNonNull(nodes.remove(name)).close());
        Waiting.result(vertx.undeploy(gossipDeployments.remove(name)));
    }

    /** Stops a member without waiting for acknowledgements. Its connections close and messages in flight are lost. */
    void kill(String name) {
        MessageNode node = Objects.requireNonNull(nodes.remove(name));
        Waiting.result(vertx.undeploy(node.deploymentId()));
        Waiting.result(vertx.undeploy(gossipDeployments.remove(name)));
    }

    /** Partitions the gossip of a member from all others. Its TCP connections are not affected. */
    void partition(String name) {
        ports.keySet().forEach(other -> network.cut(gossipAddress(name), gossipAddress(other)));
    }

    /** Heals all partitions. */
    void heal() {
        network.heal();
    }

    private GossipAddress gossipAddress(String name) {
        return GossipAddress.parse("127.0.0.1:" + ports.get(name));
    }

    /** Waits until each node sees the given number of peers, not counting proxies. */
    void awaitPeers(int others) {
        for (Map.Entry<String, MessageNode> node : nodes.entrySet()) {
            Waiting.until(
                    () -> node.getValue().peers().current().values().stream()
                                    .filter(peer -> !peer.isProxy())
                                    .count()
                            == others,
                    () -> node.getKey() + " sees " + node.getValue().peers().current());
        }
    }

    /**
     * Waits until a message has passed between two nodes, which {@link #awaitPeers} does not imply: a proxy rejects a member
     * until it has that member's advertisement. Call it before the receiver gets its own handler.
     */
    void awaitRoute(MessageNode from, MessageNode to) {
        to.incoming().handler(message -> {});
        Waiting.result(from.direct(name(to), Buffer.buffer()));
        to.incoming().handler(null);
        Waiting.result(to.statistics()); // runs after the handler has been removed
    }

    /** Waits until no node has unacknowledged messages. */
    void awaitAcknowledged() {
        for (Map.Entry<String, MessageNode> node : nodes.entrySet()) {
            Waiting.until(
                    () -> Waiting.result(node.getValue().statistics()).totalUnconfirmed() == 0,
                    () -> node.getKey() + ": " + Waiting.result(node.getValue().statistics()));
        }
    }

    @Override
    public void close() {
        Waiting.result(vertx.close());
    }
}
