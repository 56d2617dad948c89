/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofSeconds;

import io.gossip.cluster.KeyedBus;
import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Operation.Kind;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The application of one process. It uses the public API as the guides do, and records what it sees. */
final class Application {
    static final String SESSIONS = "vertx-web.sessions";

    /** Longer than any scenario, and than any jump of a clock. */
    private static final long SESSION_MILLIS = Duration.ofHours(12).toMillis();

    private static final int SESSION_CHARACTERS = 1_000;
    private static final long REQUEST_MILLIS = 5_000;
    private static final Duration LOCK_TIMEOUT = ofSeconds(3);
    private static final long SHORT_HOLD_MILLIS = 1_000;

    /** Longer than the lease, so that a holder in a partition has to be told of its loss. */
    private static final long LONG_HOLD_MILLIS = 10_000;

    /** Well within the stop margin of the shortest lease. */
    private static final long STOP_MILLIS = 100;

    static final String LOCK = "lock";
    static final String SINGLETON = "singleton";

    private final Member member;
    private final Life life;
    private final History history;
    private final DoubleSupplier clock;
    private final SplittableRandom random;
    private final Promise<Void> started = Promise.promise();
    private @Nullable Replica replica;
    private final Promise<Void> passedReadiness = Promise.promise();
    private @Nullable KeyedBus keyed;
    private @Nullable ConsistentData data;

    private int pending;
    private boolean wasLeader;
    private boolean stopsSlowly;
    private Supplier<Future<?>> lastWork = Future::succeededFuture;

    Application(Member member, Life life, History history, DoubleSupplier clock, SplittableRandom random) {
        this.member = member;
        this.life = life;
        this.history = history;
        this.clock = clock;
        this.random = random;
        member.ended().onComplete(ended -> started.tryComplete());
    }

    Member member() {
        return member;
    }

    Life life() {
        return life;
    }

    Replica replica() {
        if (replica == null) {
            replica = new Replica(member.manager());
        }
        return replica;
    }

    /** {@return completes when its verticles run, or it has ended} */
    Future<Void> started() {
        return started.future();
    }

    /** {@return whether its verticles run, and it has not been told to stop} It may be paused or fail readiness. */
    boolean isServing() {
        return life.deployed != History.NEVER && life.leaving == History.NEVER;
    }

    /** {@return whether its start is held} It reads a snapshot, and so does not change the run. */
    boolean isStartHeld() {
        return !member.ready().isComplete()
                && Optional.ofNullable(member.node()).flatMap(Ports::manager).stream()
                        .flatMap(manager -> manager.summary().problems().stream())
                        .anyMatch(problem -> problem.kind() == ClusterManagerStatus.Kind.START_HELD);
    }

    /** {@return the number of operations that have not returned} */
    int pending() {
        return pending;
    }

    /** {@return completes when it first passes readiness} */
    Future<Void> passedReadiness() {
        return passedReadiness.future();
    }

    void passReadiness() {
        life.passedReadiness = Math.min(life.passedReadiness, clock.getAsDouble());
        passedReadiness.tryComplete();
    }

    /** Sets the work that a verticle waits for when it stops, and makes the stop of the singleton take time too. */
    void onStop(Supplier<Future<?>> work) {
        lastWork = work;
        stopsSlowly = true;
    }

    Future<Void> closeNode() {
        life.closesNodeFirst = true;
        return member.call(vertx -> Objects.requireNonNull(member.node()).close())
                .onComplete(closed -> life.nodeClosed = clock.getAsDouble());
    }

    boolean isNodeClosed() {
        return life.nodeClosed != History.NEVER;
    }

    /** Deploys the keyed consumer and the singleton. The member must be ready. */
    void deploy(boolean hasConsistentData) {
        replica().attach();
        awaitDeployment(member.call(vertx -> vertx.deployVerticle(new Consumers())
                .compose(deployed -> hasConsistentData ? deploySingleton(vertx) : Future.succeededFuture())));
    }

    /** Records the result of the deployment of its verticles. */
    void awaitDeployment(Future<?> deployment) {
        deployment
                .onSuccess(deployed -> {
                    life.deployed = clock.getAsDouble();
                    started.tryComplete();
                })
                .onFailure(failure -> {
                    if (life.leaving == History.NEVER) {
                        history.bugs.add(new History.Bug(life, life + " could not deploy its verticles: " + failure));
                    }
                });
    }

    private final class Consumers extends VerticleBase {
        @Override
        public Future<?> start() {
            keyed = KeyedBus.create(member.manager(), "requests");
            return keyed.<String>consumer(message -> {
                        history.deliveries.add(new History.Delivery(message.body(), KeyedBus.key(message), life));
                        message.reply(message.body() + " " + life);
                    })
                    .completion();
        }

        @Override
        public Future<?> stop() {
            return lastWork.get();
        }
    }

    private Future<String> deploySingleton(Vertx vertx) {
        return ConsistentData.join(Objects.requireNonNull(member.node())).compose(joined -> {
            data = joined;
            return vertx.deployVerticle(new ClusterSingleton(joined, SINGLETON, Singleton::new));
        });
    }

    private final class Singleton extends VerticleBase {
        private final long token;
        private @Nullable Hold hold;

        Singleton(long token) {
            this.token = token;
        }

        @Override
        public Future<?> start() {
            hold = beginHold(SINGLETON, token);
            return Future.succeededFuture();
        }

        @Override
        public Future<?> stop() {
            Hold held = Objects.requireNonNull(hold);
            held.stopping = clock.getAsDouble();
            held.wasRevoked = true;
            Future<Void> work = stopsSlowly ? vertx.timer(STOP_MILLIS) : Future.succeededFuture();
            return work.onComplete(done -> finish(held));
        }
    }

    private Hold beginHold(String name, long token) {
        Hold hold = new Hold(name, life, token, clock.getAsDouble());
        history.holds.add(hold);
        group().onSuccess(group -> hold.group = group);
        return hold;
    }

    private void finish(Hold hold) {
        release(hold);
        hold.finished = clock.getAsDouble();
    }

    private void release(Hold hold) {
        hold.released = Math.min(hold.released, clock.getAsDouble());
    }

    /** Removes the entry of a member that has left, as a registry does. */
    void cleanUp(String nodeId) {
        if (isServing() && life.passedReadiness != History.NEVER && history.ended == History.NEVER) {
            invoke(Kind.MAP_REMOVE, "member-" + nodeId, null);
        }
    }

    /** Runs an operation and records it. The result completes when it has returned, or the process has ended, and never fails. */
    Future<Operation> invoke(Kind kind, String key, @Nullable String argument) {
        return invoke(kind, key, null, argument);
    }

    /** Does the same for a conditional write. */
    Future<Operation> invoke(Kind kind, String key, @Nullable String expected, @Nullable String argument) {
        Operation operation = new Operation(kind, life, key, argument, clock.getAsDouble());
        operation.expected = expected;
        history.operations.add(operation);
        pending++;
        return member.call(vertx -> {
                    operation.begun = clock.getAsDouble();
                    Future<@Nullable String> before = kind.isConsistent() ? group() : Future.succeededFuture();
                    return perform(vertx, operation).andThen(result -> {
                        if (kind.isConsistent() && result.succeeded()) {
                            Future.join(before, group()).onSuccess(both -> {
                                String after = both.resultAt(1);
                                operation.group = before.result() == null
                                                || before.result().equals(after)
                                        ? after
                                        : null;
                            });
                        }
                    });
                })
                .transform(result -> {
                    pending--;
                    if (!member.hasEnded()) {
                        operation.returned = clock.getAsDouble();
                        operation.result = result.result() == null
                                ? null
                                : result.result().toString().stripTrailing();
                        operation.failure = result.failed() ? result.cause().toString() : null;
                    }
                    return Future.succeededFuture(operation);
                });
    }

    private Future<?> perform(Vertx vertx, Operation operation) {
        String key = operation.key;
        String value = String.valueOf(operation.argument);
        String expected = String.valueOf(operation.expected);
        Supplier<Future<AsyncMap<String, String>>> map =
                () -> vertx.sharedData().getAsyncMap(operation.kind.isOnSession() ? SESSIONS : "orders");
        return switch (operation.kind) {
            case SESSION_PUT -> map.get().compose(sessions -> sessions.put(key, padded(value), SESSION_MILLIS));
            case SESSION_GET, MAP_GET -> map.get().compose(entries -> entries.get(key));
            case SESSION_REMOVE, MAP_REMOVE -> map.get().compose(entries -> entries.remove(key));
            case MAP_PUT -> map.get().compose(orders -> orders.put(key, value));
            case MAP_PUT_IF_ABSENT -> map.get().compose(orders -> orders.putIfAbsent(key, value));
            case MAP_REPLACE -> map.get().compose(orders -> orders.replace(key, value));
            case MAP_REPLACE_IF -> map.get().compose(orders -> orders.replaceIfPresent(key, expected, value));
            case MAP_REMOVE_IF -> map.get().compose(orders -> orders.removeIfPresent(key, expected));
            case COUNTER_SET_IF ->
                vertx.sharedData()
                        .getCounter(key)
                        .compose(counter -> counter.compareAndSet(Long.parseLong(expected), Long.parseLong(value)));
            case COUNTER_GET -> vertx.sharedData().getCounter(key).compose(Counter::get);
            case COUNTER_INCREMENT -> vertx.sharedData().getCounter(key).compose(Counter::incrementAndGet);
            case KEYED_REQUEST -> {
                KeyedBus bus = Objects.requireNonNull(keyed);
                operation.owner = bus.owner(key).orElse(null);
                yield bus.request(key, value, new DeliveryOptions().setSendTimeout(REQUEST_MILLIS))
                        .map(Message::body);
            }
            case LOCK -> lock(vertx, key);
        };
    }

    private static String padded(String value) {
        return value + " ".repeat(SESSION_CHARACTERS - value.length());
    }

    private Future<String> lock(Vertx vertx, String name) {
        return data().lock(name, LOCK_TIMEOUT)
                .map(lock -> {
                    Hold hold = beginHold(name, lock.token());
                    lock.lost().onSuccess(lost -> {
                        hold.wasRevoked = true;
                        release(hold);
                    });
                    long millis = random.nextInt(8) == 0 ? LONG_HOLD_MILLIS : random.nextLong(1, SHORT_HOLD_MILLIS);
                    vertx.setTimer(millis, timer -> {
                        finish(hold);
                        lock.release();
                    });
                    return "token " + lock.token();
                })
                .recover(failure -> failure instanceof TimeoutException
                        ? Future.succeededFuture("held")
                        : Future.failedFuture(failure));
    }

    private Future<@Nullable String> group() {
        return data().status().<@Nullable String>map(status -> {
            GossipNode node = member.node();
            wasLeader = node != null && node.self().nodeId().equals(status.leader());
            return status.group();
        });
    }

    /** {@return whether it led the Raft group at its last consistent operation} */
    boolean wasLeader() {
        return wasLeader;
    }

    ConsistentData data() {
        return Objects.requireNonNull(data, "The scenario has no consistent data");
    }
}
