/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.internal.table.SeedReplies;
import io.gossip.core.state.KeyMutation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.group.GroupPart;
import io.gossip.transport.internal.discovery.SeedLookups;
import io.gossip.transport.internal.peer.BestEffortPeerChannel;
import io.gossip.transport.internal.peer.PeerStreamEndpoint;
import io.gossip.transport.internal.persistence.DirectoryStore;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.gossip.transport.internal.startup.ClusterManagerAddressHints;
import io.gossip.transport.internal.startup.NodeStartupInfo;
import io.gossip.transport.internal.vertx.CallerContextDispatcher;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a {@link GossipNode} that only the other modules of this library may use.
 *
 * <p>Java cannot limit a public method to some modules, but it can limit a package. So {@code GossipNode} keeps these
 * operations private and registers a {@link Provider} here when it is initialized, as the JDK does with its
 * {@code SharedSecrets}.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public abstract class NodeInternals {
    /** The entry points that {@link GossipNode} registers. */
    public interface Provider {
        NodeInternals of(GossipNode node);

        Optional<String> missingSecret(GossipNodeOptions options, String where);

        boolean setsInitialInterval(GossipNodeOptions options);

        Future<GossipNode> startEmbedded(
                Vertx vertx, GossipNodeOptions options, ClusterManagerAddressHints addressHints);
    }

    /** The upper limit of the option {@code lock-lease}. */
    public static final long MAX_LOCK_LEASE_MILLIS = 600_000;

    /** The lower limit of the option {@code max-state-bytes}. */
    public static final long MIN_STATE_BYTES = 1L << 20;

    private static final int STATE_HEAP_DIVISOR = 4;

    private static volatile @Nullable Provider provider;

    private final Map<NodeLocal<?>, Object> locals = new ConcurrentHashMap<>();

    protected NodeInternals() {}

    /** Registers the provider. Only {@link GossipNode} calls this method. */
    public static void install(Provider value) {
        provider = value;
    }

    /** Returns the internals of a node. */
    public static NodeInternals of(GossipNode node) {
        return Objects.requireNonNull(provider).of(node);
    }

    /** Starts a node over UDP, without initial keys, in an environment that affects the choice of its address. */
    public static Future<GossipNode> startEmbedded(
            Vertx vertx, GossipNodeOptions options, ClusterManagerAddressHints addressHints) {
        return initializedProvider().startEmbedded(vertx, options, addressHints);
    }

    /** Returns the error with which these options would fail beyond the loopback, if they would. {@code where} begins it. */
    public static Optional<String> missingSecret(GossipNodeOptions options, String where) {
        return initializedProvider().missingSecret(options, where);
    }

    /** Returns whether the initial interval was set explicitly, even if to its default. */
    public static boolean setsInitialInterval(GossipNodeOptions options) {
        return initializedProvider().setsInitialInterval(options);
    }

    /** Returns the limit of the gossip state that a node with these options has with a heap of this size. */
    public static long maxStateBytes(GossipNodeOptions options, long heapBytes) {
        Long set = options.getMaxStateBytes();
        return set != null
                ? set
                : Math.max(
                        MIN_STATE_BYTES,
                        Math.min(GossipNodeOptions.DEFAULT_MAX_STATE_BYTES, heapBytes / STATE_HEAP_DIVISOR));
    }

    private static Provider initializedProvider() {
        try {
            MethodHandles.lookup().ensureInitialized(GossipNode.class);
        } catch (IllegalAccessException e) {
            throw new AssertionError("GossipNode is public", e);
        }
        return Objects.requireNonNull(provider);
    }

    /** Returns the facts with which the node started. */
    public abstract NodeStartupInfo startup();

    /** {@return whether members can connect to each other by TCP, at the hosts of their gossip addresses} */
    public abstract boolean hasTcp();

    /** Checks whether a further server of the member may listen at a host, which beyond the loopback needs a secret. */
    public abstract Future<Void> admit(String server, String host);

    /** Returns whether other machines can reach a server that listens at a host. */
    public abstract Future<Boolean> isExposed(String host);

    /** Returns the store of the node's data directory, if it has one. */
    public abstract Optional<DirectoryStore> directory();

    /** Returns the TLS protection of TCP connections between members, which is {@link ConnectionSecurity#NONE} without a secret. */
    public abstract ConnectionSecurity connectionSecurity();

    /** Returns the faults that the node observes in itself. */
    public abstract NodeHealth health();

    /** Returns false once the node has begun to close, which makes its state read-only. Call it on the node's context. */
    public abstract boolean isRunning();

    /** Returns the source of promises and executors that keep the caller's code off a dedicated event loop. */
    public abstract CallerContextDispatcher callbacks();

    /**
     * Runs work of the application on the node's context, in order with the calls to the node, and without delaying its timers.
     *
     * @throws java.util.concurrent.RejectedExecutionException if the event loop has ended
     */
    public abstract void execute(Runnable task);

    /** Calls an observer on the node's context when the pause of a member has changed. Returns the action that removes it. */
    public abstract Runnable observePauses(Runnable observer);

    /** Calls an observer on the node's context after each datagram and round, which may have ended a refill. Returns the action that removes it. */
    public abstract Runnable observeRefills(Runnable observer);

    /** Returns the node's member table, which may be read only on the node's context. */
    public abstract MemberTable members();

    /** Returns the recent replies of the seed addresses, which may be read only on the node's context. */
    public abstract SeedReplies seedReplies();

    /** Returns the visible keys of a listed member that start with a prefix. Call it on the node's context. */
    public abstract List<KeyMutation> keys(NodeIdentity member, String prefix);

    /**
     * Calls a reader on the node's context, first with events that describe the current state, and then with those of
     * each step, before the application's handlers.
     */
    public abstract Future<Void> observeMembers(Consumer<List<MemberEvent>> reader);

    /**
     * Opens the message channel of the peer port, which is used on the node's context. Fails if the node has no peer
     * port or is closed.
     */
    public abstract Future<BestEffortPeerChannel> openChannel(BestEffortPeerChannel.Receiver receiver);

    /**
     * Starts to accept streams on the peer port. They are used on the node's context. The result is empty if the node
     * has no peer port.
     */
    public abstract Future<Optional<PeerStreamEndpoint>> openStreams(PeerStreamEndpoint.Acceptor acceptor);

    /**
     * Starts another lookup of the seeds if one of their names has never resolved, without waiting for the refresh
     * interval.
     *
     * @return the seeds, as {@code host:port}, whose names have not resolved so far, and a failing seed source; fails if the node is closed
     */
    public abstract Future<List<String>> retryUnresolvedSeeds();

    /** Returns the addresses of each seed name and of the seed source; none where the last lookup failed. Call it on the node's context. */
    public abstract List<List<GossipAddress>> seedAnswers();

    /** Returns which lookups of the seeds have failed, and which have found no address. Call it on the node's context. */
    public abstract SeedLookups seedLookups();

    /**
     * Returns the seed addresses from which a cluster manager has recently received datagrams under another secret. These may be
     * forged. Call it on the node's context.
     */
    public abstract List<GossipAddress> seedsWithOtherSecret();

    /** Returns whether the first lookup of the seeds has ended, successfully or not. */
    public abstract boolean hasLookedUpSeeds();

    /**
     * Looks up the seeds now, unless a lookup is in progress.
     *
     * @return completes when that lookup has ended, successfully or not; fails if the node is closed
     */
    public abstract Future<Void> refreshSeeds();

    /**
     * Starts a handshake with a seed node. Unlike {@link GossipNode#gossip}, it does not join another cluster that has
     * inherited the address.
     *
     * @return completes when the request has been sent; fails if it cannot be sent or the node is closed
     */
    public abstract Future<Void> contactSeed(GossipAddress seed);

    /**
     * Asks at the peer port of a live member whether another process has taken its address.
     *
     * @return false also if the port does not respond at once; fails if the node is closed
     */
    public abstract Future<Boolean> hasSuccessor(NodeIdentity member);

    /** Registers the node's participation in the Raft group. The node leaves the group before it leaves the cluster. */
    public abstract void registerGroup(GroupPart part);

    /**
     * Sets a step that every {@link GossipNode#close} of the running node awaits after it has left the Raft group. The
     * node closes even if the step fails. {@code onBegin} runs at the beginning of each close (true) or mere leave (false), before
     * the group is left.
     */
    public abstract void beforeClose(Consumer<Boolean> onBegin, Supplier<Future<Void>> step);

    /** Returns this node's object for a key, and creates it at the first call. */
    @SuppressWarnings("unchecked") // the key has created the value
    public final <T> T local(NodeLocal<T> key) {
        Object value = locals.get(key); // unlike computeIfAbsent, it never locks
        return (T) (value != null ? value : locals.computeIfAbsent(key, absent -> key.initial.get()));
    }
}
