/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.config.internal.text.ErrorText;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.engine.Step;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.wire.Compression;
import io.gossip.transport.internal.address.HostEnvironment;
import io.gossip.transport.internal.address.NodeIdGenerator;
import io.gossip.transport.internal.address.StartupAddresses;
import io.gossip.transport.internal.address.SystemNetworkRoutes;
import io.gossip.transport.internal.dns.HostResolver;
import io.gossip.transport.internal.dns.RetryingResolver;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.peer.PeerPort;
import io.gossip.transport.internal.persistence.NodePersistence;
import io.gossip.transport.internal.persistence.PersistedPeers;
import io.gossip.transport.internal.persistence.RestorePlan;
import io.gossip.transport.internal.persistence.StoreWriter;
import io.gossip.transport.internal.security.IdentityKeyFile;
import io.gossip.transport.internal.security.KeyringManager;
import io.gossip.transport.internal.vertx.NodeContext;
import io.gossip.transport.option.OptionException;
import io.gossip.transport.store.MemberMemory;
import io.gossip.transport.store.MemberStore;
import io.gossip.transport.tls.ConnectionSecurity;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Brings one node up, step by step; what is open already is closed again when a later step fails. Confined. */
final class NodeStarter {
    private static final long GREATEST_GENERATION = -1; // unsigned

    private final NodeContext context;
    private final GossipNodeOptions options;
    private final Function<NodeIdentity, Map<String, String>> initialKeyValues;
    private Transport transport;
    private final @Nullable StoreWriter writer;
    private final InstantSource clock;
    private final HostResolver resolver;
    private final HostEnvironment embedding;
    private final @Nullable SeedSourcePoller supplied;
    private final AddressSelector addresses;
    private final Logger logger = Loggers.of(GossipNode.class);
    private MemberMemory known = MemberMemory.NOTHING;
    private @Nullable KeyringManager secrets;
    private @Nullable KeyPair identityKey;

    /** Takes the options over and fills them in; without a store the node will forget. */
    NodeStarter(
            NodeContext context,
            GossipNodeOptions options,
            Function<NodeIdentity, Map<String, String>> initialKeyValues,
            Transport transport,
            @Nullable MemberStore store,
            InstantSource clock,
            AddressSelector.Network network,
            HostEnvironment embedding,
            StoreWriter.Patience patience) {
        this.context = context;
        this.options = options;
        this.initialKeyValues = initialKeyValues;
        this.transport = transport;
        this.writer = store == null ? null : new StoreWriter(context, store, logger, patience);
        this.clock = clock;
        this.resolver = network.resolver();
        this.embedding = embedding;
        this.supplied = SeedSourcePoller.of(options.getSeedSource(), context, logger);
        this.addresses = new AddressSelector(context, options, embedding, network, supplied);
    }

    /** Starts a node with the clock, the name resolver and the routes of the system. */
    static Future<GossipNode> on(
            Vertx vertx,
            GossipNodeOptions options,
            Function<NodeIdentity, Map<String, String>> initialKeyValues,
            Transport transport,
            @Nullable MemberStore store,
            HostEnvironment embedding) {
        NodeContext context = NodeContext.create(vertx);
        NodeStarter start = new NodeStarter(
                context,
                options,
                initialKeyValues,
                transport,
                store,
                InstantSource.system(),
                new AddressSelector.Network(HostResolver.ofTheSystem(context), new SystemNetworkRoutes()),
                embedding,
                StoreWriter.Patience.usual(Runtime.getRuntime().maxMemory()));
        return context.call(start::run);
    }

    Future<GossipNode> run() {
        Compression.requireAvailable();
        AddressSelector.check(options);
        options.checkPlaintextPolicy();
        String keyFile = options.getIdentityKey();
        return keyFile == null
                ? seal()
                : context.callBlocking(() -> IdentityKeyFile.read(Path.of(keyFile)))
                        .compose(content -> {
                            content.warning().ifPresent(warning -> logger.log(Level.WARNING, warning));
                            identityKey = content.key();
                            return seal();
                        });
    }

    private Future<GossipNode> seal() {
        String secretFile = options.getSecretFile();
        return secretFile == null
                ? openStore()
                : KeyringManager.open(context, options, secretFile, transport, logger, KeyringManager.POLL_MILLIS)
                        .compose(keeper -> {
                            secrets = keeper;
                            transport = keeper.transport();
                            return openStore();
                        });
    }

    private Future<GossipNode> openStore() {
        StoreWriter opened = writer;
        if (opened == null) {
            return open();
        }
        return opened.open().compose(memory -> {
            known = memory;
            // What a transport of others throws at once must be recovered from as well.
            return Future.succeededFuture()
                    .compose(begun -> open())
                    .recover(failure -> opened.giveUp().transform(released -> Future.failedFuture(failure)));
        });
    }

    private Future<GossipNode> open() {
        return addresses
                .open(transport)
                .compose(socket -> addresses
                        .advertise(socket.localAddress(), patientResolver(socket.localAddress()))
                        .compose(address -> assemble(socket, address))
                        .recover(failure ->
                                socket.close().transform(closed -> Future.<GossipNode>failedFuture(failure))));
    }

    private HostResolver patientResolver(GossipAddress bound) {
        return new RetryingResolver(resolver.preferring(bound), "advertiseAddress", context, logger);
    }

    private Future<GossipNode> assemble(GossipSocket socket, GossipAddress advertised) {
        options.chosenAddresses =
                addresses.isAutomatic() ? List.of(socket.localAddress().toString(), advertised.toString()) : null;
        Long randomSeed = options.getRandomSeed();
        SplittableRandom random = new SplittableRandom(randomSeed != null ? randomSeed : new SecureRandom().nextLong());
        NodeIdentity self = identity(advertised, random);
        Map<String, String> configured = initialKeyValues.apply(self);
        RestorePlan restoration = RestorePlan.of(
                known,
                self,
                options.getClusterId(),
                configured,
                Duration.ofMillis(options.getTombstoneGraceMillis()),
                clock.instant());
        Gossiper engine = new Gossiper(
                EngineConfigFactory.of(options, self, transport),
                identityKey,
                restoration.initial(),
                random.split(),
                System.nanoTime());
        restore(restoration.restored(), engine);
        if (writer == null) {
            return begin(socket, engine, random, null);
        }
        restoration.records().forEach(writer::add);
        writer.keys(() -> NodePersistence.keys(engine, self, clock.instant()));
        PersistedPeers peers =
                new PersistedPeers(self, options.getFanout(), EngineDriver.roundsOfGrace(options), known.peers());
        NodePersistence memory =
                new NodePersistence(engine.config(), clock, writer, peers, known.configured(), configured);
        // Nobody may hear of a generation that could be used a second time.
        return writer.begin().compose(stored -> begin(socket, engine, random, memory));
    }

    // One by one: what is refused now, because a limit was lowered, must not keep the node from starting.
    private void restore(List<MemberMemory.Key> keys, Gossiper engine) {
        for (MemberMemory.Key key : keys) {
            Step<?> step =
                    engine.restore(key.key(), key.value(), key.collectedSince().isPresent(), System.nanoTime());
            if (step.failure() != null) {
                logger.log(
                        Level.WARNING,
                        ErrorText.oneLine("a remembered key is left out: " + ErrorText.oneLine(step.failure())));
            }
        }
    }

    private Future<GossipNode> begin(
            GossipSocket opened, Gossiper engine, SplittableRandom random, @Nullable NodePersistence memory) {
        return lifePort(engine.config().self(), opened.localAddress())
                .compose(port -> Future.succeededFuture()
                        .map(ready -> begin(opened, engine, random, memory, port))
                        .onFailure(failure -> {
                            if (port != null) {
                                port.close();
                            }
                        }));
    }

    /** Null for a node that needs none. It does without if it cannot have any port, but not if it cannot have a certain one. */
    private Future<@Nullable PeerPort> lifePort(NodeIdentity self, GossipAddress bound) {
        boolean isNeeded =
                options.isLifeLine() || options.getExpectedMembers() != null || options.getMaxMapBytes() != null;
        if (!isNeeded || !transport.hasTcp()) {
            return Future.succeededFuture(null);
        }
        int number = options.getPeerPort();
        GossipAddress address = GossipAddress.of(bound.ip(), number);
        ConnectionSecurity security = KeyringManager.security(secrets);
        return Future.succeededFuture()
                .compose(begun -> PeerPort.open(context.vertx(), self, address, security))
                // An application likes to serve HTTP at the number of the gossip port.
                .compose(port -> number != 0 || port.number() != bound.port()
                        ? Future.succeededFuture(port)
                        : PeerPort.open(context.vertx(), self, address, security)
                                .onComplete(another -> port.close()))
                .<@Nullable PeerPort>map(port -> port)
                .recover(failure -> {
                    String reason =
                            "cannot listen on TCP " + address + " (the peer port): " + ErrorText.oneLine(failure);
                    if (number != 0) {
                        return Future.failedFuture(new BindException(reason + "; set another peerPort (--peer-port)"));
                    }
                    logger.log(
                            Level.WARNING,
                            reason
                                    + "; crashes are detected more slowly, and Raft and map replication over TCP are unavailable");
                    return Future.succeededFuture(null);
                });
    }

    private GossipNode begin(
            GossipSocket opened,
            Gossiper engine,
            SplittableRandom random,
            @Nullable NodePersistence memory,
            @Nullable PeerPort port) {
        SocketSupervisor socket = new SocketSupervisor(transport, secrets, opened, context.vertx(), context, logger);
        SeedResolver seeds = new SeedResolver(
                options.getSeedNodes(),
                supplied,
                resolver.reachableFrom(socket.address()),
                context,
                logger,
                options.getSeedRefreshMillis());
        PeerPort line = options.isLifeLine() ? port : null;
        EngineDriver loop =
                new EngineDriver(context, options, engine, socket, seeds, random.split(), memory, line, logger);
        if (port != null) {
            loop.ended().onComplete(ended -> port.close());
        }
        GossipNode node = new GossipNode(context, engine.config().self(), socket, memory, loop, port);
        if (!context.closeWithOwner(node::close)) {
            throw new IllegalStateException("Vert.x, or the verticle that starts the node, is closed");
        }
        if (secrets != null) {
            secrets.setSnapshotSource(node::snapshot);
        }
        StartupAddresses report = report(engine.config().self(), socket.address(), port);
        NodeInternals.of(node).attach(StartupAddresses.class, report);
        Compression.nativeFailure()
                .ifPresent(reason -> logger.log(
                        Level.INFO,
                        "Using the slower Java implementation of zstd, because the native one cannot be loaded: "
                                + reason));
        loop.begin();
        if (port != null && line == null) { // otherwise the life line announces it
            loop.tell(ReservedKeys.PEER_PORT, Integer.toString(port.number()));
        }
        if (!embedding.isClusterManager()) {
            logger.log(Level.INFO, report.logLine());
        }
        if (transport.hasTcp()) {
            warnAbout(report);
        }
        return node;
    }

    private StartupAddresses report(NodeIdentity self, GossipAddress listen, @Nullable PeerPort port) {
        List<String> seeds = new ArrayList<>(options.getSeedNodes());
        if (supplied != null) {
            seeds.add("from a seed source");
        }
        String encryption = options.getSecretFile() == null
                ? "off"
                : options.getPlain() == PlainDatagrams.REFUSE
                        ? "on"
                        : "optional (plain=" + options.getPlain().word() + ")";
        return new StartupAddresses(
                self,
                options.getClusterId(),
                listen,
                addresses.reason(),
                port == null ? 0 : port.number(),
                seeds,
                addresses.localRange(),
                encryption);
    }

    private void warnAbout(StartupAddresses report) {
        addresses.warnings().forEach(warning -> logger.log(Level.WARNING, warning));
        GossipAddress advertised = report.self().gossipAddress();
        boolean isLoopback = AddressSelectionRules.ip(report.listen()).isLoopbackAddress();
        if (!isLoopback && options.getSecretFile() == null) {
            logger.log(
                    Level.WARNING,
                    "Gossip at " + report.listen() + " is open to the network without a secret: anyone who can reach it"
                            + " can join, and read and change the cluster's data. Set secret-file (GOSSIP_SECRET_FILE)");
        }
        if (isLoopback && !AddressSelectionRules.ip(advertised).isLoopbackAddress()) {
            logger.log(
                    Level.WARNING,
                    "This member advertises " + advertised + " but listens on the loopback, at " + report.listen()
                            + ". Unless a proxy forwards to it, set gossip-addr (GOSSIP_GOSSIP_ADDR)");
        }
    }

    private NodeIdentity identity(GossipAddress advertised, SplittableRandom random) {
        String nodeId = options.getNodeId();
        if (nodeId == null) {
            nodeId = known.owner()
                    .map(MemberMemory.Owner::nodeId)
                    .orElseGet(() -> NodeIdGenerator.generate(advertised, random));
            options.setNodeId(nodeId);
        }
        refuseForeignMemory(new MemberMemory.Owner(options.getClusterId(), nodeId));
        long generation = known.highestGeneration()
                .map(highest -> generationAbove(highest.value()))
                .orElseGet(() -> options.getGeneration() == null ? clock.millis() : options.getGeneration());
        options.setGeneration(generation);
        return new NodeIdentity(nodeId, generation, advertised);
    }

    private void refuseForeignMemory(MemberMemory.Owner self) {
        known.owner().filter(owner -> !owner.equals(self)).ifPresent(owner -> {
            throw new IllegalArgumentException("the store holds what node '" + owner.nodeId() + "' of cluster '"
                    + owner.clusterId() + "' remembers, this is node '" + self.nodeId() + "' of cluster '"
                    + self.clusterId() + "': give it a store of its own, or empty this one");
        });
    }

    private long generationAbove(long highest) {
        OptionException.unless(
                highest != GREATEST_GENERATION,
                "generation",
                Long.toUnsignedString(highest)
                        + " was used before and none is greater: give the node a new id and a store of its own");
        Long configured = options.getGeneration();
        if (configured == null) {
            long startTime = clock.millis();
            return Long.compareUnsigned(startTime, highest) > 0 ? startTime : highest + 1;
        }
        OptionException.unless(
                Long.compareUnsigned(configured, highest) > 0,
                "generation",
                "must be greater than " + Long.toUnsignedString(highest) + ", which was used before, was "
                        + Long.toUnsignedString(configured) + "; leave it out to have one chosen");
        return configured;
    }
}
