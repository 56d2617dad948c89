/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.address;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.environment.HostRoutingTable;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a node's own address from its seeds and the routes of the machine. The rules are listed in {@code docs/operations/cluster-formation.md}.
 *
 * <p>The route to a seed is better evidence than the kind of an address, which memberlist and JGroups go by: a machine with a
 * Docker bridge or a VPN has several private addresses, and only the routing table knows which one faces the cluster.
 *
 * <p><b>Threads:</b> immutable. Methods block as far as {@link HostRoutingTable} does.
 */
public final class AddressSelectionRules {
    private static final String ADVICE =
            "; set listenAddress (GOSSIP_GOSSIP_ADDR) to a HOST:PORT of this machine that the other members can reach";

    /** A seed and its addresses, which are empty if its name did not resolve. */
    public record Seed(String name, int port, List<GossipAddress> addresses) {}

    /**
     * The outcome of the rules.
     *
     * @param addresses candidates in order of preference, at least one
     * @param reason the rule that applied, for the log
     */
    public record Choice(List<GossipAddress> addresses, String reason) {}

    private record Route(InetAddress source, GossipAddress target) {}

    private final List<Seed> seeds;
    private final @Nullable InetAddress clusterHost;
    private final HostRoutingTable routes;
    private final boolean prefersIpv6;

    /** Creates the rules. {@code prefersIpv6} decides the IP version only if no seed does. */
    public AddressSelectionRules(
            List<Seed> seeds, @Nullable InetAddress clusterHost, HostRoutingTable routes, boolean prefersIpv6) {
        this.prefersIpv6 = prefersIpv6;
        this.seeds = List.copyOf(seeds);
        this.clusterHost = clusterHost;
        this.routes = routes;
    }

    /**
     * Chooses where to listen.
     *
     * @param advertised the configured advertised address; null for none
     * @return empty if the node stays on the loopback
     * @throws NoRouteToHostException if the seeds need a network address, and none can be chosen
     */
    public Optional<Choice> listen(@Nullable Seed advertised) throws NoRouteToHostException {
        List<Seed> remote =
                seeds.stream().filter(AddressSelectionRules::mayBeRemote).toList();
        if (remote.isEmpty()) {
            return Optional.empty();
        }
        Optional<GossipAddress> own = advertised == null || clusterHost != null
                ? Optional.empty()
                : local(List.of(advertised), ip -> true).stream().findFirst();
        Choice choice = own.isPresent()
                ? new Choice(List.of(withPort(own.get(), remote.get(0).port())), "the advertised address")
                : choose(remote, ip -> true, true);
        return Optional.of(
                advertised == null || advertised.port() == 0
                        ? choice
                        : new Choice(List.of(withPort(choice.addresses().get(0), advertised.port())), choice.reason()));
    }

    /** {@return a warning for each seed name that unexpectedly resolves only to the loopback} */
    List<String> warnings() {
        return seeds.stream()
                .filter(seed -> !mayBeRemote(seed) && !isMeantToBeLocal(HostPort.parse("seedNodes", seed.name())))
                .map(seed -> "Seed " + seed.name() + " resolves only to the loopback ("
                        + seed.addresses().get(0).host() + "), so it gives this member no address that other machines"
                        + " can reach. If they should join, correct the name in /etc/hosts (Debian maps the machine's"
                        + " own name to 127.0.1.1), or set gossip-addr (GOSSIP_GOSSIP_ADDR)")
                .toList();
    }

    private static boolean isMeantToBeLocal(HostPort seed) {
        String host = seed.host().toLowerCase(Locale.ROOT);
        return seed.literal().isPresent() || host.equals("localhost") || host.endsWith(".localhost");
    }

    /** {@return whether all seeds have only IPv6 addresses} */
    boolean needsIpv6() {
        return !seeds.isEmpty()
                && seeds.stream().flatMap(seed -> seed.addresses().stream()).allMatch(GossipAddress::isIpv6);
    }

    /** Chooses the advertised address for a socket that is bound to a wildcard. */
    Choice advertise(GossipAddress bound) throws NoRouteToHostException {
        Predicate<InetAddress> usable = ip -> bound.isIpv6() || ip instanceof Inet4Address;
        List<Seed> remote =
                seeds.stream().filter(AddressSelectionRules::mayBeRemote).toList();
        if (remote.isEmpty() && networkAddresses(usable).isEmpty()) {
            String loopback = bound.isIpv6() ? "[::1]:" : "127.0.0.1:";
            return new Choice(List.of(GossipAddress.parse(loopback + bound.port())), "this machine has no network");
        }
        Choice choice = choose(remote, usable, false);
        return new Choice(List.of(withPort(choice.addresses().get(0), bound.port())), choice.reason());
    }

    /** Rejects a configured address from which no seed can ever be reached. */
    void requireReachableFrom(GossipAddress listen) {
        List<Seed> others = seeds.stream()
                .filter(seed -> !seed.addresses().equals(List.of(listen)))
                .toList();
        if (others.isEmpty() || others.stream().anyMatch(seed -> mayBeReachable(seed, listen))) {
            return;
        }
        throw new IllegalArgumentException("listenAddress " + listen + " cannot reach any seed (" + names(others)
                + "), because "
                + (listen.isLoopback() && others.stream().allMatch(AddressSelectionRules::mayBeRemote)
                        ? "it is a loopback address"
                        : "they use another IP version")
                + ADVICE + ", or leave it unset to have it chosen");
    }

    private boolean mayBeReachable(Seed seed, GossipAddress listen) {
        boolean isLoopback = listen.isLoopback();
        boolean isName = HostPort.parse("seedNodes", seed.name()).literal().isEmpty();
        if (seed.addresses().isEmpty() || (isName && !(isLoopback && mayBeRemote(seed)))) {
            return true; // the records of a name can change
        }
        return seed.addresses().stream()
                .filter(address -> address.isIpv6() == listen.isIpv6() || (listen.isIpv6() && listen.isWildcard()))
                .map(GossipAddress::inetAddress)
                .anyMatch(ip -> !isLoopback
                        || staysOnMachine(ip)
                        || routes.localAddresses().contains(ip));
    }

    private Choice choose(List<Seed> remote, Predicate<InetAddress> usable, boolean isForListening)
            throws NoRouteToHostException {
        int port = remote.isEmpty() ? 0 : remote.get(0).port();
        InetAddress host = clusterHost;
        if (host != null && host.isLoopbackAddress() && isForListening) {
            throw new IllegalArgumentException(
                    "The cluster host of Vert.x, " + host.getHostAddress()
                            + ", is a loopback address, but the seeds (" + names(remote) + ") are not."
                            + " Remove -cluster-host (EventBusOptions.setHost), or set it to an address that the other members can reach");
        }
        if (host != null && (isForListening || (usable.test(host) && !staysOnMachine(host)))) {
            List<GossipAddress> own = local(remote, host::equals);
            return new Choice(own.isEmpty() ? List.of(address(host, port)) : own, "the cluster host of Vert.x");
        }
        List<GossipAddress> own = local(remote, usable);
        if (!own.isEmpty()) {
            return new Choice(own, "this machine is a seed");
        }
        // A socket on the wildcard sends from the address that the kernel chooses, so that is the one to advertise.
        UnaryOperator<InetAddress> lasting = isForListening ? routes::lasting : ip -> ip;
        Optional<Route> best = bestRoute(routesTo(remote, usable));
        if (best.isPresent()) {
            GossipAddress target = best.get().target();
            return new Choice(
                    List.of(address(lasting.apply(best.get().source()), target.port())), "the route to seed " + target);
        }
        if (!remote.isEmpty()
                && remote.stream().noneMatch(seed -> seed.addresses().isEmpty())) {
            throw new NoRouteToHostException("This machine has no route to any seed (" + names(remote)
                    + "); correct the seed addresses (seedNodes, GOSSIP_SEED), or add a route to their network");
        }
        Choice guess = withoutSeed(remote, usable, port);
        return new Choice(
                List.of(address(lasting.apply(guess.addresses().get(0).inetAddress()), port)), guess.reason());
    }

    private List<Route> routesTo(List<Seed> remote, Predicate<InetAddress> usable) {
        return networkTargets(remote)
                .distinct()
                .filter(target -> usable.test(target.inetAddress()))
                .flatMap(target ->
                        routes.sourceFor(target.inetAddress()).stream().map(source -> new Route(source, target)))
                .filter(route -> !staysOnMachine(route.source()))
                .toList();
    }

    /**
     * Takes the route to the first seed. The default route also leads
     * to outdated addresses, so it yields to a specific route of the same IP version.
     */
    private Optional<Route> bestRoute(List<Route> all) {
        List<InetAddress> defaults = routes.defaultSources();
        return all.stream()
                .filter(route -> route.target().isIpv6() == all.get(0).target().isIpv6())
                .filter(route -> !defaults.contains(route.source())
                        || routes.isOnLink(route.target().inetAddress()))
                .findFirst()
                .or(() -> all.stream().findFirst());
    }

    /** {@return a warning if the seeds of its IP version are all reached from other addresses than the chosen one} */
    public Optional<String> contradiction(GossipAddress chosen) {
        InetAddress own = chosen.inetAddress();
        Predicate<InetAddress> sameVersion = ip -> (ip instanceof Inet4Address) != chosen.isIpv6();
        List<Route> all = routesTo(seeds, sameVersion);
        boolean isConfirmed = all.stream()
                .anyMatch(route -> route.target().inetAddress().equals(own)
                        || routes.lasting(route.source()).equals(routes.lasting(own)));
        return bestRoute(all)
                .filter(route -> !isConfirmed)
                .map(route -> "This member has chosen the address " + chosen + ", but it now reaches the seed "
                        + route.target() + " from " + address(route.source(), 0).host()
                        + ". If the other members cannot reach it, restart it so that it chooses again, or set"
                        + " gossip-addr (GOSSIP_GOSSIP_ADDR)");
    }

    /** {@return whether this machine has a network address of the other IP version} */
    boolean hasOtherVersion(GossipAddress chosen) {
        return !networkAddresses(ip -> (ip instanceof Inet4Address) == chosen.isIpv6())
                .isEmpty();
    }

    /** {@return the addresses of all seeds} */
    List<GossipAddress> seedAddresses() {
        return seeds.stream().flatMap(seed -> seed.addresses().stream()).toList();
    }

    private Choice withoutSeed(List<Seed> remote, Predicate<InetAddress> usable, int port)
            throws NoRouteToHostException {
        Optional<InetAddress> byDefault = ofOneVersion(routes.defaultSources().stream()
                        .filter(usable.and(ip -> !staysOnMachine(ip) && !ip.isLinkLocalAddress()))
                        .toList())
                .stream()
                .findFirst();
        if (byDefault.isPresent()) {
            return new Choice(List.of(address(byDefault.get(), port)), "the default route");
        }
        List<InetAddress> candidates = ofOneVersion(networkAddresses(usable));
        if (candidates.size() == 1) {
            return new Choice(List.of(address(candidates.get(0), port)), "the only address of this machine");
        }
        throw new NoRouteToHostException("Cannot choose an address: "
                + (remote.isEmpty() ? "" : "no seed resolves (" + names(remote) + "), ")
                + "there is no default route, and this machine has "
                + (candidates.isEmpty()
                        ? "no network address; connect it to the network, and start the member again"
                        : candidates.stream()
                                .map(InetAddress::getHostAddress)
                                .collect(Collectors.joining(", ", "several addresses (", ")" + ADVICE))));
    }

    private List<InetAddress> ofOneVersion(List<InetAddress> all) {
        List<InetAddress> preferred = all.stream()
                .filter(ip -> (ip instanceof Inet4Address) != prefersIpv6)
                .toList();
        return preferred.isEmpty() ? all : preferred;
    }

    private List<InetAddress> networkAddresses(Predicate<InetAddress> usable) {
        return routes.localAddresses().stream()
                .filter(usable.and(ip -> !staysOnMachine(ip) && !ip.isLinkLocalAddress()))
                .distinct()
                .toList();
    }

    /** {@return the seed addresses that belong to this machine, all on the same host} */
    private List<GossipAddress> local(List<Seed> candidates, Predicate<InetAddress> usable) {
        List<InetAddress> machine = routes.localAddresses();
        List<GossipAddress> own = new ArrayList<>();
        networkTargets(candidates)
                .filter(address -> usable.test(address.inetAddress()) && machine.contains(address.inetAddress()))
                .distinct()
                .forEach(address -> {
                    if (own.isEmpty() || own.get(0).inetAddress().equals(address.inetAddress())) {
                        own.add(address);
                    }
                });
        return own;
    }

    private static Stream<GossipAddress> networkTargets(List<Seed> candidates) {
        return candidates.stream()
                .flatMap(seed -> seed.addresses().stream())
                .filter(address -> !staysOnMachine(address.inetAddress()));
    }

    private static boolean mayBeRemote(Seed seed) {
        return seed.addresses().isEmpty()
                || networkTargets(List.of(seed)).findAny().isPresent();
    }

    private static boolean staysOnMachine(InetAddress ip) {
        return ip.isLoopbackAddress() || ip.isAnyLocalAddress();
    }

    private static String names(List<Seed> some) {
        return some.stream().map(Seed::name).collect(Collectors.joining(", "));
    }

    private static GossipAddress withPort(GossipAddress address, int port) {
        return GossipAddress.of(address.ip(), port);
    }

    private static GossipAddress address(InetAddress ip, int port) {
        return GossipAddress.of(ip.getAddress(), port);
    }
}
