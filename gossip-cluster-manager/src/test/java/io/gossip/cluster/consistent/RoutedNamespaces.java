/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hosts, numbered from 1, that are connected by a router with a firewall. Each host and the router is a Linux network namespace.
 *
 * <p>The namespaces have no names and no link to the outside, so concurrent runs cannot collide. Each exists while a process runs
 * in it, and that process ends with this JVM.
 */
final class RoutedNamespaces implements AutoCloseable {
    private static final String SUBNET = "192.0.2.";
    private static final String GATEWAY = SUBNET + 254;

    private final Process router = createNamespace();
    private final Map<Integer, Process> hosts = new HashMap<>();

    RoutedNamespaces() {
        shell(router, "echo 1 >/proc/sys/net/ipv4/ip_forward");
        nft("add table ip test; add chain ip test partitions { type filter hook forward priority 0 ; }");
    }

    static String address(int host) {
        return SUBNET + host;
    }

    /** Returns the prefix of a command that runs at a host. Creates the host at its first use. */
    List<String> commandPrefix(int host) {
        return enter(hosts.computeIfAbsent(host, this::connect));
    }

    /** Replaces all partitions atomically. Where partitions overlap, the first one decides between dropping and rejecting. */
    void setPartitions(Collection<Partition> partitions) {
        List<String> commands = new ArrayList<>(List.of("flush chain ip test partitions"));
        for (Partition partition : partitions) {
            commands.addAll(rules(partition.from(), partition.to(), partition.rejects()));
            if (!partition.oneWay()) {
                commands.addAll(rules(partition.to(), partition.from(), partition.rejects()));
            }
        }
        nft(String.join("; ", commands));
    }

    @Override
    public void close() {
        hosts.values().forEach(Process::destroy);
        router.destroy();
    }

    private static List<String> rules(List<Integer> from, List<Integer> to, boolean rejects) {
        String match = "add rule ip test partitions ip saddr " + addresses(from) + " ip daddr " + addresses(to);
        return rejects
                ? List.of(match + " meta l4proto tcp reject with tcp reset", match + " reject")
                : List.of(match + " drop");
    }

    private static String addresses(List<Integer> hosts) {
        return hosts.stream().map(RoutedNamespaces::address).collect(Collectors.joining(", ", "{ ", " }"));
    }

    private Process connect(int number) {
        Process host = createNamespace();
        String link = "host" + number;
        shell(
                router,
                "ip link add " + link + " up type veth peer name eth0 netns " + host.pid(),
                "ip address add " + GATEWAY + "/32 dev " + link,
                "ip route add " + address(number) + "/32 dev " + link);
        shell(
                host,
                "ip link set eth0 up",
                "ip address add " + address(number) + "/32 dev eth0",
                "ip route add " + SUBNET + "0/24 via " + GATEWAY + " dev eth0 onlink");
        return host;
    }

    private void nft(String commands) {
        run(router, "nft", commands);
    }

    private static void shell(Process namespace, String... lines) {
        run(namespace, "sh", "-ec", String.join("\n", lines));
    }

    private static void run(Process namespace, String... command) {
        Subprocess.runSuccessfully(
                Stream.concat(enter(namespace).stream(), Stream.of(command)).toList());
    }

    private static List<String> enter(Process namespace) {
        assertThat(namespace.isAlive()).as("the namespace still exists").isTrue();
        return List.of("nsenter", "--net", "--target", Long.toString(namespace.pid()));
    }

    /** Returns only when the process is inside its namespace. Before that, entering it would mean this machine's own network. */
    private static Process createNamespace() {
        Process holder = Subprocess.start(
                List.of("unshare", "--net", "sh", "-c", "ip link set lo up && echo inside && exec cat"));
        try {
            assertThat(holder.inputReader(StandardCharsets.UTF_8).readLine())
                    .as("a network namespace, which needs Linux, root and iproute2")
                    .isEqualTo("inside");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return holder;
    }
}
