/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.Fault;
import io.gossip.junit.internal.kernel.Flow;
import io.gossip.junit.internal.kernel.Impairment;
import io.gossip.junit.internal.kernel.Machine;
import io.gossip.junit.internal.kernel.UdpForwarder;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The faults of the network between the hosts. Without any, each link carries 1 Gbit/s in each direction, with a latency of 0.1 to
 * 0.3 ms and no loss. A fault applies to the packets that are sent while it lasts.
 */
public final class Network {
    private final Simulation simulation;

    Network(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Separates some hosts from all others, including those that are added later. */
    public Fault partition(Collection<Host> side) {
        return partition(side, List.of());
    }

    /** Like {@link #partition(Collection)}, but the bystanders reach both sides, also those that are added to the collection later. */
    public Fault partition(Collection<Host> side, Collection<Host> bystanders) {
        Set<Machine> inside = side.stream().map(Host::machine).collect(Collectors.toSet());
        return impair(
                "partition " + side + " from the others",
                Impairment.loss(
                        (source, target) -> inside.contains(source) != inside.contains(target)
                                && (bystanders.isEmpty()
                                        || bystanders.stream()
                                                .map(Host::machine)
                                                .noneMatch(spared -> spared.equals(source) || spared.equals(target))),
                        1));
    }

    /**
     * Like {@link #partition(Collection)}, but a firewall rejects the packets. It resets the open connections, and each side finds
     * the ports of the other closed.
     */
    public Fault reject(Collection<Host> side) {
        return simulation.begin(
                "reject the packets between " + side + " and the others",
                simulation
                        .fabric()
                        .rejectAround(side.stream().map(Host::machine).collect(Collectors.toSet())));
    }

    /** Drops all packets from one host to another. The other direction is not affected. */
    public Fault cut(Host from, Host to) {
        return impair(
                "cut the link from " + from + " to " + to,
                Impairment.loss((source, target) -> source.equals(from.machine()) && target.equals(to.machine()), 1));
    }

    /**
     * Loses packets from and to a host. A large datagram consists of several packets.
     *
     * @param percent from 0 to 100
     * @throws IllegalArgumentException if it is out of range
     */
    public Fault lose(Host host, int percent) {
        require(percent >= 0 && percent <= 100, "The packet loss must be from 0 to 100 %, but is " + percent);
        return impair(
                "lose " + percent + " % of the packets of " + host, Impairment.loss(linksOf(host), percent / 100.0));
    }

    /** Drops IP fragments on all links, and so every datagram that exceeds an MTU of about 1,500 bytes. TCP is not affected. */
    public Fault dropFragments() {
        return impair("drop IP fragments", Impairment.noFragments((source, target) -> true));
    }

    /**
     * Delays the packets from and to a host, by this time and up to a quarter more.
     *
     * @throws IllegalArgumentException if the latency is negative
     */
    public Fault delay(Host host, Duration latency) {
        require(!latency.isNegative(), "The latency must not be negative, but is " + latency);
        return impair(
                "delay the packets of " + host + " by " + latency.toMillis() + " ms",
                Impairment.delay(linksOf(host), latency.toNanos()));
    }

    /**
     * Limits the bandwidth of each link from and to a host.
     *
     * @throws IllegalArgumentException if the rate is not positive
     */
    public Fault throttle(Host host, long bytesPerSecond) {
        require(bytesPerSecond > 0, "The bandwidth must be positive, but is " + bytesPerSecond + " bytes per second");
        return impair(
                "limit the links of " + host + " to " + bytesPerSecond + " bytes per second",
                Impairment.rate(linksOf(host), bytesPerSecond));
    }

    /** {@return the open connections that one host has made to a kind of port of another, oldest first} */
    public List<Connection> connections(Host client, Host server, Port port) {
        return connections(flow -> flow.client().equals(client.machine())
                && flow.server().equals(server.machine())
                && flow.service() == port.service());
    }

    /** {@return the open connections between a host and the others, oldest first} */
    public List<Connection> connections(Host host) {
        return connections(
                flow -> flow.client().equals(host.machine()) != flow.server().equals(host.machine()));
    }

    private List<Connection> connections(Predicate<Flow> filter) {
        return simulation.fabric().flows().stream()
                .filter(filter)
                .map(flow -> new Connection(simulation.timeline(), flow))
                .toList();
    }

    /**
     * Puts a host behind a firewall that forgets a connection after that long without a packet, and then silently drops its packets. A
     * forgotten connection stays dead after the fault has ended.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public Fault forgetIdleConnections(Host host, Duration timeout) {
        return forgetIdleConnections(host, timeout, connection -> {});
    }

    /** Does the same, and notifies a listener when a forgotten connection loses its first packet. */
    public Fault forgetIdleConnections(Host host, Duration timeout, Consumer<Connection> listener) {
        require(timeout.toNanos() > 0, "The idle timeout must be positive, but is " + timeout);
        return simulation.begin(
                "forget the connections of " + host + " that are idle for " + timeout.toMillis() + " ms",
                simulation
                        .fabric()
                        .limitIdleTime(
                                host.machine(),
                                timeout.toNanos(),
                                flow -> listener.accept(new Connection(simulation.timeline(), flow))));
    }

    /** Makes a host without a member forward the default gossip port to another, as a load balancer or NAT does. */
    public void forwardGossip(Host front, Host target) {
        balanceGossip(front, client -> target);
    }

    /** Like {@link #forwardGossip}, but asks for the backend of each new address and port of a client, which then keeps it. */
    public void balanceGossip(Host front, Function<InetSocketAddress, Host> chooseBackend) {
        UdpForwarder.start(
                front.machine(),
                Host.GOSSIP_PORT,
                client -> new InetSocketAddress(
                        chooseBackend.apply(client).machine().address(), Host.GOSSIP_PORT));
    }

    /** {@return the size of all UDP and TCP packets so far, with their headers} */
    public long sentBytes() {
        return simulation.fabric().sentBytes();
    }

    private static BiPredicate<Machine, Machine> linksOf(Host host) {
        return (source, target) -> source.equals(host.machine()) || target.equals(host.machine());
    }

    private Fault impair(String description, Impairment impairment) {
        return simulation.begin(description, simulation.fabric().impair(impairment));
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
