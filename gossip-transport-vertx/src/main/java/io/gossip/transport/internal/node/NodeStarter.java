/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.gossip.config.internal.option.OptionException;
import io.gossip.config.internal.source.CredentialVariable;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.core.engine.Step;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.InitialKeys;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Copies;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.address.FirstFreeAddressBinder;
import io.gossip.transport.internal.address.NodeAddressSelector;
import io.gossip.transport.internal.address.SeedPortTransport;
import io.gossip.transport.internal.discovery.FaultTolerantSeedFetcher;
import io.gossip.transport.internal.discovery.HostResolver;
import io.gossip.transport.internal.discovery.PeriodicSeedRefresher;
import io.gossip.transport.internal.discovery.RetryingHostResolver;
import io.gossip.transport.internal.discovery.SameHostDiscovery;
import io.gossip.transport.internal.driver.EngineConfigFactory;
import io.gossip.transport.internal.driver.EngineDriver;
import io.gossip.transport.internal.driver.NodeRuntime;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.option.NodeOptionTable;
import io.gossip.transport.internal.option.NodeSettings;
import io.gossip.transport.internal.peer.PeerPortConnectionManager;
import io.gossip.transport.internal.persistence.DirectoryStore;
import io.gossip.transport.internal.persistence.GroupCommitStoreWriter;
import io.gossip.transport.internal.persistence.NodeStateRecorder;
import io.gossip.transport.internal.persistence.RejoinPeerTracker;
import io.gossip.transport.internal.persistence.StartupKeyMergePlan;
import io.gossip.transport.internal.security.ConnectionSecurity;
import io.gossip.transport.internal.security.CredentialEntries;
import io.gossip.transport.internal.security.CredentialReloader;
import io.gossip.transport.internal.security.IdentityKeyFile;
import io.gossip.transport.internal.security.SharedSecretManager;
import io.gossip.transport.internal.socket.DualStackTransport;
import io.gossip.transport.internal.socket.FlowTransport;
import io.gossip.transport.internal.socket.PortProbeFilteringTransport;
import io.gossip.transport.internal.socket.SocketReopenSupervisor;
import io.gossip.transport.internal.startup.ClusterManagerAddressHints;
import io.gossip.transport.internal.startup.MaybeInMemory;
import io.gossip.transport.internal.startup.NodeIdGenerator;
import io.gossip.transport.internal.startup.NodeStartupInfo;
import io.gossip.transport.internal.vertx.NodeContextInvoker;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Starts one node, step by step. If a step fails, the resources of the earlier steps are closed. Confined to the node's
 * context.
 */
public final class NodeStarter {
    private static final long MAX_GENERATION = -1; // unsigned

    /**
     * A generation that is ahead of the clock grows by a random step, so that two starts from one copy of a directory get different
     * identities. Steps of at most a second let the clock catch up.
     */
    private static final long GENERATION_STEPS = 1_000;

    private final NodeEventLoopContext context;
    private final Environment environment;
    private final GossipNodeOptions options;
    private final Function<NodeIdentity, Map<String, String>> initialKeyValues;
    private final Transport unencrypted;
    private Transport transport;
    private final @Nullable GroupCommitStoreWriter writer;
    private final @Nullable DirectoryStore directory;
    private final InstantSource clock;
    private final HostResolver resolver;
    private final ClusterManagerAddressHints addressHints;
    private final @Nullable FaultTolerantSeedFetcher seedPoller;
    private final NodeAddressSelector addresses;
    private final SeedPortTransport seedPorts;
    private final FlowTransport flows;
    private final SecretRule secretRule;
    private final boolean isInMemory;
    private final Logger logger = VertxAwareLoggerFactory.named("io.gossip.transport.GossipNode");
    private MemberMemory persisted = MemberMemory.NOTHING;
    private @Nullable SharedSecretManager keyring;
    private @Nullable KeyPair identityKey;

    /** Creates a starter that owns the options and fills in generated values. Without a store, nothing is persisted. */
    public NodeStarter(
            NodeEventLoopContext context,
            GossipNodeOptions options,
            Function<NodeIdentity, Map<String, String>> initialKeyValues,
            Transport transport,
            @Nullable MemberStore store,
            InstantSource clock,
            NodeAddressSelector.Network network,
            ClusterManagerAddressHints addressHints,
            GroupCommitStoreWriter.Limits storeLimits) {
        this.context = context;
        this.environment = Environment.of(context.vertx());
        this.options = options;
        this.initialKeyValues = initialKeyValues;
        this.writer = store == null ? null : new GroupCommitStoreWriter(context, store, logger, storeLimits);
        this.directory = store instanceof DirectoryStore locked ? locked : null;
        this.clock = clock;
        this.resolver = network.resolver();
        this.addressHints = addressHints;
        this.seedPoller = FaultTolerantSeedFetcher.of(options.getSeedSource(), context, logger);
        this.addresses = new NodeAddressSelector(context, options, addressHints, network, seedPoller, store != null);
        this.seedPorts = new SeedPortTransport(transport, addresses, context, logger);
        this.secretRule = new SecretRule(context.vertx(), NodeOptionTable.OPTIONS);
        this.isInMemory = MaybeInMemory.test(transport);
        this.unencrypted = transport;
        this.flows = new FlowTransport(new DualStackTransport(seedPorts, addresses::isDualStack, logger));
        this.transport = new PortProbeFilteringTransport(flows);
    }

    /** Starts a node with the clock, the name resolver and the routes of its environment. */
    public static Future<RunningNode> on(
            Vertx vertx,
            GossipNodeOptions options,
            Function<NodeIdentity, Map<String, String>> initialKeyValues,
            Transport transport,
            @Nullable MemberStore store) {
        String directory = options.isLiteMember() ? null : options.getConsistentDataDir();
        MemberStore used;
        try {
            used = directory == null ? store : new DirectoryStore(Path.of(directory), Environment.of(vertx), store);
        } catch (IllegalStateException | InvalidPathException unusable) {
            return Future.failedFuture(unusable);
        }
        NodeEventLoopContext context = NodeEventLoopContext.create(vertx, Environment.of(vertx)::nanoTime);
        Environment environment = Environment.of(vertx);
        NodeStarter start = new NodeStarter(
                context,
                options,
                initialKeyValues,
                transport,
                used,
                () -> Instant.ofEpochMilli(environment.currentTimeMillis()),
                new NodeAddressSelector.Network(HostResolver.of(context), environment.routes()),
                ClusterManagerTransport.hintsOf(transport),
                GroupCommitStoreWriter.Limits.forHeap(environment.maxHeapBytes()));
        return context.call(start::run);
    }

    public Future<RunningNode> run() {
        NodeAddressSelector.check(options);
        Map<String, String> variables = environment.settings().variables();
        NodeSettings.of(options).setSecretVariable(CredentialEntries.of(CredentialVariable.SECRET, variables) != null);
        NodeSettings.of(options).checkPlaintextPolicy();
        NodeSettings.of(options).checkDurability();
        Promise<RunningNode> started = Promise.promise();
        return SetupCheck.warnings(context, options, transport, addressHints.isClusterManager(), started.future())
                .compose(warnings -> {
                    warnings.forEach(SetupCheck::log);
                    return readIdentityKey();
                })
                .andThen(started::handle);
    }

    private Future<RunningNode> readIdentityKey() {
        String keyFile = options.getIdentityKey();
        return keyFile == null
                ? openKeyring()
                : Workers.IO
                        .call(context.vertxContext(), () -> IdentityKeyFile.read(Path.of(keyFile)))
                        .compose(content -> {
                            content.warning().ifPresent(warning -> logger.log(Level.WARNING, warning));
                            identityKey = content.key();
                            return openKeyring();
                        });
    }

    private Future<RunningNode> openKeyring() {
        return !NodeSettings.of(options).hasSecret()
                ? openStore()
                : SharedSecretManager.open(
                                context,
                                options.getClusterId(),
                                options.getPlain(),
                                options.getSecretFile(),
                                transport,
                                logger,
                                CredentialReloader.POLL_MILLIS)
                        .compose(opened -> {
                            keyring = opened;
                            opened.transport().setNeighbours(addresses::isNeighbour);
                            transport = opened.transport();
                            return openStore();
                        });
    }

    private Future<RunningNode> openStore() {
        GroupCommitStoreWriter opened = writer;
        if (opened == null) {
            return open();
        }
        return opened.open().compose(memory -> {
            persisted = memory;
            // Inside compose, so that an exception thrown by a custom transport also closes the store.
            return Future.succeededFuture()
                    .compose(begun -> open())
                    .recover(failure -> opened.abandon().transform(released -> Future.failedFuture(failure)));
        });
    }

    private Future<RunningNode> open() {
        return addresses
                .listenCandidates(transport)
                .compose(candidates -> admit(candidates).map(candidates))
                .compose(candidates -> FirstFreeAddressBinder.bindFirstFree(context.vertx(), transport, candidates)
                        .recover(failure -> Future.failedFuture(addresses.explain(failure))))
                .compose(socket -> addresses
                        .advertise(socket.localAddress(), retryingResolver(socket.localAddress()))
                        .compose(address -> assemble(socket, address))
                        .recover(failure ->
                                socket.close().transform(closed -> Future.<RunningNode>failedFuture(failure))));
    }

    /** Also checks the event bus of a cluster manager, which listens at the host of gossip unless it has its own. */
    private Future<Void> admit(List<GossipAddress> candidates) {
        Future<Void> admitted = Future.succeededFuture();
        if (!isInMemory) { // the candidates differ only in their ports
            admitted = admitted.compose(begun ->
                    secretRule.admit(options, "Gossip", candidates.get(0).host()));
        }
        String busHost = addressHints.clusterHost();
        return busHost == null
                ? admitted
                : admitted.compose(gossip -> secretRule.admit(options, "The event bus", busHost));
    }

    private HostResolver retryingResolver(GossipAddress bound) {
        return new RetryingHostResolver(resolver.preferring(bound), "advertiseAddress", context, logger);
    }

    private Future<RunningNode> assemble(GossipSocket socket, GossipAddress advertised) {
        NodeSettings.of(options)
                .setChosenAddresses(
                        addresses.isAutomatic()
                                ? List.of(socket.localAddress().toString(), advertised.toString())
                                : null);
        Long randomSeed = options.getRandomSeed();
        SplittableRandom random = new SplittableRandom(randomSeed != null ? randomSeed : environment.newRandomSeed());
        NodeIdentity self = identity(advertised, random);
        Map<String, String> configured = initialKeyValues.apply(self);
        StartupKeyMergePlan mergePlan = StartupKeyMergePlan.of(
                persisted,
                self,
                options.getClusterId(),
                configured,
                Duration.ofMillis(options.getTombstoneGraceMillis()),
                clock.instant());
        Gossiper engine = new Gossiper(
                EngineConfigFactory.of(options, self, transport, environment.maxHeapBytes()),
                identityKey,
                marked(mergePlan),
                random.split(),
                environment.nanoTime());
        List<MemberMemory.Key> rejected = restore(mergePlan.restored(), engine);
        Copies copies = engine.readClosed(Copies::of, environment.nanoTime());
        MemberTable members = new MemberTable(self, NodeIdGenerator::isGenerated, copies, environment.nanoTime());
        if (writer == null) {
            return begin(socket, engine, members, random, null);
        }
        mergePlan.records().forEach(writer::add);
        RejoinPeerTracker peers = new RejoinPeerTracker(
                members, options.getFanout(), EngineConfigFactory.gracePeriodRounds(options), persisted.peers());
        if (directory != null) {
            // Not options.hasSeeds(): a copy whose only seed node is itself belongs to another cluster too.
            boolean hasSeeds = seedPoller != null || !options.getSeedNodes().isEmpty();
            directory.recallPeers(self, hasSeeds, peers::add).forEach(writer::add);
        }
        NodeStateRecorder memory = new NodeStateRecorder(
                engine.config(), clock, writer, directory, peers, persisted.configured(), configured, rejected);
        writer.keys(() -> memory.keys(engine, environment.nanoTime()));
        // The generation must be durable before it is announced, or a later run could use it again.
        return writer.begin().compose(stored -> begin(socket, engine, members, random, memory));
    }

    /** {@return the configured keys, after the mark that tells readers to wait for them and for the restored keys} */
    private static Map<String, String> marked(StartupKeyMergePlan plan) {
        Map<String, String> keys = new LinkedHashMap<>();
        if (InitialKeys.needMark(Stream.concat(
                        plan.initial().entrySet().stream(),
                        plan.restored().stream().map(key -> Map.entry(key.key(), key.value())))
                .toList())) {
            keys.put(ReservedKeys.INITIAL_KEYS, "");
        }
        keys.putAll(plan.initial());
        return keys;
    }

    /**
     * Restores keys one by one, so that a key that exceeds a lowered limit does not prevent the start. Returns the keys
     * that were rejected.
     */
    private List<MemberMemory.Key> restore(List<MemberMemory.Key> keys, Gossiper engine) {
        List<MemberMemory.Key> rejected = new ArrayList<>();
        for (MemberMemory.Key key : keys) {
            Step<?> step =
                    engine.restore(key.key(), key.value(), key.collectedSince().isPresent(), environment.nanoTime());
            if (step.failure() != null) {
                requireRoomForEncryption(key, engine.config());
                rejected.add(key);
                logger.log(
                        Level.WARNING,
                        "A stored key was not restored, because the current settings reject it: "
                                + ErrorTextSanitizer.oneLine(step.failure())
                                + ". The member runs without it, but keeps it in the store until the key is set again."
                                + " To get it back, undo the change of settings and restart");
            }
        }
        return rejected;
    }

    /**
     * Fails the start if only the secret keeps a stored key out. Nobody has lowered a limit then, and a rolling update that adds
     * the secret must stall instead of taking such keys from the cluster.
     */
    private void requireRoomForEncryption(MemberMemory.Key key, GossipConfig config) {
        GossipConfig without = EngineConfigFactory.of(options, config.self(), unencrypted, environment.maxHeapBytes());
        int overhead = without.maxDatagramBytes() - config.maxDatagramBytes();
        try {
            without.requireWritable(key.key(), key.value());
        } catch (RefusedWriteException forAnotherReason) {
            return;
        }
        OptionException.unless(
                overhead == 0,
                "maxDatagramBytes",
                "must be raised by " + overhead + " to " + (options.getMaxDatagramBytes() + overhead)
                        + ", because a secret file reserves that much of each datagram, and a stored key no longer fits");
    }

    private Future<RunningNode> begin(
            GossipSocket opened,
            Gossiper engine,
            MemberTable members,
            SplittableRandom random,
            @Nullable NodeStateRecorder memory) {
        return openPeerPort(engine.config().self(), opened.localAddress())
                .compose(port -> Future.succeededFuture()
                        .map(ready -> begin(opened, engine, members, random, memory, port))
                        .onFailure(failure -> {
                            if (port != null) {
                                port.close();
                            }
                        }));
    }

    /**
     * Opens the peer port, or yields null if the node needs none. If no free port can be bound, the node starts without
     * one. If a configured port cannot be bound, the start fails.
     */
    private Future<@Nullable PeerPortConnectionManager> openPeerPort(NodeIdentity self, GossipAddress bound) {
        boolean isNeeded =
                options.isLifeLine() || options.getExpectedMembers() != null || options.getMaxMapBytes() != null;
        if (!isNeeded || !transport.hasTcp()) {
            return Future.succeededFuture(null);
        }
        int number = options.getPeerPort();
        GossipAddress address = GossipAddress.of(bound.ip(), number);
        ConnectionSecurity security = SharedSecretManager.security(keyring);
        return Future.succeededFuture()
                .compose(begun -> PeerPortConnectionManager.open(context.vertx(), self, address, security))
                // Applications often serve HTTP on the same port number as gossip, so that number is left free.
                .compose(port -> number != 0 || port.number() != bound.port()
                        ? Future.succeededFuture(port)
                        : PeerPortConnectionManager.open(context.vertx(), self, address, security)
                                .onComplete(another -> port.close()))
                .<@Nullable PeerPortConnectionManager>map(port -> port)
                .recover(failure -> {
                    String reason = "cannot listen on TCP " + address + " (the peer port): "
                            + ErrorTextSanitizer.oneLine(failure);
                    if (number != 0) {
                        return Future.failedFuture(
                                new BindException(
                                        reason
                                                + "; stop the process that uses the port, or set another peer-port (GOSSIP_PEER_PORT)"));
                    }
                    logger.log(
                            Level.WARNING,
                            reason
                                    + ". The member runs without it, so crashes are detected more slowly, and Raft and map"
                                    + " replication over TCP are unavailable. Allow the process to listen on TCP, and restart it");
                    return Future.succeededFuture(null);
                });
    }

    private RunningNode begin(
            GossipSocket opened,
            Gossiper engine,
            MemberTable members,
            SplittableRandom random,
            @Nullable NodeStateRecorder memory,
            @Nullable PeerPortConnectionManager port) {
        SocketReopenSupervisor socket =
                new SocketReopenSupervisor(transport, keyring, opened, context.vertx(), context, logger);
        PeriodicSeedRefresher seeds = new PeriodicSeedRefresher(
                options.getSeedNodes(),
                seedPoller,
                addresses.isDualStack()
                        ? resolver.preferablyReachableFrom(socket.address())
                        : resolver.reachableFrom(socket.address()),
                context,
                logger,
                options.getSeedRefreshMillis());
        seeds.watch(found -> addresses.recheck(
                engine.config().self().gossipAddress(), found, warning -> logger.log(Level.WARNING, warning)));
        NodeRuntime runtime = new NodeRuntime(
                context,
                options,
                engine,
                members,
                socket,
                flows,
                seeds,
                addresses,
                random.split(),
                memory,
                port,
                logger);
        EngineDriver driver = runtime.driver();
        Future<Void> ended = runtime.shutdown().ended();
        if (port != null) {
            ended.onComplete(outcome -> port.close());
        }
        NodeStartupInfo startup = startupInfo(engine.config().self(), socket.address(), port);
        NodeContextInvoker invoker = new NodeContextInvoker(context, driver::isRunning, ended);
        RunningNode node =
                new RunningNode(context, invoker, startup, secretRule, directory, socket, memory, port, runtime);
        if (!context.closeWithOwner(runtime.shutdown()::close)) {
            throw new IllegalStateException(
                    "Cannot start the gossip node, because Vert.x is closed or the calling verticle was undeployed."
                            + " Unless the application is shutting down, start the node from a running verticle or Vert.x instance");
        }
        if (keyring != null) {
            keyring.setSnapshotSource(() -> node.withState(ClusterAccess::snapshot));
        }
        runtime.begin(addressHints.isClusterManager());
        if (port != null && !options.isLifeLine()) { // otherwise the crash detector announces it
            driver.announce(ReservedKeys.PEER_PORT, Integer.toString(port.number()));
        }
        seedPorts.begin(members, ports -> {
            if (!socket.isClosed()) {
                driver.announce(ReservedKeys.SEED_PORTS, ports);
            }
        });
        if (!addressHints.isClusterManager()) {
            logger.log(Level.INFO, startup.logLine());
            new SameHostDiscovery(context.vertxContext(), startup, members, node::gossip, ended).start();
        }
        if (transport.hasTcp()) {
            warnAbout(startup);
        }
        return node;
    }

    private NodeStartupInfo startupInfo(
            NodeIdentity self, GossipAddress listen, @Nullable PeerPortConnectionManager port) {
        List<String> seeds = new ArrayList<>(options.getSeedNodes());
        if (seedPoller != null) {
            seeds.add("from a seed source");
        }
        String encryption = !NodeSettings.of(options).hasSecret()
                ? "off"
                : options.getPlain() == PlainDatagrams.REFUSE
                        ? "on"
                        : "optional (plain=" + options.getPlain().word() + ")";
        return new NodeStartupInfo(
                self,
                options.getClusterId(),
                listen,
                addresses.reason(listen),
                port == null ? 0 : port.number(),
                seeds,
                addresses.localRange(),
                encryption);
    }

    private void warnAbout(NodeStartupInfo startup) {
        addresses.warnings().forEach(warning -> logger.log(Level.WARNING, warning));
        GossipAddress advertised = startup.self().gossipAddress();
        boolean isLoopback = startup.listen().isLoopback();
        if (isLoopback && !advertised.isLoopback()) {
            logger.log(
                    Level.WARNING,
                    "This member advertises " + advertised + " but listens on the loopback, at " + startup.listen()
                            + ". Unless a proxy forwards to it, set gossip-addr (GOSSIP_GOSSIP_ADDR) to an"
                            + " address that other machines can reach, such as 0.0.0.0:"
                            + startup.listen().port());
        }
    }

    private NodeIdentity identity(GossipAddress advertised, SplittableRandom random) {
        String nodeId = options.getNodeId();
        if (nodeId == null) {
            nodeId = persisted
                    .owner()
                    .map(MemberMemory.Owner::nodeId)
                    .orElseGet(() -> NodeIdGenerator.generate(advertised, random));
            options.setNodeId(nodeId);
        }
        requireOwnStore(new MemberMemory.Owner(options.getClusterId(), nodeId));
        long generation = persisted
                .highestGeneration()
                .map(highest -> generationAbove(highest.value(), random))
                .orElseGet(() -> options.getGeneration() == null ? clock.millis() : options.getGeneration());
        options.setGeneration(generation);
        return new NodeIdentity(nodeId, generation, advertised);
    }

    private void requireOwnStore(MemberMemory.Owner self) {
        persisted.owner().filter(owner -> !owner.equals(self)).ifPresent(owner -> {
            throw new IllegalArgumentException("the store belongs to node '" + owner.nodeId() + "' of cluster '"
                    + owner.clusterId() + "', but this is node '" + self.nodeId() + "' of cluster '"
                    + self.clusterId() + "'. "
                    + (directory == null
                            ? "To keep the stored keys, set node-id and cluster-id to the stored values."
                                    + " Otherwise, use another data directory, or empty this one"
                            : "If this consistent-data-dir is a copy, do not use it or its ids, because it could displace the"
                                    + " original: use another directory, and restore a backup. Only if it is the"
                                    + " original, set node-id and cluster-id to the stored values"));
        });
    }

    private long generationAbove(long highest, SplittableRandom random) {
        OptionException.unless(
                highest != MAX_GENERATION,
                "generation",
                Long.toUnsignedString(highest)
                        + " was used before and is the maximum: use a new node id and another data directory");
        Long configured = options.getGeneration();
        if (configured == null) {
            long startTime = clock.millis();
            return Long.compareUnsigned(startTime, highest) > 0
                    ? startTime
                    : highest + 1 + Long.remainderUnsigned(random.nextLong(GENERATION_STEPS), MAX_GENERATION - highest);
        }
        OptionException.unless(
                Long.compareUnsigned(configured, highest) > 0,
                "generation",
                "must be greater than " + Long.toUnsignedString(highest) + " (the highest generation used before), was "
                        + Long.toUnsignedString(configured) + "; leave it unset to choose one automatically");
        return configured;
    }
}
