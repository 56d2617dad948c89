/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.consistent.internal.group.GroupMember;
import io.gossip.consistent.internal.group.GroupSettings;
import io.gossip.consistent.internal.singleton.Instance;
import io.gossip.consistent.internal.singleton.StopLimits;
import io.gossip.consistent.internal.state.Answer;
import io.gossip.consistent.internal.state.Command;
import io.gossip.core.identity.Utf8;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.QuorumRecovery;
import io.gossip.transport.SingletonDirectory;
import io.gossip.transport.group.GroupPart;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.vertx.CallbackDispatcher;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Linearizable maps and counters, and fenced locks. Up to three members replicate them in memory with Raft, and choose and replace one
 * another. In a network partition, the side with a quorum of these voters keeps working, and operations on the other side fail.
 *
 * <pre>{@code
 * GossipNode.start(vertx, new GossipNodeOptions().setExpectedMembers(3).setSeedNodes(…))
 *         .compose(ConsistentData::join)
 *         .compose(data -> data.lock("invoices", Duration.ofSeconds(10)))
 *         .onSuccess(lock -> …);
 * }</pre>
 *
 * <p>{@code GossipClusterManager} does that itself, and has {@code vertx.sharedData()} use it.
 *
 * <p>An operation that succeeds was applied exactly once. One that fails with {@link OverloadedException} or {@link StateLimitException}
 * was not applied. Without a quorum, an operation fails after 5 s with a plain {@link IllegalStateException}, and may still be applied.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class ConsistentData implements GroupPart {
    private static final int VOTERS = 3;

    /** A snapshot of 100,000 entries of maps takes some 10 ms. */
    private static final int SNAPSHOT_ENTRIES = 10_000;

    /** Of one operation: it goes to all voters, and whoever waits behind it must not take them for lost. */
    private static final int MAX_CHARACTERS = 500_000;

    /** As good as for ever; what is longer no timer takes. */
    private static final Duration LONGEST = Duration.ofDays(36_500);

    /** Of each running node: if it took part twice, it could promise one vote to two others. */
    private static final Map<GossipNode, Future<ConsistentData>> JOINED = new ConcurrentHashMap<>();

    private final NodeEnvironment environment;
    private final OperationQueue operations;
    private final GroupMember member;
    private final CallbackDispatcher callbacks;
    private final NodeSingletons singletons;
    private final SingletonDirectory directory;
    private final long leaseMillis;

    private ConsistentData(GossipNode node, NodeEnvironment environment) {
        this.callbacks = NodeInternals.of(node).callbacks();
        this.singletons = new NodeSingletons(node, environment);
        this.directory = new SingletonDirectory(node);
        this.leaseMillis = node.options().getLockLease().toMillis();
        this.environment = environment;
        this.operations = new OperationQueue(environment.context(), callbacks);
        this.member = environment.member();
    }

    /**
     * Takes part, with a running node whose options say how many {@linkplain
     * io.gossip.transport.GossipNodeOptions#setExpectedMembers members are expected}. Does not wait for others: what is asked for
     * before there is a group waits itself.
     *
     * <p>A node takes part once: whoever asks again, also for the node of a cluster manager, gets the same.
     *
     * @return fails with {@link IllegalArgumentException} if the options do not say so, with {@link IllegalStateException} if
     *     the node is closed or has no TCP port
     */
    public static Future<ConsistentData> join(GossipNode node) {
        Integer expected = node.options().getExpectedMembers();
        if (expected == null) {
            return Future.failedFuture(new IllegalArgumentException(
                    "expectedMembers must be set to the number of members that the first start has"));
        }
        Promise<ConsistentData> begun = Promise.promise();
        Future<ConsistentData> former = JOINED.putIfAbsent(node, begun.future());
        if (former == null) {
            // Called from the node's context, so that its handlers run there even if that is a dedicated event loop.
            node.withState(access -> begin(node, expected).onComplete(begun)).onFailure(begun::tryFail);
            begun.future().onFailure(failure -> JOINED.remove(node));
            node.termination().onComplete(ended -> JOINED.remove(node));
        }
        Promise<ConsistentData> answer = NodeInternals.of(node).callbacks().promise();
        (former == null ? begun.future() : former).onComplete(answer);
        return answer.future();
    }

    private static Future<ConsistentData> begin(GossipNode node, int expected) {
        boolean mayFound = expected > 1 || !node.options().hasSeeds();
        GossipNodeOptions options = node.options();
        GroupSettings settings = new GroupSettings(
                expected,
                mayFound,
                VOTERS,
                options.getLockLease().toMillis(),
                SNAPSHOT_ENTRIES,
                atMostLongest(options.getBootstrapTimeout()),
                options.getQuorumRecovery() == QuorumRecovery.AVAILABLE
                        ? atMostLongest(options.getQuorumRecoveryTimeout())
                        : GroupSettings.NEVER,
                options.getMaxConsistentBytes());
        return NodeEnvironment.join(node, settings).map(joined -> {
            ConsistentData data = new ConsistentData(node, joined);
            node.termination().onComplete(ended -> joined.context().runOnContext(now -> data.stop()));
            NodeInternals.of(node).registerGroup(data);
            return data;
        });
    }

    /**
     * A map by its name. Keys and values are strings, numbers, buffers, or what is {@code ClusterSerializable} or {@code
     * Serializable}. Keys are compared by their serialized form. Values also match if they are {@linkplain Object#equals equal}.
     * A time to live of 0 or below means no expiry.
     */
    public <K, V> AsyncMap<K, V> map(String name) {
        return new GroupMap<>(this, wellFormed(name));
    }

    /** A counter by its name, which begins with 0. */
    public Counter counter(String name) {
        return new GroupCounter(this, wellFormed(name));
    }

    /**
     * Waits for a lock.
     *
     * @param timeout how long to wait for other holders and for a quorum. With zero, the lock is granted only if it is free. The
     *     group always gets 2 s to say whether it is
     * @return the lock. Fails with {@link java.util.concurrent.TimeoutException} if others held it all the time, with
     *     {@link OverloadedException} if too many requests are waiting, and with {@link IllegalStateException} if there is no quorum
     */
    public Future<GossipLock> lock(String name, Duration timeout) {
        String lock = wellFormed(name);
        long timeoutMillis = timeout.isNegative() ? 0 : atMostLongest(timeout);
        return operations
                .run(() -> member.acquire(lock, timeoutMillis))
                .map(held -> new GroupLock(operations, callbacks, held));
    }

    /** {@return the directory that reports which member runs each {@link ClusterSingleton}} */
    public SingletonDirectory singletons() {
        return directory;
    }

    long leaseMillis() {
        return leaseMillis;
    }

    /** {@code launcher} is called on the node's context, with a fencing token and an executor for that context. */
    Future<Void> addSingleton(String name, StopLimits limits, BiFunction<Long, Executor, Instance> launcher) {
        return operations.run(() -> {
            singletons.scheduler().add(name, limits, token -> launcher.apply(token, singletons::execute));
            return CompletableFuture.completedFuture(null);
        });
    }

    Future<Void> removeSingleton(String name) {
        return operations.run(() -> singletons.scheduler().remove(name));
    }

    @SuppressWarnings(
            "FutureReturnValueIgnored") // the node has ended, so there is no lock to keep until they have stopped
    private void stop() {
        singletons.close();
        member.stop();
    }

    private static long atMostLongest(Duration duration) {
        return (duration.compareTo(LONGEST) < 0 ? duration : LONGEST).toMillis();
    }

    @Override
    public Future<Void> leave() {
        // Without the cluster manager, Vert.x closes the node before it undeploys any verticle.
        return operations.run(() -> singletons.close().thenCompose(stopped -> environment.leave()));
    }

    @Override
    public Future<Boolean> restart(boolean allowEmpty) {
        return operations.run(() -> CompletableFuture.completedFuture(environment.restart(allowEmpty)));
    }

    @Override
    public Future<GroupStatus> status() {
        return operations.run(() -> CompletableFuture.completedFuture(environment.status(operations.rejected())));
    }

    <T> Future<T> ask(Command command, Function<Answer, T> reader) {
        return command.length() > MAX_CHARACTERS
                ? Future.failedFuture(new IllegalArgumentException("name, key and values may have " + MAX_CHARACTERS
                        + " characters together when they are written out, had " + command.length()))
                : operations
                        .submit(command.length(), () -> member.call(command))
                        .map(reader);
    }

    Future<Map<String, String>> entries(String map, boolean isKeysOnly) {
        return operations.submit(map.length(), () -> member.entries(map, isKeysOnly));
    }

    private static String wellFormed(String name) {
        if (!Utf8.isWellFormed(Objects.requireNonNull(name))) {
            throw new IllegalArgumentException("a name must be well-formed text");
        }
        if (name.length() > MAX_CHARACTERS) {
            throw new IllegalArgumentException(
                    "a name may have " + MAX_CHARACTERS + " characters, had " + name.length());
        }
        return name;
    }
}
