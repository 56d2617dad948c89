/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.common.internal.serialization.LoadedSessions;
import io.gossip.common.internal.serialization.UnreadableSessions;
import io.gossip.common.internal.status.Ports;
import io.gossip.common.status.ConsistentDirectory;
import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.node.Backups;
import io.gossip.consistent.internal.node.GossipRaftMemberEnvironment;
import io.gossip.consistent.internal.node.SingletonGossipAdapter;
import io.gossip.consistent.internal.singleton.SingletonInstance;
import io.gossip.consistent.internal.singleton.SingletonStopTimeouts;
import io.gossip.consistent.internal.state.StateMachineOperation;
import io.gossip.consistent.internal.state.StateMachineResponse;
import io.gossip.core.internal.text.Utf8;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.QuorumRecovery;
import io.gossip.transport.SingletonDirectory;
import io.gossip.transport.group.GroupPart;
import io.gossip.transport.group.GroupStatus;
import io.gossip.transport.internal.node.ClusteredVertxMarker;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.node.NodeLocal;
import io.gossip.transport.internal.vertx.CallerContextDispatcher;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Linearizable maps and counters, and locks with fencing tokens. Up to three members, the <i>voters</i>, replicate them
 * with Raft, in memory or, with {@code consistent-data-dir}, on disk. Voters are chosen and replaced automatically. In a network partition, the side with a quorum of
 * the voters keeps working, and operations on the other side fail.
 *
 * <pre>{@code
 * GossipNode.start(vertx, GossipNodeOptions.ofProcess().setExpectedMembers(3))
 *         .compose(ConsistentData::join)
 *         .compose(data -> data.lock("invoices", Duration.ofSeconds(10)))
 *         .onSuccess(lock -> …);
 * }</pre>
 *
 * <p>{@code GossipClusterManager} calls {@link #join} itself, and backs {@code vertx.sharedData()} with the result, which
 * {@link #of} returns.
 *
 * <p>Retries are deduplicated, so an operation that succeeds was applied exactly once. An operation that fails with
 * {@link OverloadedException} or {@link StateLimitException} was not applied. Without a quorum, an operation fails
 * after 5 s with a plain {@link IllegalStateException}, and its outcome is unknown. With
 * {@link GossipNodeOptions#setOperationTimeout}, it waits longer. It then fails at once, without being applied, if the
 * outage has lasted 45 s and the cluster manager has called {@code nodeLeft} for a silent member during it.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class ConsistentData implements GroupPart {
    private static final NodeLocal<Joined> JOINED = new NodeLocal<>(Joined::new);

    private static final int VOTERS = 3;

    /** The number of log entries between two snapshots. A snapshot of 100,000 map entries takes about 10 ms. */
    private static final int SNAPSHOT_ENTRIES = 10_000;

    /**
     * The size limit of one operation. A larger one could delay the heartbeats behind it until the voters appear to
     * have failed.
     */
    static final int MAX_CHARACTERS = 500_000;

    /** Effectively infinite. Longer durations would overflow the timers. */
    private static final Duration MAX_DURATION = Duration.ofDays(36_500);

    /** The instance of a running node, attached to that node. A node that joined twice could cast two votes in one election. */
    private static final class Joined {
        final AtomicReference<@Nullable Future<ConsistentData>> instance = new AtomicReference<>();
    }

    private final RaftMemberSettings settings;
    private final GossipRaftMemberEnvironment environment;
    private final BoundedOperationDispatcher operations;
    private final RaftGroupMember member;
    private final Locks locks;
    private final UnreadableSessions unreadableSessions;
    private final LoadedSessions loadedSessions = new LoadedSessions();
    private final SingletonGossipAdapter singletons;
    private final SingletonDirectory singletonDirectory;
    private final RaftDirectory directory;
    private final Backups backups;
    private final Duration singletonMaxBlockedTime;
    private final boolean hasOperationTimeout;

    private ConsistentData(GossipNode node, RaftMemberSettings settings, GossipRaftMemberEnvironment environment) {
        CallerContextDispatcher callbacks = NodeInternals.of(node).callbacks();
        this.unreadableSessions = UnreadableSessions.of(node);
        this.singletons = new SingletonGossipAdapter(node, environment);
        this.singletonDirectory = new SingletonDirectory(node);
        this.singletonMaxBlockedTime = node.options().getSingletonMaxBlockedTime();
        this.hasOperationTimeout = !node.options().getOperationTimeout().isZero();
        this.settings = settings;
        this.environment = environment;
        this.operations = new BoundedOperationDispatcher(environment.context(), callbacks);
        this.locks = new Locks(environment, operations, callbacks, settings.leaseMillis());
        this.member = environment.member();
        this.directory = new RaftDirectory(environment, operations);
        this.backups = new Backups(node, environment);
    }

    /**
     * Returns the consistent data of a clustered Vert.x instance, which its {@code GossipClusterManager} has joined at
     * the start. Without the cluster manager, use {@link #join}.
     *
     * @param vertx an instance whose {@code buildClustered()} has succeeded, such as that of a verticle; not null
     * @throws IllegalStateException if the instance is not clustered by {@code GossipClusterManager} or has left the
     *     cluster, or if {@code expected-members} is not set
     */
    public static ConsistentData of(Vertx vertx) {
        if (!ClusteredVertxMarker.isIn(vertx)) {
            throw new IllegalStateException("ConsistentData.of needs GossipClusterManager, but this Vert.x instance "
                    + (vertx.isClustered() ? "uses another cluster manager" : "is not clustered") + ". "
                    + ClusteredVertxMarker.ADVICE
                    + ". For a node without the cluster manager, use ConsistentData.join");
        }
        GossipNode node = ClusteredVertxMarker.node(vertx, GossipNode.class)
                .orElseThrow(
                        () -> new IllegalStateException(
                                "Cannot use consistent data: this member has left the cluster. Use it only until Vert.x is closed"));
        Future<ConsistentData> joined =
                NodeInternals.of(node).local(JOINED).instance.get();
        if (joined == null || !joined.succeeded()) {
            throw new IllegalStateException("Cannot use consistent data: it is not enabled. Set expected-members"
                    + " (GOSSIP_EXPECTED_MEMBERS) on all members, to their number at the first start of the cluster");
        }
        return joined.result();
    }

    /**
     * Joins the cluster's Raft group. The future completes without waiting for other members. Operations that are
     * submitted before the group has been bootstrapped wait for it until they time out, which
     * {@link GossipNodeOptions#setBootstrapWait} postpones.
     *
     * <p>A node joins only once. Later calls return the same instance, also for the node of a cluster manager.
     *
     * <p>Only members that have joined count towards the expected members.
     *
     * @param node a running node whose options set the number of
     *     {@linkplain io.gossip.transport.GossipNodeOptions#setExpectedMembers expected members}
     * @return the node's consistent data. Fails with {@link IllegalArgumentException} if {@code expectedMembers} is not
     *     set, and with {@link IllegalStateException} if the node is closed or has no peer port, and with
     *     {@link java.io.IOException} if the log in {@code consistent-data-dir} cannot be used
     */
    public static Future<ConsistentData> join(GossipNode node) {
        Integer expected = node.options().getExpectedMembers();
        if (expected == null) {
            return Future.failedFuture(
                    new IllegalArgumentException(
                            "Cannot join the Raft group: expectedMembers must be set to the number of members at the first start of the cluster"));
        }
        Promise<ConsistentData> created = Promise.promise();
        Joined joined = NodeInternals.of(node).local(JOINED);
        Future<ConsistentData> existing = joined.instance.compareAndExchange(null, created.future());
        if (existing == null) {
            // Called from the node's context, so that its handlers run there even if that is a dedicated event loop.
            node.withState(access -> create(node, expected).onComplete(created)).onFailure(created::tryFail);
            created.future().onFailure(failure -> joined.instance.set(null));
            node.termination().onComplete(ended -> joined.instance.set(null));
        }
        Promise<ConsistentData> response = NodeInternals.of(node).callbacks().promise();
        (existing == null ? created.future() : existing).onComplete(response);
        return response.future();
    }

    private static Future<ConsistentData> create(GossipNode node, int expected) {
        boolean mayBootstrap = expected > 1 || !node.options().hasSeeds();
        GossipNodeOptions options = node.options();
        RaftMemberSettings settings = new RaftMemberSettings(
                expected,
                mayBootstrap,
                VOTERS,
                options.getLockLease().toMillis(),
                SNAPSHOT_ENTRIES,
                cappedMillis(options.getBootstrapTimeout()),
                options.getQuorumRecovery() == QuorumRecovery.AVAILABLE
                        ? cappedMillis(options.getQuorumRecoveryTimeout())
                        : RaftMemberSettings.NEVER,
                options.getMaxConsistentBytes());
        return GossipRaftMemberEnvironment.join(node, settings).map(joined -> {
            ConsistentData data = new ConsistentData(node, settings, joined);
            node.termination().onComplete(ended -> joined.context().runOnContext(now -> data.stop()));
            RaftStorageAdmin storage = new RaftStorageAdmin(joined.monitor(), data.backups, data.operations);
            Ports.setGroup(
                    node,
                    new RaftGroupPort(
                            data.member,
                            data.operations,
                            data.locks.orphans(),
                            joined.staleSeeds(),
                            data.directory,
                            storage));
            NodeInternals.of(node).registerGroup(data);
            return data;
        });
    }

    /**
     * Returns a linearizable map, which is initially empty.
     *
     * <p>Keys and values are strings, numbers, buffers, or objects that implement {@code ClusterSerializable} or
     * {@code Serializable}. Keys are compared by their serialized form. Values also match if they are
     * {@linkplain Object#equals equal}. A time to live of 0 or less means no expiry. An operation fails with
     * {@link IllegalArgumentException} if its name, key and serialized values exceed 500,000 characters together.
     *
     * @param name identifies the map in the cluster; not null
     * @throws IllegalArgumentException if the name contains an unpaired surrogate or exceeds 500,000 characters
     */
    public <K, V> AsyncMap<K, V> map(String name) {
        return new RaftMap<>(this, requireValidName(name), unreadableSessions, loadedSessions);
    }

    /**
     * Returns a linearizable counter, which starts at 0.
     *
     * <p>A counter at 0 counts as free room. When that room is needed, the group drops the least recently written ones,
     * which still read as 0, and need room again for their next write. The most recently written ones, up to 1 % of
     * {@code max-consistent-bytes}, are never dropped, so a counter that returns to 0 between jobs keeps working in a
     * full group. The data can exceed the limit by that much.
     *
     * @param name identifies the counter in the cluster; not null
     * @throws IllegalArgumentException if the name contains an unpaired surrogate or exceeds 500,000 characters
     */
    public Counter counter(String name) {
        return new RaftCounter(this, requireValidName(name));
    }

    /**
     * Acquires a cluster-wide lock. Locks are not reentrant.
     *
     * <p>Requests are granted in the order in which they reach the leader, and waiting costs no CPU time. A request
     * keeps waiting through the bootstrap, elections and partitions, until its timeout.
     *
     * <p>A lock belongs to the verticle on whose context it was requested. When that verticle is undeployed, a grant
     * that has not reached it is released, and the locks that it has received stay held. New requests on its context
     * are still accepted, because shared code may run on it.
     *
     * @param name identifies the lock in the cluster; not null
     * @param timeout how long to wait for other holders and for a quorum. With zero or less, the lock is granted only
     *     if it is free. However short the timeout is, the group gets 2 s to report whether the lock is free. Before
     *     the bootstrap, the timeout begins up to one lease later
     * @return the lock. Fails with {@link java.util.concurrent.TimeoutException} if others held it until the timeout,
     *     with {@link OverloadedException} if too many requests are waiting, and with {@link IllegalStateException} if
     *     there is no quorum, or if the calling verticle is undeployed while it waits
     * @throws IllegalArgumentException if the name contains an unpaired surrogate or exceeds 500,000 characters
     */
    public Future<GossipLock> lock(String name, Duration timeout) {
        String lock = requireValidName(name);
        long timeoutMillis = timeout.isNegative() ? 0 : cappedMillis(timeout);
        return locks.acquire(lock, timeoutMillis);
    }

    /** {@return the directory that reports which member runs each {@link ClusterSingleton}} */
    public SingletonDirectory singletons() {
        return singletonDirectory;
    }

    /** {@return the directory that lists the held locks, the maps, the counters and the voters of the cluster} */
    public ConsistentDirectory directory() {
        return directory;
    }

    /**
     * Writes a backup of all maps and counters, while the group keeps working. It has every write that was acknowledged
     * before this call. Move the file to another machine: it is never deleted automatically.
     *
     * @return the new file in this member's {@code consistent-data-dir}. Fails with {@link IllegalStateException} if this
     *     member has no such directory or is not a voter, if there is no quorum, or if the file cannot be written
     */
    public Future<Path> backup() {
        return operations.run(backups::write);
    }

    /**
     * Replaces all maps and counters by those of a backup, in a new group that all members join. Unlike {@link #restart}, it also
     * replaces a group that works. Counters go back, holders lose their locks, and fencing tokens keep growing.
     *
     * @param file a {@linkplain #backup backup} or a retired Raft log, of this cluster or another one; not null
     * @return completes when this member has stored the new group. Fails with {@link IllegalStateException}, and changes nothing,
     *     if the file cannot be read, if another member is the leader, or if this member is not a voter while one is live
     */
    public Future<Void> restore(Path file) {
        Objects.requireNonNull(file, "file");
        return operations.run(() -> backups.restore(file)).mapEmpty();
    }

    Locks locks() {
        return locks;
    }

    long leaseMillis() {
        return settings.leaseMillis();
    }

    Duration singletonMaxBlockedTime() {
        return singletonMaxBlockedTime;
    }

    /**
     * Makes this member a candidate. {@code launcher} is called on the node's context, with a fencing token and an
     * executor for that context.
     */
    Future<Void> addSingleton(
            String name, SingletonStopTimeouts limits, BiFunction<Long, Executor, SingletonInstance> launcher) {
        return operations.run(() -> {
            singletons.coordinator().add(name, limits, token -> launcher.apply(token, singletons::execute));
            return CompletableFuture.completedFuture(null);
        });
    }

    Future<Void> removeSingleton(String name) {
        return operations.run(() -> singletons.coordinator().remove(name));
    }

    @SuppressWarnings(
            "FutureReturnValueIgnored") // the node has ended, so there is no lock to keep until they have stopped
    private void stop() {
        singletons.close();
        member.stop();
    }

    private static long cappedMillis(Duration duration) {
        return (duration.compareTo(MAX_DURATION) < 0 ? duration : MAX_DURATION).toMillis();
    }

    @Override
    public Future<Void> leave() {
        // Without the cluster manager, Vert.x closes the node before it undeploys any verticle.
        return operations.run(() -> singletons.close().thenCompose(stopped -> environment.leave()));
    }

    @Override
    public Future<Boolean> restart(boolean allowEmpty) {
        return operations.run(() -> environment.restart(allowEmpty));
    }

    @Override
    public Future<GroupStatus> status() {
        return operations.run(() -> CompletableFuture.completedFuture(environment.status(operations.rejected())));
    }

    <R extends StateMachineResponse, T> Future<T> submit(StateMachineOperation<R> command, Function<R, T> reader) {
        return submit(command, reader, mayCallerWait());
    }

    /** Submits an operation to which {@code operation-timeout} does not apply. */
    <R extends StateMachineResponse, T> Future<T> submitBriefly(
            StateMachineOperation<R> command, Function<R, T> reader) {
        return submit(command, reader, false);
    }

    private boolean mayCallerWait() {
        return hasOperationTimeout && !locks.isCallerFormerSingleton();
    }

    private <R extends StateMachineResponse, T> Future<T> submit(
            StateMachineOperation<R> command, Function<R, T> reader, boolean mayWait) {
        return command.length() > MAX_CHARACTERS
                ? Future.failedFuture(
                        new IllegalArgumentException("The operation is too large: its name, key and values have "
                                + command.length() + " characters when serialized, and the limit is " + MAX_CHARACTERS
                                + " characters together. Store a smaller value, or split it over several keys"))
                : operations
                        .submit(command.length(), () -> member.call(command, mayWait))
                        .map(reader);
    }

    Future<Map<String, String>> entries(String map, boolean isKeysOnly) {
        boolean mayWait = mayCallerWait();
        return operations.submit(map.length(), () -> member.entries(map, isKeysOnly, mayWait));
    }

    private static String requireValidName(String name) {
        if (!Utf8.isWellFormed(Objects.requireNonNull(name, "name"))) {
            throw new IllegalArgumentException(
                    "The name of a map, counter or lock must be well-formed text, but contains an unpaired surrogate. Remove it");
        }
        if (name.length() > MAX_CHARACTERS) {
            throw new IllegalArgumentException("The name of a map, counter or lock may have at most " + MAX_CHARACTERS
                    + " characters, but has " + name.length() + ". Shorten it");
        }
        return name;
    }
}
