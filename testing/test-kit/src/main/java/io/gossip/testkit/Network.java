/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Numbered hosts in Linux network namespaces, and the faults between them. It needs root and iproute2, and nftables for the firewall.
 *
 * <p>The namespaces have no names and no link to the outside, so concurrent runs cannot collide. Each exists while a process runs in
 * it, and the process that holds it ends with this JVM. Each fault of the firewall replaces the previous one atomically. The firewall
 * sees fragments before reassembly, and lets ARP pass.
 *
 * <p><b>Threads:</b> not thread-safe.
 */
public final class Network implements AutoCloseable {
    /** The name of a host's interface, unless the host is a loopback address. */
    public static final String INTERFACE = "eth0";

    private static final int MTU = 1_500;
    private static final String SUBNET = "192.0.2."; // reserved for documentation
    private static final String GATEWAY = SUBNET + 254;

    private enum Topology {
        LOOPBACK("ip", "prerouting priority -500"),
        SWITCHED("bridge", "forward priority 0"),
        ROUTED("ip", "forward priority 0");

        private final String table;
        private final String hook;

        Topology(String family, String hook) {
            this.table = family + " test";
            this.hook = hook;
        }
    }

    private final Topology topology;

    /** The namespace that all packets cross: that of the loopback, the switch or the router. */
    private final Process hub = createNamespace();

    private final Map<Integer, Process> hosts = new HashMap<>();

    private Network(Topology topology, String... setUp) {
        this.topology = topology;
        shell(hub, setUp);
    }

    /** Returns whether this user can create namespaces on this system. */
    public static boolean isAvailable() {
        return Programs.succeeds("unshare", "--net", "ip", "link", "set", "lo", "up");
    }

    /** Returns whether namespaces are available and have a firewall. */
    public static boolean hasFirewall() {
        return Programs.succeeds("unshare", "--net", "nft", "list", "ruleset");
    }

    /** Hosts from 0 on that are addresses of one loopback. The first three are assigned to the interface, which Hazelcast requires. */
    public static Network loopback() {
        // The rule for local delivery must come after the rules that disconnect a host.
        Network network = new Network(Topology.LOOPBACK, "ip rule add pref 100 lookup local", "ip rule del pref 0");
        for (int host = 0; host < 3; host++) {
            shell(network.hub, "ip address add " + network.address(host) + "/32 dev lo");
        }
        return network;
    }

    /** Hosts from 0 on that are addresses of one loopback, whose packets are as on a wire: at most 1,500 bytes, without offload. */
    public static Network loopbackWithEthernetMtu() {
        return new Network(Topology.LOOPBACK, "ip link set lo mtu " + MTU + " gso_max_segs 1");
    }

    /** Hosts from 0 on, each a namespace, on one switch. */
    public static Network switched() {
        return new Network(Topology.SWITCHED, "ip link add switch up type bridge");
    }

    /** Hosts from 1 on, each a namespace, behind one router. Unlike a switch, it can reject packets with every kernel. */
    public static Network routed() {
        return new Network(Topology.ROUTED, "echo 1 >/proc/sys/net/ipv4/ip_forward");
    }

    /** Returns the IP address of a host. */
    public String address(int host) {
        return switch (topology) {
            case LOOPBACK -> "127.0.0." + (host + 2);
            case SWITCHED -> SUBNET + (host + 1);
            case ROUTED -> SUBNET + host;
        };
    }

    /** Wraps a command so that it runs at a host, with the process id of the wrapper. Creates the host at its first use. */
    public List<String> at(int host, List<String> command) {
        return inside(topology == Topology.LOOPBACK ? hub : hosts.computeIfAbsent(host, this::createHost), command);
    }

    /**
     * Cuts a host off without the firewall, and without closing connections. A switch detaches its link, which also stops ARP. On the
     * loopback, this is complete only for programs that bind their outgoing connections to the host's address.
     */
    public void disconnect(int host) {
        setConnected(host, false);
    }

    /** Undoes {@link #disconnect}. */
    public void reconnect(int host) {
        setConnected(host, true);
    }

    /** Drops and counts the IP packets that match any of these nftables expressions. */
    public void drop(String... matches) {
        setRules(Stream.of(matches).map(Network::dropRule).toList());
    }

    /** Drops packets of all protocols at random, in both directions. The kernel's random numbers cannot be seeded. */
    public void losePackets(int percent) {
        setRules(List.of(
                "meta length > " + MTU + " counter name oversized", dropRule("numgen random mod 100 < " + percent)));
    }

    /** Drops IP fragments. */
    public void dropFragments() {
        drop("ip frag-off & 0x3fff != 0");
    }

    /** Partitions the network. Where partitions overlap, the first one decides between dropping and rejecting. */
    public void setPartitions(Collection<Partition> partitions) {
        List<String> rules = new ArrayList<>();
        for (Partition partition : partitions) {
            rules.addAll(rules(partition.from(), partition.to(), partition.rejects()));
            if (!partition.oneWay()) {
                rules.addAll(rules(partition.to(), partition.from(), partition.rejects()));
            }
        }
        setRules(rules);
    }

    /** Ends the fault of the firewall. The counters keep their values. */
    public void heal() {
        setRules(List.of());
    }

    /** Returns how many packets the firewall has dropped. */
    public long droppedPackets() {
        return counter("dropped");
    }

    /** Returns how many packets were larger than 1,500 bytes during {@link #losePackets}, which shows whether offload is off. */
    public long oversizedPackets() {
        return counter("oversized");
    }

    /** Makes all connections to a port on the loopback share one slow link. */
    public void throttle(int port, int megabitsPerSecond) {
        String filter = "tc filter add dev lo parent 1: protocol ip u32 match ip ";
        shell(
                hub,
                "tc qdisc add dev lo root handle 1: htb",
                "tc class add dev lo parent 1: classid 1:1 htb rate " + megabitsPerSecond + "mbit",
                filter + "sport " + port + " 0xffff flowid 1:1",
                filter + "dport " + port + " 0xffff flowid 1:1");
    }

    /** Returns how many bytes have crossed the slow link. */
    public long throttledBytes() {
        return numberAfter("Sent", shell(hub, "tc -s class show dev lo classid 1:1"));
    }

    @Override
    public void close() {
        hosts.values().forEach(Process::destroy);
        hub.destroy();
    }

    private Process createHost(int number) {
        Process host = createNamespace();
        String link = "host" + number;
        String cable = " type veth peer name " + INTERFACE + " netns " + host.pid();
        String device = " dev " + INTERFACE;
        if (topology == Topology.SWITCHED) {
            shell(hub, "ip link add " + link + " master switch up" + cable);
            shell(
                    host,
                    "ip link set up" + device,
                    "ip address add " + address(number) + "/24" + device,
                    "ip route change " + SUBNET + "0/24" + device + " congctl reno"); // the same on every machine
        } else {
            shell(
                    hub,
                    "ip link add " + link + " up" + cable,
                    "ip address add " + GATEWAY + "/32 dev " + link,
                    "ip route add " + address(number) + "/32 dev " + link);
            shell(
                    host,
                    "ip link set up" + device,
                    "ip address add " + address(number) + "/32" + device,
                    "ip route add " + SUBNET + "0/24 via " + GATEWAY + device + " onlink");
        }
        return host;
    }

    private void setConnected(int host, boolean isConnected) {
        if (topology == Topology.SWITCHED) {
            shell(hub, "ip link set host" + host + (isConnected ? " master switch" : " nomaster"));
        } else {
            String rule = "ip rule " + (isConnected ? "del" : "add");
            shell(
                    hub,
                    rule + " pref 10 from " + address(host) + " blackhole",
                    rule + " pref 11 to " + address(host) + " blackhole");
        }
    }

    private List<String> rules(List<Integer> from, List<Integer> to, boolean rejects) {
        String match = "ip saddr " + addresses(from) + " ip daddr " + addresses(to);
        return rejects
                ? List.of(match + " meta l4proto tcp reject with tcp reset", match + " reject")
                : List.of(dropRule(match));
    }

    private String addresses(List<Integer> numbers) {
        return numbers.stream().map(this::address).collect(Collectors.joining(", ", "{ ", " }"));
    }

    private static String dropRule(String match) {
        return match + " counter name dropped drop";
    }

    /** Adding an object that exists changes nothing, and a network without faults needs no firewall. */
    private void setRules(List<String> rules) {
        String table = topology.table;
        List<String> commands = new ArrayList<>(List.of(
                "add table " + table,
                "add counter " + table + " dropped",
                "add counter " + table + " oversized",
                "add chain " + table + " wire { type filter hook " + topology.hook + " ; }",
                "flush chain " + table + " wire"));
        String onlyIp = topology == Topology.SWITCHED ? "ether type ip " : "";
        rules.forEach(rule -> commands.add("add rule " + table + " wire " + onlyIp + rule));
        Programs.run(inside(hub, List.of("nft", String.join("; ", commands))), Programs.SHORT);
    }

    private long counter(String name) {
        return numberAfter("packets", shell(hub, "nft list counter " + topology.table + " " + name));
    }

    private static long numberAfter(String word, String output) {
        Matcher number = Pattern.compile(word + " (\\d+)").matcher(output);
        if (!number.find()) {
            throw new AssertionError("No number follows '" + word + "' in: " + output);
        }
        return Long.parseLong(number.group(1));
    }

    private static String shell(Process namespace, String... lines) {
        return Programs.run(inside(namespace, List.of("sh", "-ec", String.join("\n", lines))), Programs.SHORT);
    }

    /** The id of a process that has ended may belong to another one, in this machine's own network. */
    private static List<String> inside(Process namespace, List<String> command) {
        if (!namespace.isAlive()) {
            throw new IllegalStateException("The network namespace no longer exists, so this cannot run: " + command);
        }
        return Stream.concat(
                        Stream.of("nsenter", "--net", "--target", Long.toString(namespace.pid())), command.stream())
                .toList();
    }

    /** Returns only when the process is inside its namespace. Before that, entering it would mean this machine's own network. */
    private static Process createNamespace() {
        Process holder =
                Programs.start(List.of("unshare", "--net", "sh", "-c", "ip link set lo up && echo inside && exec cat"));
        try {
            String line = holder.inputReader(StandardCharsets.UTF_8).readLine();
            if (!"inside".equals(line)) {
                holder.destroy();
                throw new IllegalStateException(
                        "Cannot create a network namespace, which needs Linux, root and iproute2: " + line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return holder;
    }
}
