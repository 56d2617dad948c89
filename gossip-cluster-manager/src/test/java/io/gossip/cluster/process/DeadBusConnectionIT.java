/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.spi.cluster.NodeInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An event bus connection on real sockets, through a relay that stops forwarding it. It runs with every supported Vert.x. */
@Timeout(180)
class DeadBusConnectionIT {
    private final Vertx relay = Vertx.vertx();
    private final NetClient client = relay.createNetClient();
    private final NetServer server = relay.createNetServer();
    private final List<NetSocket> relayed = new CopyOnWriteArrayList<>();
    private final List<Vertx> members = new ArrayList<>();
    private final EventBusOptions bus =
            new EventBusOptions().setClusterPingInterval(500).setClusterPingReplyInterval(3_000);
    private final GossipNodeOptions options = new GossipNodeOptions()
            .setClusterId(UUID.randomUUID().toString())
            .setListenAddress("127.0.0.1:0")
            .setPhiThreshold(1_000)
            .setMaxBusQueueBytes(1L << 20);

    /** The relay forwards a new connection only after this has completed. */
    private volatile Future<Void> outage = Future.succeededFuture();

    @AfterEach
    void close() {
        members.forEach(member -> member.close().await());
        relay.close().await();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadConnectionIsReplacedWhetherIdleOrBusy(boolean hasSecret, @TempDir Path directory) throws IOException {
        useSecret(hasSecret, directory);
        List<Throwable> unhandled = new CopyOnWriteArrayList<>();
        Vertx sender = start().exceptionHandler(unhandled::add);
        Vertx consumer = start();
        putBehindRelay(GossipClusterManager.of(consumer));
        consumer.eventBus()
                .consumer("work", message -> message.reply("!"))
                .completion()
                .await();
        awaitReply(sender);

        relayed.forEach(NetSocket::pause);
        awaitReply(sender);

        // Without the outage, a stall here would make the ping overdue, and a spare socket would deliver the message.
        Promise<Void> outageEnded = Promise.promise();
        outage = outageEnded.future();
        relayed.forEach(NetSocket::pause);
        Future<Void> stuck = sender.eventBus().sender("work").write(new byte[16 << 20]);
        stuck.onComplete(ended -> outageEnded.complete());
        assertThat(Waiting.failure(sender.eventBus().request("work", "?")))
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        failure -> assertThat(failure.failureType()).isEqualTo(ReplyFailure.ERROR));
        awaitReply(sender);

        members.remove(sender);
        sender.close().await();
        assertThat(stuck.failed()).isTrue();
        assertThat(unhandled).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConnectionThatDiedWhileItsEventLoopWasBlockedLosesNoLaterMessage(boolean hasSecret, @TempDir Path directory)
            throws IOException {
        useSecret(hasSecret, directory);
        bus.setClusterPingInterval(2_000);
        List<Throwable> unhandled = new CopyOnWriteArrayList<>();
        Vertx consumer = start();
        putBehindRelay(GossipClusterManager.of(consumer));
        List<Object> received = new CopyOnWriteArrayList<>();
        consumer.eventBus()
                .consumer("work", message -> {
                    received.add(message.body());
                    message.reply("!");
                })
                .completion()
                .await();

        Waiting.until(
                () -> {
                    received.clear();
                    return sendAroundAStall(start().exceptionHandler(unhandled::add));
                },
                () -> "no reply has arrived before the first ping");

        assertThat(received).containsExactly(1, 2, 3);
        assertThat(unhandled).isEmpty();
    }

    /** {@return false, without a stall, if the first reply was so late that a ping may be under way} Such a ping is not overdue. */
    private boolean sendAroundAStall(Vertx sender) {
        long firstPingNanos = System.nanoTime()
                + Duration.ofMillis(bus.getClusterPingInterval()).toNanos();
        AtomicBoolean hasStalled = new AtomicBoolean();
        sender.deployVerticle(context -> sender.eventBus().request("work", 1).compose(reply -> {
                    if (System.nanoTime() - firstPingNanos >= 0) {
                        return Future.succeededFuture();
                    }
                    hasStalled.set(true);
                    relayed.forEach(NetSocket::pause);
                    block(Duration.ofMillis(2_800));
                    sender.eventBus().send("work", 2);
                    return sender.eventBus().request("work", 3);
                }))
                .await();
        return hasStalled.get();
    }

    /** Some messages are behind Vert.x's ping, so the old connection needs a ping of its own. */
    @Test
    void aNewConnectionWaitsUntilTheOldOneHasDeliveredItsMessages() {
        options.setKeepMessages(true).setNodeLeftDelay(Duration.ofMinutes(1));
        Vertx sender = start();
        Vertx consumer = start();
        putBehindRelay(GossipClusterManager.of(consumer));
        List<Integer> received = new CopyOnWriteArrayList<>();
        consumer.eventBus()
                .consumer("work", message -> message.reply("!"))
                .completion()
                .await();
        consumer.eventBus()
                .<Integer>consumer("prices", message -> received.add(message.body()))
                .completion()
                .await();
        awaitReply(sender);
        // Without the outage, a stall here would make the ping overdue, and a spare socket would take over.
        Promise<Void> outageEnded = Promise.promise();
        outage = outageEnded.future();
        relayed.forEach(NetSocket::pause);
        AtomicInteger sent = new AtomicInteger();
        var node = Objects.requireNonNull(GossipClusterManager.of(sender).node());

        Waiting.until(
                () -> {
                    sender.eventBus().send("prices", sent.getAndIncrement());
                    return Health.problems(node).stream().anyMatch(problem -> problem.kind() == Kind.BUS_STALLED);
                },
                () -> "no stall is reported");
        sender.eventBus().send("prices", sent.getAndIncrement());
        outageEnded.complete();
        Waiting.until(() -> relayed.size() > 1, () -> "no probe has connected");
        relayed.forEach(NetSocket::resume);

        Waiting.until(() -> received.size() == sent.get(), received::toString);
        assertThat(received).isSorted();
    }

    private static void block(Duration time) {
        long endNanos = System.nanoTime() + time.toNanos();
        while (endNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(endNanos - System.nanoTime());
        }
    }

    private void useSecret(boolean hasSecret, Path directory) throws IOException {
        if (hasSecret) {
            options.setSecretFile(Files.writeString(directory.resolve("secret"), "0123456789abcdef0123456789abcdef")
                    .toString());
        }
    }

    @Test
    void aConnectionThatIsNeverPingedHoldsNoMessage() {
        bus.setClusterPingInterval(Long.MAX_VALUE);
        Vertx sender = start();
        start().eventBus()
                .consumer("work", message -> message.reply("!"))
                .completion()
                .await();
        awaitReply(sender);

        assertThat(sender.eventBus().request("work", "?").await().body()).isEqualTo("!");
    }

    @Test
    void aQueuedMessageDoesNotKeepItsBody() {
        bus.setClusterPingInterval(3_600_000);
        Vertx sender = start();
        Vertx consumer = start();
        putBehindRelay(GossipClusterManager.of(consumer));
        consumer.eventBus()
                .consumer("work", message -> message.reply("!"))
                .completion()
                .await();
        awaitReply(sender);
        relayed.forEach(NetSocket::pause);
        List<byte[]> bodies = new ArrayList<>(List.of(new byte[16 << 20]));
        WeakReference<byte[]> body = new WeakReference<>(bodies.get(0));

        Future<Void> write = sender.eventBus().sender("work").write(bodies.remove(0));

        Waiting.until(
                () -> {
                    System.gc();
                    return body.get() == null;
                },
                () -> "the body is still reachable");
        assertThat(write.isComplete()).isFalse();
        relayed.forEach(NetSocket::resume);
        write.await();
    }

    @Test
    void aFailedAddressLookupLeavesNoConnectionBehind() throws ReflectiveOperationException {
        Vertx consumer = start();
        Vertx sender = start();
        Promise<Message<Object>> request = Promise.promise();
        consumer.eventBus().consumer("work", request::tryComplete).completion().await();
        sender.eventBus().request("work", "?");
        request.future().await();
        members.remove(sender);
        sender.close().await();
        Waiting.until(() -> GossipClusterManager.of(consumer).getNodes().size() == 1, () -> "the sender is listed");
        Field field = consumer.eventBus().getClass().getDeclaredField("outboundConnections");
        field.setAccessible(true);
        Map<?, ?> connections = (Map<?, ?>) field.get(consumer.eventBus());

        request.future().result().reply("too late");

        Waiting.until(connections::isEmpty, connections::toString);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theKernelProbesAnIncomingConnection() {
        int port = Objects.requireNonNull(GossipClusterManager.of(start()).getNodeInfo())
                .port();
        relayed.add(client.connect(port, "127.0.0.1").await());

        // The columns are the local and remote address, the state (established), the queues and the timer (keep-alive).
        Pattern probed = Pattern.compile(String.format(Locale.ROOT, ":%04X \\S+ 01 \\S+ 02:", port));
        Waiting.until(() -> probed.matcher(sockets("tcp") + sockets("tcp6")).find(), () -> "no keep-alive timer");
    }

    private static String sockets(String protocol) {
        Path table = Path.of("/proc/net", protocol);
        try {
            return Files.exists(table) ? String.join("\n", Files.readAllLines(table)) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitReply(Vertx sender) {
        DeliveryOptions impatient = new DeliveryOptions().setSendTimeout(500);
        Waiting.until(
                () -> sender.eventBus()
                        .request("work", "?", impatient)
                        .map(true)
                        .otherwise(false)
                        .await(),
                () -> "no reply");
    }

    private void putBehindRelay(GossipClusterManager manager) {
        int port = Objects.requireNonNull(manager.getNodeInfo()).port();
        server.connectHandler(near -> {
                    near.pause();
                    client.connect(port, "127.0.0.1").eventually(() -> outage).onSuccess(far -> {
                        relayed.add(near);
                        far.handler(near::write);
                        near.handler(far::write).resume();
                    });
                })
                .listen(0, "127.0.0.1")
                .await();
        Future.<Void>future(set -> manager.setNodeInfo(new NodeInfo("127.0.0.1", server.actualPort(), null), set))
                .await();
    }

    private Vertx start() {
        GossipClusterManager manager = new GossipClusterManager(options);
        Vertx vertx = Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(bus))
                .withClusterManager(manager)
                .buildClustered()
                .await();
        members.add(vertx);
        options.addSeedNode(
                Objects.requireNonNull(manager.node()).listenAddress().toString());
        return vertx;
    }
}
