/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.GossipLock;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The node of a cluster manager has an event loop that runs no application code. */
class DedicatedEventLoopIT {
    private final List<Vertx> running = new ArrayList<>();
    private final CompletableFuture<Void> unblocked = new CompletableFuture<>();

    private record Member(Vertx vertx, GossipClusterManager manager) {
        GossipNode node() {
            return Objects.requireNonNull(manager.node());
        }

        Thread nodeThread() throws Exception {
            return await(node().withState(access -> Thread.currentThread()));
        }

        Context newContext() {
            return ((VertxInternal) vertx).createEventLoopContext();
        }
    }

    @AfterEach
    void closeAll() throws Exception {
        unblocked.complete(null);
        for (Vertx vertx : running) {
            await(vertx.close());
        }
    }

    @Test
    void completesFuturesOnASharedContextIfTheCallerHasNone() throws Exception {
        Member member = start(options().setExpectedMembers(1));
        GossipClusterManager manager = member.manager();
        ConsistentData data = await(ConsistentData.join(member.node()));
        AsyncMap<String, String> sessions = await(member.vertx().sharedData().getAsyncMap("vertx-web.sessions"));
        RegistrationInfo consumer = new RegistrationInfo(manager.getNodeId(), 1, false);
        Thread shared = threadOf(member.newContext());
        List<Supplier<Future<?>>> calls = List.of(
                member.node()::snapshot,
                () -> sessions.put("key", "value"),
                () -> sessions.get("key"),
                () -> data.map("map").get("key"),
                () -> data.counter("counter").incrementAndGet(),
                () -> data.lock("lock", Duration.ofSeconds(60)),
                () -> Future.<NodeInfo>future(done -> manager.getNodeInfo(manager.getNodeId(), done)),
                () -> Future.<Void>future(done -> manager.addRegistration("address", consumer, done)),
                () -> Future.<List<RegistrationInfo>>future(done -> manager.getRegistrations("address", done)));

        assertThat(shared).isNotSameAs(member.nodeThread());
        for (Supplier<Future<?>> call : calls) {
            // The node is held up, so the listener is there before the result.
            CompletableFuture<Void> listening = new CompletableFuture<>();
            member.node().withState(access -> listening.join());
            Future<Thread> completedOn = call.get().map(result -> Thread.currentThread());
            listening.complete(null);
            assertThat(await(completedOn)).isSameAs(shared);
        }
    }

    @Test
    void reportsLostLocksAndTerminationOffTheLoop() throws Exception {
        Member member = start(options().setExpectedMembers(1));
        GossipLock lock = await(await(ConsistentData.join(member.node())).lock("lock", Duration.ofSeconds(60)));
        Future<Thread> lost = lock.lost().map(done -> Thread.currentThread());
        Future<Thread> ended = member.node().termination().map(done -> Thread.currentThread());

        await(member.node().abort());

        assertThat(List.of(await(lost), await(ended))).doesNotContain(member.nodeThread());
    }

    @Test
    void aWriteAfterTheLoopHasEndedFailsAndLeavesTheKeyReadable() throws Exception {
        Member member = start(options());
        AsyncMap<String, String> map = await(member.vertx().sharedData().getAsyncMap("map"));
        await(map.put("key", "value"));
        Thread loop = member.nodeThread();
        await(member.vertx().close());
        loop.join();

        assertThatThrownBy(() -> await(map.put("key", "late"))).hasCauseInstanceOf(IllegalStateException.class);
        assertThat(await(map.get("key"))).isEqualTo("value");
    }

    @Test
    void continuesAfterTheJoinOffTheLoop() throws Exception {
        GossipClusterManager manager = new GossipClusterManager(options());
        Thread continuation = await(build(manager).map(vertx -> {
            running.add(vertx);
            return Thread.currentThread();
        }));

        assertThat(continuation).isNotSameAs(new Member(running.get(0), manager).nodeThread());
    }

    @Test
    void runsHandlersOnTheContextThatSetThem() throws Exception {
        Member member = start(options());
        GossipNode node = member.node();
        Context context = member.newContext();
        Map<String, CompletableFuture<Context>> calls = new ConcurrentHashMap<>();
        List.of("change", "live", "round", "first", "changes", "key", "member")
                .forEach(name -> calls.put(name, new CompletableFuture<>()));
        Consumer<String> called =
                name -> Objects.requireNonNull(calls.get(name)).complete(Vertx.currentContext());
        await(on(context, () -> {
            member.manager().nodeListener(onAdded(id -> called.accept("member")));
            node.changeHandler(events -> called.accept("change"))
                    .liveNodesHandler(live -> called.accept("live"))
                    .observeRounds(time -> called.accept("round"));
            return node.observe(first -> called.accept("first"), events -> called.accept("changes"))
                    .compose(observing -> node.subscribe("colour", (key, value, owner) -> called.accept("key")));
        }));

        await(node.withState(access -> access.set("colour", "green")));
        start(seededBy(member));

        for (Map.Entry<String, CompletableFuture<Context>> call : calls.entrySet()) {
            assertThat(call.getValue().get(60, SECONDS)).as(call.getKey()).isSameAs(context);
        }
    }

    @Test
    void deliversNoChangesToAnObserverThatRejectedItsSnapshot() throws Exception {
        GossipNode node = start(options()).node();
        List<Object> changes = new CopyOnWriteArrayList<>();
        RuntimeException bug = new IllegalStateException("a bug of the application");

        Future<?> observing = node.observe(
                first -> {
                    throw bug;
                },
                changes::add);
        await(node.withState(access -> access.set("colour", "green")));

        assertThatThrownBy(() -> await(observing)).hasCause(bug);
        assertThat(changes).isEmpty();
    }

    @Test
    void deliversRegistrationUpdatesOffTheLoopAndBeforeLaterResults() throws Exception {
        GossipClusterManager manager = new GossipClusterManager(options());
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        manager.registrationListener(new RegistrationListener() {
            @Override
            public boolean wantsUpdatesFor(String address) {
                threads.add(Thread.currentThread());
                return true;
            }

            @Override
            public void registrationsUpdated(RegistrationUpdateEvent event) {
                threads.add(Thread.currentThread());
                sizes.add(event.registrations().size());
            }
        });
        Member member = joinWithoutBus(manager);
        List<Future<Boolean>> inOrder = new ArrayList<>();

        for (int i = 0; i < 200; i++) {
            manager.addRegistration("address", new RegistrationInfo(manager.getNodeId(), i, false), Promise.promise());
            inOrder.add(Future.<List<RegistrationInfo>>future(done -> manager.getRegistrations("address", done))
                    .map(found -> sizes.contains(found.size())));
        }

        assertThat(await(Future.all(inOrder)).<Boolean>list()).containsOnly(true);
        assertThat(sizes).hasSize(200).isSorted();
        assertThat(threads).doesNotContain(member.nodeThread());
    }

    @Test
    void acknowledgesNewMembersAlthoughTheNodeListenerThrows() throws Exception {
        Member first = start(options());
        CompletableFuture<String> added = new CompletableFuture<>();
        first.manager().nodeListener(onAdded(id -> {
            added.complete(id);
            throw new IllegalStateException("a bug of the application");
        }));
        // Without a bus it publishes no address, which would trigger a second acknowledgement.
        Member second = joinWithoutBus(new GossipClusterManager(seededBy(first)));

        assertThat(added.get(60, SECONDS)).isEqualTo(second.manager().getNodeId());
        boolean isAcknowledged = await(second.node()
                .withState(access -> access.getVersioned(first.node().self(), EventBusReservedKeys.JOIN_ACKNOWLEDGEMENT)
                        .isPresent()));
        assertThat(isAcknowledged).isTrue();
    }

    @Test
    void joinsAlthoughTheNodeListenersOfBothMembersBlock() throws Exception {
        Member first = start(options());
        first.manager().nodeListener(onAdded(id -> unblocked.join()));
        await(first.vertx()
                .eventBus()
                .consumer("address", message -> message.reply("pong"))
                .completion());
        GossipClusterManager manager = new GossipClusterManager(seededBy(first));
        manager.nodeListener(onAdded(id -> unblocked.join()));

        Vertx second = await(build(manager));
        running.add(second);

        assertThat(await(second.eventBus().request("address", "ping")).body()).isEqualTo("pong");
    }

    @Test
    void endsItsThreadsWhenVertxCloses() throws Exception {
        Set<Thread> before = gossipThreads();
        Member member = start(options().setExpectedMembers(1));
        await(member.vertx().eventBus().consumer("address", message -> {}).completion());
        assertThat(member.nodeThread().getName()).startsWith("gossip-eventloop-thread-");

        await(member.vertx().close());

        assertThatNewThreadsEnd(before);
    }

    @Test
    void endsItsThreadsWhenVertxClosesWithoutALeave() throws Exception {
        Set<Thread> before = gossipThreads();
        Member member = joinWithoutBus(new GossipClusterManager(options()));

        await(member.vertx().close());

        assertThatNewThreadsEnd(before);
    }

    @Test
    void endsItsThreadWhenTheJoinFails() throws Exception {
        String taken = start(options()).node().listenAddress().toString();
        Set<Thread> before = gossipThreads();

        assertThatThrownBy(
                        () -> joinWithoutBus(new GossipClusterManager(options().setListenAddress(taken))))
                .isInstanceOf(ExecutionException.class);

        assertThatNewThreadsEnd(before);
    }

    private static void assertThatNewThreadsEnd(Set<Thread> before) throws InterruptedException {
        Set<Thread> started = new HashSet<>(gossipThreads());
        started.removeAll(before);
        for (Thread thread : started) {
            thread.join(30_000); // less than the idle timeout of the routing thread
            assertThat(thread.isAlive()).as(thread.getName()).isFalse();
        }
    }

    private static Set<Thread> gossipThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("gossip-(eventloop|routing)-thread-.*"))
                .collect(Collectors.toSet());
    }

    private static GossipNodeOptions options() {
        return new GossipNodeOptions()
                .setListenAddress("127.0.0.1:0")
                .setPhiThreshold(1_000)
                .setLockLease(Duration.ofSeconds(60));
    }

    private static GossipNodeOptions seededBy(Member seed) {
        return options().addSeedNode(seed.node().listenAddress().toString());
    }

    /** With one event loop, which a node without its own would have to share. */
    private static Future<Vertx> build(GossipClusterManager manager) {
        return Vertx.builder()
                .with(new VertxOptions().setEventLoopPoolSize(1))
                .withClusterManager(manager)
                .buildClustered();
    }

    private Member start(GossipNodeOptions options) throws Exception {
        GossipClusterManager manager = new GossipClusterManager(options);
        Vertx vertx = await(build(manager));
        running.add(vertx);
        return new Member(vertx, manager);
    }

    private Member joinWithoutBus(GossipClusterManager manager) throws Exception {
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        running.add(vertx);
        manager.init(vertx);
        await(Future.<Void>future(manager::join));
        return new Member(vertx, manager);
    }

    private static NodeListener onAdded(Consumer<String> added) {
        return new NodeListener() {
            @Override
            public void nodeAdded(String nodeId) {
                added.accept(nodeId);
            }

            @Override
            public void nodeLeft(String nodeId) {}
        };
    }

    private static Thread threadOf(Context context) throws Exception {
        return await(on(context, () -> Future.succeededFuture(Thread.currentThread())));
    }

    private static <T> Future<T> on(Context context, Supplier<Future<T>> task) {
        return Future.future(done -> context.runOnContext(now -> task.get().onComplete(done)));
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, SECONDS);
    }
}
