/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.address;

import io.gossip.config.internal.option.OptionException;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.HostPort;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.address.AddressSelectionRules.Choice;
import io.gossip.transport.internal.address.AddressSelectionRules.Seed;
import io.gossip.transport.internal.discovery.FaultTolerantSeedFetcher;
import io.gossip.transport.internal.discovery.HostResolver;
import io.gossip.transport.internal.discovery.PeriodicSeedRefresher;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.HostRoutingTable;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.option.NodeOptionTable;
import io.gossip.transport.internal.option.NodeSettings;
import io.gossip.transport.internal.startup.ClusterManagerAddressHints;
import io.gossip.transport.internal.startup.LocalPorts;
import io.gossip.transport.internal.startup.SparePorts;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import java.net.BindException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the addresses that a starting node listens on and advertises. It looks up the input of
 * {@link AddressSelectionRules}, but only if the options leave something to choose or to check. It checks a choice again when
 * the seeds get new addresses. Confined to the node's context.
 */
public final class NodeAddressSelector {
    private static final GossipAddress DEFAULT = GossipAddress.parse(GossipNodeOptions.DEFAULT_LISTEN_ADDRESS);

    /**
     * A slow name server must not block the start. The address is then chosen from the routes, and if that fails, once more
     * when the resolver has responded or given up.
     */
    private static final long CHOICE_TIMEOUT_MILLIS = 5_000;

    /** Shorter, because the start does not need the result of a check. */
    private static final long CHECK_TIMEOUT_MILLIS = 1_000;

    /** The network as a node sees it. Tests replace it. */
    public record Network(HostResolver resolver, HostRoutingTable routes) {}

    private final NodeEventLoopContext context;
    private final GossipNodeOptions options;
    private final ClusterManagerAddressHints hints;
    private final Network network;
    private final @Nullable FaultTolerantSeedFetcher seedPoller;
    private final String kubernetesHost;

    /** Why the node takes no spare port, as a clause; null if it may. */
    private final @Nullable String pinned;

    private @Nullable String reason;
    private boolean isAutomatic;
    private List<GossipAddress> localRange = List.of();
    private List<String> warnings = List.of();
    private boolean isDualStack;

    /** The addresses that the rules have chosen, in order of preference. */
    private List<GossipAddress> preferred = List.of();

    /** The network addresses that the node tries after the preferred ones. */
    private List<GossipAddress> spare = List.of();

    private Set<GossipAddress> latestSeeds = Set.of();

    /** The lookups that have outlasted their timeout. */
    private final Map<String, Future<List<byte[]>>> slowLookups = new HashMap<>();

    /** The seed addresses against which the choice was last checked; null if it needs no further check. */
    private @Nullable Set<GossipAddress> evidence;

    public NodeAddressSelector(
            NodeEventLoopContext context,
            GossipNodeOptions options,
            ClusterManagerAddressHints hints,
            Network network,
            @Nullable FaultTolerantSeedFetcher seedPoller,
            boolean hasStore) {
        this.context = context;
        this.options = options;
        this.hints = hints;
        this.network = network;
        this.seedPoller = seedPoller;
        this.kubernetesHost = Environment.of(context.vertx()).settings().kubernetesHost();
        this.pinned = SparePorts.forbiddenBy(options.toJson())
                .map(key -> key + " is set")
                .orElse(hasStore ? "it has a data directory" : null);
    }

    /** Rejects options that cannot work on any network. */
    public static void check(GossipNodeOptions options) {
        HostPort advertise = advertised(options);
        OptionException.unless(
                advertise == null
                        || advertise.literal().filter(GossipAddress::isWildcard).isEmpty(),
                "advertiseAddress",
                "must not be a wildcard, was '" + advertise + "'; set an address that the other members can reach");
    }

    private static @Nullable HostPort advertised(GossipNodeOptions options) {
        String text = NodeSettings.of(options).advertiseAddress();
        return text == null ? null : HostPort.parse("advertiseAddress", text);
    }

    /** {@return how the bound address was chosen; null if there is nothing to explain} */
    @Nullable
    public String reason(GossipAddress bound) {
        return preferred.isEmpty() || preferred.get(0).port() == bound.port()
                ? reason
                : reason + "; port " + preferred.get(0).port() + " was in use";
    }

    /** {@return a failure to bind, with the reason if a setting has kept the node from a spare port} */
    public Throwable explain(Throwable failure) {
        if (!(failure instanceof BindException) || pinned == null || preferred.isEmpty() || !localRange.isEmpty()) {
            return failure;
        }
        return new BindException(failure.getMessage() + ". The member takes no spare port, because " + pinned
                        + ", so a copy could replace the original")
                .initCause(failure);
    }

    /** {@return whether a node at this network address has found its preferred ports in use} */
    boolean isSpare(GossipAddress address) {
        return spare.contains(address);
    }

    /** {@return the current seed addresses that the node would have taken if they had been free} */
    List<GossipAddress> missedSeeds() {
        return preferred.stream().filter(latestSeeds::contains).toList();
    }

    /** {@return whether the node has an address that its options do not name} */
    public boolean isAutomatic() {
        return isAutomatic;
    }

    /** {@return whether no setting determines the address, so that a restart can choose another one} */
    public boolean isFromRoutes() {
        return isAutomatic && NodeSettings.of(options).advertiseAddress() == null && hints.clusterHost() == null;
    }

    /** {@return the addresses of local discovery; empty if the node does not use it} */
    public List<GossipAddress> localRange() {
        return localRange;
    }

    /** {@return whether the node knows an address only from local discovery} */
    public boolean isNeighbour(GossipAddress other) {
        return LocalPorts.isNeighbour(other, localRange, options.getSeedNodes());
    }

    /** {@return problems that were found while the address was chosen} */
    public List<String> warnings() {
        return warnings;
    }

    /** {@return whether the node listens on an address that the routes have led to, on a machine with both IP versions} */
    public boolean isDualStack() {
        return isDualStack;
    }

    /** Warns, at most once, if the current seeds contradict an address that the routes have led to. */
    public void recheck(GossipAddress advertised, Set<GossipAddress> seeds, Consumer<String> warn) {
        latestSeeds = seeds;
        if (evidence == null || evidence.containsAll(seeds)) {
            return;
        }
        evidence = seeds;
        Seed all =
                new Seed("the seeds", advertised.port(), seeds.stream().sorted().toList());
        AddressSelectionRules rules = rules(List.of(all), null);
        Workers.IO
                .call(context.vertxContext(), () -> rules.contradiction(advertised))
                .onSuccess(warning -> {
                    if (warning.isPresent() && evidence != null) {
                        evidence = null;
                        warn.accept(warning.get());
                    }
                });
    }

    /**
     * Returns the addresses to listen on, in order of preference. The routes of the machine apply only to a transport that
     * {@linkplain Transport#hasTcp uses its network}.
     */
    public Future<List<GossipAddress>> listenCandidates(Transport transport) {
        if (NodeSettings.of(options).values().isSet(NodeOptionTable.LISTEN_ADDRESS) || !transport.hasTcp()) {
            return resolve(
                            "listenAddress",
                            HostPort.parse("listenAddress", options.getListenAddress()),
                            network.resolver())
                    .compose(address -> transport.hasTcp() ? checked(address) : Future.succeededFuture(address))
                    .map(address -> List.of(address));
        }
        isAutomatic = true;
        return patiently(this::choose).map(choice -> {
            reason = choice.reason();
            preferred = choice.addresses();
            spare = spareAddresses(preferred);
            return Stream.concat(preferred.stream(), spare.stream()).toList();
        });
    }

    /** On the loopback, only local discovery leads to another port, because nobody else would look there. */
    private List<GossipAddress> spareAddresses(List<GossipAddress> chosen) {
        GossipAddress first = chosen.get(0);
        if (pinned != null || first.isLoopback()) {
            return List.of();
        }
        return SparePorts.forSeedPort(first.port())
                .mapToObj(port -> GossipAddress.of(first.ip(), port))
                .filter(address -> !chosen.contains(address))
                .toList();
    }

    /** Repeats a choice that has failed without the results of slow lookups, when they have ended. */
    private Future<Choice> patiently(Supplier<Future<Choice>> choice) {
        return choice.get()
                .recover(failure -> slowLookups.isEmpty()
                        ? Future.failedFuture(failure)
                        : Future.join(List.copyOf(slowLookups.values())).transform(ended -> choice.get()));
    }

    private Future<Choice> choose() {
        if (options.getSeedNodes().isEmpty() && seedPoller == null) {
            return Future.succeededFuture(loopback(false));
        }
        HostPort advertise = advertised(options);
        Future<Optional<Seed>> own = advertise == null
                ? Future.succeededFuture(Optional.empty())
                : lookUp(advertise, CHOICE_TIMEOUT_MILLIS).map(Optional::of);
        return rules().compose(rules -> {
            warnings = rules.warnings();
            return own.compose(known -> Workers.IO.call(context.vertxContext(), () -> rules.listen(known.orElse(null))))
                    .compose(choice -> choice.map(found -> onNetwork(rules, found))
                            .orElseGet(() -> Future.succeededFuture(loopback(rules.needsIpv6()))));
        });
    }

    private Future<Choice> onNetwork(AddressSelectionRules rules, Choice choice) {
        if (NodeSettings.of(options).advertiseAddress() != null || hints.clusterHost() != null) {
            return Future.succeededFuture(choice);
        }
        evidence = Set.copyOf(rules.seedAddresses());
        return Workers.IO
                .call(
                        context.vertxContext(),
                        () -> rules.hasOtherVersion(choice.addresses().get(0)))
                .map(hasBoth -> {
                    isDualStack = hasBoth;
                    return choice;
                });
    }

    /** Cluster managers on a developer's machine need no address, even if each has a name or a directory of its own. */
    private boolean mayUseLocalRange() {
        return options.isLocalDiscovery()
                && (hints.isClusterManager() ? NodeSettings.of(options).advertiseAddress() == null : pinned == null);
    }

    /** A member that takes a port of the range also probes it, because its seeds may name none of those ports. */
    private Choice loopback(boolean isIpv6) {
        List<GossipAddress> range = LocalPorts.of(isIpv6);
        List<GossipAddress> ports = mayUseLocalRange() ? range : range.subList(0, 1);
        localRange = mayUseLocalRange() ? ports : List.of();
        return new Choice(ports, "reachable from this machine only");
    }

    private Future<GossipAddress> checked(GossipAddress listen) {
        List<HostPort> seeds = configuredSeeds();
        if (seeds.isEmpty() || seedPoller != null) {
            return Future.succeededFuture(listen);
        }
        boolean needsNames = listen.isLoopback();
        if (!needsNames && seeds.stream().anyMatch(seed -> seed.literal().isEmpty())) {
            return Future.succeededFuture(listen);
        }
        return lookUp(seeds, CHECK_TIMEOUT_MILLIS)
                .compose(known -> Workers.IO.call(context.vertxContext(), () -> {
                    rules(known, null).requireReachableFrom(listen);
                    return listen;
                }));
    }

    /**
     * Finds the advertised address.
     *
     * @param bound the address of the socket, whose port replaces port 0
     * @param resolver resolves a configured name
     */
    public Future<GossipAddress> advertise(GossipAddress bound, HostResolver resolver) {
        HostPort advertise = advertised(options);
        if (advertise != null) {
            return resolve("advertiseAddress", advertise, resolver)
                    .map(address -> address.port() != 0 ? address : GossipAddress.of(address.ip(), bound.port()));
        }
        if (!bound.isWildcard()) {
            return Future.succeededFuture(bound);
        }
        isAutomatic = true;
        return patiently(() -> rules().compose(rules -> {
                    evidence = hints.clusterHost() == null ? Set.copyOf(rules.seedAddresses()) : null;
                    return Workers.IO.call(context.vertxContext(), () -> rules.advertise(bound));
                }))
                .map(choice -> {
                    reason = choice.reason();
                    return choice.addresses().get(0);
                });
    }

    private Future<AddressSelectionRules> rules() {
        Future<List<HostPort>> more = seedPoller == null ? Future.succeededFuture(List.of()) : seedPoller.refresh();
        return more.map(found -> Stream.concat(configuredSeeds().stream(), found.stream())
                        .toList())
                .compose(all -> lookUp(all, CHOICE_TIMEOUT_MILLIS))
                .map(seeds -> seeds.isEmpty() && seedPoller != null
                        ? List.of(new Seed("the seed source", DEFAULT.port(), List.of()))
                        : seeds)
                .compose(seeds -> clusterHost().map(host -> rules(seeds, host.orElse(null))));
    }

    /** By default, a Service of Kubernetes has the same IP version as the cluster's API. */
    private AddressSelectionRules rules(List<Seed> seeds, @Nullable InetAddress clusterHost) {
        return new AddressSelectionRules(seeds, clusterHost, network.routes(), kubernetesHost.contains(":"));
    }

    private Future<Optional<InetAddress>> clusterHost() {
        String text = hints.clusterHost();
        if (text == null) {
            return Future.succeededFuture(Optional.empty());
        }
        HostPort host = new HostPort(HostPort.canonicalHost(text).orElse(text), 0);
        return resolve("-cluster-host", host, network.resolver()).map(address -> Optional.of(address.inetAddress()));
    }

    private List<HostPort> configuredSeeds() {
        return options.getSeedNodes().stream()
                .map(seed -> HostPort.parse("seedNodes", seed))
                .toList();
    }

    private Future<List<Seed>> lookUp(List<HostPort> seeds, long timeoutMillis) {
        List<Future<Seed>> lookups = new ArrayList<>();
        seeds.forEach(seed -> lookups.add(lookUp(seed, timeoutMillis)));
        return Future.all(lookups).map(all -> all.<Seed>list());
    }

    /** Never fails. {@link PeriodicSeedRefresher} reports a name that does not resolve. */
    private Future<Seed> lookUp(HostPort seed, long timeoutMillis) {
        Optional<GossipAddress> literal = seed.literal();
        if (literal.isPresent()) {
            return Future.succeededFuture(new Seed(seed.toString(), seed.port(), List.of(literal.get())));
        }
        // A slow lookup of this name must not open the node to the network.
        boolean isLocalhost = seed.host().toLowerCase(Locale.ROOT).equals("localhost");
        Future<List<byte[]>> slow = slowLookups.get(seed.host());
        Future<List<byte[]>> lookup = slow != null ? slow : network.resolver().resolve(seed.host());
        return lookup.timeout(timeoutMillis, TimeUnit.MILLISECONDS)
                .andThen(timed -> {
                    if (!lookup.isComplete()) {
                        slowLookups.put(seed.host(), lookup);
                    }
                })
                .otherwise(isLocalhost ? List.of(DEFAULT.ip()) : List.of())
                .map(ips -> new Seed(
                        seed.toString(),
                        seed.port(),
                        ips.stream()
                                .map(ip -> GossipAddress.of(ip, seed.port()))
                                .toList()));
    }

    private static Future<GossipAddress> resolve(String setting, HostPort address, HostResolver resolver) {
        return address.literal()
                .map(Future::succeededFuture)
                .orElseGet(() -> resolver.resolve(address.host())
                        .map(ips -> GossipAddress.of(ips.get(0), address.port()))
                        .recover(failure -> Future.failedFuture(
                                new UnknownHostException(setting + " " + address + ": unknown host '" + address.host()
                                        + "'; check the name and DNS, or use an IP address"))));
    }
}
