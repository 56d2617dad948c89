/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.SingletonDirectory;
import io.gossip.transport.group.SingletonStatus;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Singletons with real verticles and sockets, without a cluster manager. */
class ClusterSingletonIT {
    private record Member(Vertx vertx, GossipNode node, ConsistentData data) {}

    private final List<Vertx> instances = new ArrayList<>();
    private final List<GossipNode> nodes = new ArrayList<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        await(Future.join(instances.stream().map(Vertx::close).toList()));
    }

    private static <T> T await(Future<T> future) {
        return future.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(60, TimeUnit.SECONDS)
                .join();
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(60, TimeUnit.SECONDS), "nothing happened");
    }

    private GossipNode startNode(GossipNodeOptions options) {
        options.setListenAddress("127.0.0.1:0").setGossipIntervalMillis(100).setPhiThreshold(1_000);
        if (!nodes.isEmpty()) {
            options.addSeedNode(nodes.get(0).listenAddress().toString());
        }
        Vertx vertx = Vertx.vertx();
        instances.add(vertx);
        nodes.add(await(GossipNode.start(vertx, options)));
        return nodes.get(nodes.size() - 1);
    }

    private Member join(String nodeId) {
        GossipNode node = startNode(
                new GossipNodeOptions().setNodeId(nodeId).setExpectedMembers(1).setLockLease(Duration.ofSeconds(60)));
        return new Member(instances.get(instances.size() - 1), node, await(ConsistentData.join(node)));
    }

    private Deployable job(String label, Supplier<Future<?>> stop) {
        return new VerticleBase() {
            @Override
            public Future<?> start() {
                events.add("start " + label);
                return vertx.eventBus()
                        .consumer("job", message -> message.reply(label))
                        .completion();
            }

            @Override
            public Future<?> stop() {
                return stop.get().andThen(stopped -> events.add("stopped " + label));
            }
        };
    }

    private void deployPlainJob(Member member) {
        String label = member.node.self().nodeId();
        await(member.vertx.deployVerticle(
                new ClusterSingleton(member.data, "job", token -> job(label, Future::succeededFuture))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"undeploy", "node", "vertx"})
    void releasesTheLockOnlyAfterStopHasEnded(String closed) throws InterruptedException {
        Member first = join("first");
        Member second = join("second");
        // This stop() outlasts the start of the second candidate, and then still uses consistent data.
        Promise<Void> mayStop = Promise.promise();
        String id = await(first.vertx.deployVerticle(new ClusterSingleton(
                        first.data,
                        "job",
                        token -> job(
                                "first",
                                () -> mayStop.future()
                                        .compose(now ->
                                                first.data.counter("runs").incrementAndGet())))
                .setStopTimeout(Duration.ofMinutes(1))));
        assertThat(next(events)).isEqualTo("start first");
        // The short attempt below gets 2 s, which may not suffice to find the leader and open a session.
        await(second.data.lock("other", Duration.ofMinutes(1))).release();

        Future<Void> closing = switch (closed) {
            case "undeploy" -> first.vertx.undeploy(id);
            case "node" -> first.node.close();
            default -> first.vertx.close();
        };
        deployPlainJob(second);
        assertThatThrownBy(() -> await(second.data.lock("gossip:singleton/job", Duration.ofMillis(300))))
                .hasMessageContaining("Timed out");
        assertThat(closing.isComplete()).isFalse();
        mayStop.complete();

        assertThat(List.of(next(events), next(events))).containsExactly("stopped first", "start second");
        await(closing);
        assertThat(await(second.data.counter("runs").get())).isEqualTo(1);
    }

    @Test
    void endsADeploymentWhoseStopHangs() throws InterruptedException {
        Member member = join("only");
        String id = await(member.vertx.deployVerticle(new ClusterSingleton(
                        member.data,
                        "job",
                        token -> job("hanging", () -> Promise.promise().future()))
                .setStopTimeout(Duration.ofMillis(100))));
        assertThat(next(events)).isEqualTo("start hanging");

        await(member.vertx.undeploy(id));
        deployPlainJob(member);

        assertThat(next(events)).isEqualTo("start only");
        assertThat(member.vertx.deploymentIDs()).hasSizeLessThanOrEqualTo(2);
        for (int i = 0; i < 4; i++) {
            assertThat(await(member.vertx.eventBus().request("job", "")).body()).isEqualTo("only");
        }
    }

    /** A verticle that reports its stop() and the closing of its context, and deploys its children. */
    private Deployable parent(String label, Supplier<Future<?>> stop, Deployable... children) {
        return new VerticleBase() {
            @Override
            public Future<?> start() {
                ((ContextInternal) context).closeFuture().future().onComplete(done -> events.add("closed " + label));
                return Future.all(Stream.of(children).map(vertx::deployVerticle).toList())
                        .compose(deployed -> vertx.eventBus()
                                .consumer(label, message -> message.reply(""))
                                .completion());
            }

            @Override
            public Future<?> stop() {
                events.add("stop " + label);
                return stop.get();
            }
        };
    }

    private String run(Member member, Duration stopTimeout, Deployable verticle) {
        Promise<Void> running = Promise.promise();
        await(member.data.singletons().watch("job", status -> {
            if (status.owner() != null) {
                running.tryComplete();
            }
        }));
        String id = await(member.vertx.deployVerticle(
                new ClusterSingleton(member.data, "job", token -> verticle).setStopTimeout(stopTimeout)));
        await(running.future());
        return id;
    }

    private List<String> nextEvents(int count) throws InterruptedException {
        List<String> taken = new ArrayList<>();
        while (taken.size() < count) {
            taken.add(next(events));
        }
        return taken;
    }

    @Test
    void stopsEveryVerticleBeforeItReleasesTheLockAlthoughAChildFailsToStop() throws InterruptedException {
        Member member = join("only");
        Promise<Void> mayStop = Promise.promise();
        Deployable failing = parent("failing", () -> Future.failedFuture("expected by the test"));
        Deployable middle = parent("middle", Future::succeededFuture, failing, parent("slow", mayStop::future));
        String id = run(member, Duration.ofMinutes(5), parent("root", Future::succeededFuture, middle));

        Future<Void> undeployed = member.vertx.undeploy(id);
        assertThat(nextEvents(3)).containsExactlyInAnyOrder("stop failing", "closed failing", "stop slow");
        assertThatThrownBy(() -> await(member.data.lock("gossip:singleton/job", Duration.ofMillis(100))))
                .hasMessageContaining("Timed out");
        mayStop.complete();

        assertThat(nextEvents(5))
                .containsExactly("closed slow", "stop middle", "closed middle", "stop root", "closed root");
        await(undeployed);
    }

    @Test
    void closesEveryVerticleAtTheStopTimeoutIfAChildHangs() throws InterruptedException {
        Member member = join("only");
        Supplier<Future<?>> hang = () -> Promise.promise().future();
        Deployable root = parent("root", hang, parent("middle", hang, parent("leaf", hang)));
        await(member.vertx.deployVerticle(parent("unrelated", Future::succeededFuture)));

        await(member.vertx.undeploy(run(member, Duration.ofMillis(100), root)));

        assertThat(nextEvents(6))
                .containsExactlyInAnyOrder(
                        "stop leaf", "closed leaf", "stop middle", "closed middle", "stop root", "closed root")
                .containsSubsequence("stop root", "closed root");
        for (String address : List.of("root", "middle", "leaf")) {
            assertThatThrownBy(() -> await(member.vertx.eventBus().request(address, "")))
                    .hasMessageContaining("No handlers");
        }
        await(member.vertx.eventBus().request("unrelated", ""));
    }

    @Test
    void releasesTheLockOfAVerticleThatUndeploysItselfAndHangs() throws InterruptedException {
        Member member = join("only");
        String id = run(
                member,
                Duration.ofMillis(100),
                job("hanging", () -> Promise.promise().future()));
        assertThat(next(events)).isEqualTo("start hanging");

        member.vertx.deploymentIDs().stream().filter(other -> !other.equals(id)).forEach(member.vertx::undeploy);

        assertThat(next(events)).isEqualTo("start hanging");
    }

    @Test
    void retriesAFailedStartAndReportsTheOwnerToAPlainNode() throws InterruptedException {
        Member member = join("only");
        SingletonDirectory directory = new SingletonDirectory(startNode(new GossipNodeOptions()));
        BlockingQueue<SingletonStatus> statuses = new LinkedBlockingQueue<>();
        await(directory.watch("job", statuses::add));
        assertThat(next(statuses).owner()).isNull();
        AtomicInteger attempts = new AtomicInteger();

        String id = await(member.vertx.deployVerticle(new ClusterSingleton(member.data, "job", token -> context -> {
                    if (attempts.incrementAndGet() == 1) {
                        throw new NoClassDefFoundError("expected by the test");
                    }
                    events.add(token + " " + context.config().getString("color") + " " + Context.isOnWorkerThread());
                    return Future.succeededFuture();
                })
                .setDeploymentOptions(new DeploymentOptions()
                        .setThreadingModel(ThreadingModel.WORKER)
                        .setConfig(JsonObject.of("color", "blue")))));

        SingletonStatus running = next(statuses);
        assertThat(running.owner()).isEqualTo("only");
        assertThat(next(events)).isEqualTo(running.token() + " blue true");
        assertThat(await(directory.list())).containsExactly(running);
        assertThat(await(member.data.singletons().status("job"))).isEqualTo(running);
        await(member.vertx.undeploy(id));
        assertThat(next(statuses)).isEqualTo(new SingletonStatus("job", null, 0, List.of(), List.of()));
    }

    @Test
    void releasesAGrantThatTheClosedPoolOfAWorkerVerticleRejects() {
        Member member = join("only");
        GossipLock first = await(member.data.lock("lock", Duration.ofMinutes(1)));
        Promise<Context> worker = Promise.promise();
        await(member.vertx
                .deployVerticle(
                        context -> Future.succeededFuture(worker.tryComplete(context)),
                        new DeploymentOptions()
                                .setThreadingModel(ThreadingModel.WORKER)
                                .setWorkerPoolName("own"))
                .compose(member.vertx::undeploy));

        // As a task does that has outlived the verticle.
        ((ContextInternal) await(worker.future())).dispatch(() -> member.data.lock("lock", Duration.ofMinutes(1)));
        first.release();

        assertThat(await(member.data.lock("lock", Duration.ofMinutes(1))).token())
                .isGreaterThan(first.token());
    }

    @Test
    void suggestsALongerLeaseOnlyIfTheOptionAcceptsIt() {
        ClusterSingleton singleton =
                new ClusterSingleton(join("only").data, "job", token -> job("only", Future::succeededFuture));
        GossipNodeOptions options = new GossipNodeOptions();

        assertThatThrownBy(() -> singleton.setStopMargin(Duration.ofMillis(537_499)))
                .hasMessageEndingWith("raise lock-lease to 599999 ms");
        assertThat(options.setLockLease(Duration.ofMillis(599_999)).getLockLease())
                .hasMillis(599_999);

        // This margin needs a lease of 600,002 ms.
        assertThatThrownBy(() -> singleton.setStopMargin(Duration.ofMillis(537_501)))
                .hasMessageEndingWith("Lower it to 51500 ms");
        assertThatThrownBy(() -> options.setLockLease(Duration.ofMillis(600_002)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    @SuppressWarnings("NullAway") // null is the invalid use
    void rejectsInvalidUseWithAdvice() {
        Member member = join("only");
        Deployable idle = context -> Future.succeededFuture();
        ClusterSingleton valid = new ClusterSingleton(member.data, "job", token -> idle);

        assertThatThrownBy(() -> new ClusterSingleton(null, "job", token -> idle))
                .hasMessageContaining("expectedMembers");
        for (String name : List.of("", " ", "a\nb", "\ud800", "x".repeat(129))) {
            assertThatThrownBy(() -> new ClusterSingleton(member.data, name, token -> idle))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> valid.setStopMargin(Duration.ofSeconds(52))).hasMessageContaining("lock-lease");
        assertThatThrownBy(() -> valid.setStopTimeout(Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> valid.setDeploymentOptions(new DeploymentOptions().setInstances(2)))
                .isInstanceOf(IllegalArgumentException.class);
        await(member.vertx.deployVerticle(valid));
        assertThatThrownBy(() -> deployPlainJob(member)).hasMessageContaining("once per member");
        await(member.node.close());
        assertThatThrownBy(() -> deployPlainJob(member)).hasMessageContaining("running node");
    }
}
