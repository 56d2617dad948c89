/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.value.InitialKey;
import io.gossip.config.internal.source.ValueSplitter;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.HostPort;
import io.gossip.transport.NodeOptionTable;
import io.gossip.web.internal.monitoring.HttpAnnouncement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code gossip node} that say who the member is and whom it talks to. Initial values are the defaults. */
public final class NodeOptions {
    private static final HostPort DEFAULT_LISTEN_ADDR = new HostPort("127.0.0.1", 10_000);

    @Option(
            names = {"--listen-addr", "--listen_addr"},
            paramLabel = "HOST:PORT",
            description = "HTTP listening address (default: ${DEFAULT-VALUE})")
    HostPort listenAddr = DEFAULT_LISTEN_ADDR;

    @Option(
            names = {"--gossip-addr", "--gossip_addr"},
            paramLabel = "HOST:PORT",
            description =
                    "UDP listening address (default: --listen-addr if that is given and is not a wildcard with a remote"
                            + " seed, else the address that routes to a seed, at its port, else 127.0.0.1:10000)")
    @Nullable
    HostPort gossipAddr;

    @Option(
            names = {"--advertise-addr", "--advertise_addr"},
            paramLabel = "HOST:PORT",
            description = "what other members use to reach this one (default: the gossip address; for a wildcard,"
                    + " the address that routes to a seed)")
    @Nullable
    HostPort advertiseAddr;

    @Option(
            names = "--seed",
            paramLabel = "HOST:PORT",
            split = ValueSplitter.SEPARATOR,
            splitSynopsisLabel = ",",
            description = "first contact, repeatable; a name stands for all its addresses (default: none)")
    List<HostPort> seeds = new ArrayList<>();

    @Option(
            names = {"--interval-ms", "--interval_ms"},
            paramLabel = "N",
            description = "--gossip-interval in milliseconds, give one of the two (default: see --gossip-interval)")
    @Nullable
    Integer intervalMillis;

    @Mixin
    TableOptions table = new TableOptions(
            NodeOptionTable.OPTIONS,
            Set.of(
                    "listenAddress",
                    "advertiseAddress",
                    "seedNodes",
                    "randomSeed",
                    // Only the cluster manager uses these.
                    "busPort",
                    "localDiscovery",
                    // Only applications take part in consistent data.
                    "expectedMembers",
                    "lockLeaseMillis",
                    "bootstrapTimeoutMillis",
                    "quorumRecovery",
                    "quorumRecoveryTimeoutMillis",
                    "maxConsistentBytes"));

    @Option(
            names = "--service",
            paramLabel = "NAME",
            description = "service offered, or none (default: ${DEFAULT-VALUE})")
    String service = "api_gateway";

    @Option(names = "--shard", paramLabel = "N", description = "shard of the service (default: ${DEFAULT-VALUE})")
    long shard;

    @Option(
            names = "--service-host",
            paramLabel = "HOST:PORT",
            description = "where the service answers (default: where other members reach this one by HTTP)")
    @Nullable
    HostPort serviceHost;

    @Option(
            names = "--service-type",
            paramLabel = "NAME=SHARDED",
            split = ValueSplitter.SEPARATOR,
            splitSynopsisLabel = ",",
            description = "service type beside the six known ones, whether it has shards (true or false), repeatable"
                    + " (default: none)")
    Map<String, Boolean> serviceTypes = new LinkedHashMap<>();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "initial key, repeatable; versions 1, 2, 3 ... in this order (default: none)")
    List<InitialKey> initialKeys = new ArrayList<>();

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "remember keys, peers and generation in this directory (default: none, forget them)")
    @Nullable
    Path dataDir;

    @Option(
            names = "--ready-timeout",
            paramLabel = "DURATION",
            description = "how long to wait for a peer before /health/ready says 200 without one (default: for ever)")
    @Nullable
    Duration readyTimeout;

    @Option(
            names = "--log",
            paramLabel = "LEVELS",
            description = "log level: error, warn, info, debug, trace or off, also LOGGER=LEVEL, and json for lines of"
                    + " JSON, comma separated"
                    + " (default: info)")
    @Nullable
    String log;

    @Mixin
    HttpOptions http = new HttpOptions();

    /** {@return the gossip address that the user gave; null if the node is to choose one} */
    @Nullable
    @SuppressWarnings("ReferenceEquality") // a given address that equals the default still counts as given
    HostPort givenGossipAddr() {
        return gossipAddr != null || listenAddr == DEFAULT_LISTEN_ADDR || isListenAddrOnlyForHttp()
                ? gossipAddr
                : listenAddr;
    }

    /** Members that share a remote seed have to listen on its port, which is rarely the HTTP port. */
    private boolean isListenAddrOnlyForHttp() {
        return advertiseAddr == null
                && listenAddr.literal().filter(GossipAddress::isWildcard).isPresent()
                && seeds.stream().anyMatch(seed -> !HttpAnnouncement.isLoopback(seed.host()));
    }
}
