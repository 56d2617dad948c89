/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Linux network namespace with an MTU of 1,500 bytes and a firewall of its own, in which each member has its own IP address.
 *
 * <p>The namespace has no name and no link to the outside. It exists while a process runs in it, so it cannot outlive the test.
 * Segmentation offload is off, and the firewall acts before reassembly, so rules see packets as they would be on a wire.
 */
final class NetworkNamespace implements MemberNetwork, AutoCloseable {
    private static final int MTU = 1_500;
    private static final int GOSSIP_PORT = 7280;
    private static final int PEER_PORT = 7281;
    private static final Pattern PACKETS = Pattern.compile("packets (\\d+)");
    private static final Pattern SENT_BYTES = Pattern.compile("Sent (\\d+) bytes");

    private final Process holder;

    private NetworkNamespace(Process holder) {
        this.holder = holder;
    }

    /** Creates a namespace, or skips the test if this user or this system cannot. */
    static NetworkNamespace create() {
        boolean permitted = Await.result(
                                "unshare",
                                start(List.of("sh", "-c", "unshare --net nft list ruleset"))
                                        .onExit())
                        .exitValue()
                == 0;
        assumeTrue(permitted, "Network namespaces need Linux, root and nftables");
        // The holder reports when it is inside the namespace, and ends when its standard input is closed.
        Process holder = start(List.of("unshare", "--net", "sh", "-c", "echo inside && exec cat"));
        try {
            assertThat(holder.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("inside");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        NetworkNamespace namespace = new NetworkNamespace(holder);
        namespace.run("ip", "link", "set", "lo", "up", "mtu", Integer.toString(MTU), "gso_max_segs", "1");
        namespace.nft("add table ip test");
        namespace.nft("add counter ip test dropped");
        namespace.nft("add counter ip test oversized");
        namespace.nft("add chain ip test wire { type filter hook prerouting priority -500 ; }");
        return namespace;
    }

    @Override
    public List<String> commandPrefix() {
        return List.of("nsenter", "--net", "--target", Long.toString(holder.pid()));
    }

    @Override
    public String listenAddress(int member) {
        return "127.0.1." + member + ":" + GOSSIP_PORT;
    }

    @Override
    public int peerPort() {
        return PEER_PORT;
    }

    /** Drops packets of all protocols at random, in both directions. The kernel's random numbers cannot be seeded. */
    void losePackets(int percent) {
        nft("add rule ip test wire meta length > " + MTU + " counter name oversized");
        drop("numgen random mod 100 < " + percent);
    }

    void dropFragments() {
        drop("ip frag-off & 0x3fff != 0");
    }

    void blockPeerPort() {
        drop("tcp dport " + PEER_PORT);
    }

    /** Cuts every member off from all others. */
    void partition() {
        drop("meta l4proto { tcp, udp }");
    }

    /** Makes all connections to peer ports share one slow link. */
    void throttlePeerPort(int megabitsPerSecond) {
        tc("qdisc add dev lo root handle 1: htb");
        tc("class add dev lo parent 1: classid 1:1 htb rate " + megabitsPerSecond + "mbit");
        for (String side : List.of("sport", "dport")) {
            tc("filter add dev lo parent 1: protocol ip u32 match ip " + side + " " + PEER_PORT + " 0xffff flowid 1:1");
        }
    }

    /** Returns how many bytes have crossed the slow link. */
    long throttledBytes() {
        return number(SENT_BYTES, tc("-s class show dev lo classid 1:1"));
    }

    void removeRules() {
        nft("flush chain ip test wire");
    }

    long droppedPackets() {
        return counter("dropped");
    }

    /** Returns how many packets were larger than the MTU while packets were lost, which shows whether offload is really off. */
    long oversizedPackets() {
        return counter("oversized");
    }

    /** Sends one UDP datagram that needs fragments to an unused port in the namespace. */
    void sendFragmentedDatagram() {
        run("bash", "-c", "dd if=/dev/zero bs=" + 2 * MTU + " count=1 >/dev/udp/127.0.0.1/9");
    }

    @Override
    public void close() {
        holder.destroy();
        Await.result("the namespace ends", holder.onExit());
    }

    private void drop(String condition) {
        nft("add rule ip test wire " + condition + " counter name dropped drop");
    }

    private long counter(String name) {
        return number(PACKETS, nft("list counter ip test " + name));
    }

    private static long number(Pattern pattern, String output) {
        Matcher number = pattern.matcher(output);
        assertThat(number.find()).as("%s in: %s", pattern, output).isTrue();
        return Long.parseLong(number.group(1));
    }

    private String tc(String arguments) {
        return run(("tc " + arguments).split(" ", -1));
    }

    private String nft(String command) {
        return run("nft", command);
    }

    private String run(String... command) {
        Process process = start(
                Stream.concat(commandPrefix().stream(), Stream.of(command)).toList());
        String line = String.join(" ", command);
        Await.result(line, process.onExit());
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.exitValue()).as("%s: %s", line, output).isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Process start(List<String> command) {
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
