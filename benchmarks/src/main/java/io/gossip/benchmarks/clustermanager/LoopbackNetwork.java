/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import java.util.List;
import java.util.stream.Stream;

/** Hosts that are loopback addresses in an isolated network namespace. It needs root, Linux and iproute2. */
final class LoopbackNetwork implements HostNetwork {
    private static final String NAME = "loopback-" + ProcessHandle.current().pid();

    /** Creates the namespace, which is deleted when this process exits. */
    LoopbackNetwork() {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> BridgedNetwork.ip("netns del " + NAME)));
        // The rule for local delivery must come after the rules that partition the network.
        boolean built = BridgedNetwork.ip("netns add " + NAME)
                && ip("link set lo up")
                && ip("rule add pref 100 lookup local")
                && ip("rule del pref 0");
        for (int i = 0; i < 3 && built; i++) {
            built = ip("address add " + host(i) + "/32 dev lo");
        }
        if (!built) {
            throw new IllegalStateException("Cannot create a network namespace. This needs root, Linux and iproute2.");
        }
    }

    @Override
    public String host(int i) {
        return "127.0.0." + (i + 2);
    }

    @Override
    public List<String> at(int i, List<String> command) {
        return Stream.concat(Stream.of("ip", "netns", "exec", NAME), command.stream())
                .toList();
    }

    /**
     * Partitions a host. This is complete only for programs that bind their outgoing connections to the host's address.
     */
    @Override
    public boolean partition(int i) {
        return rules("add", i);
    }

    @Override
    public boolean heal(int i) {
        return rules("del", i);
    }

    private boolean rules(String verb, int i) {
        return ip("rule " + verb + " pref 10 from " + host(i) + " blackhole")
                && ip("rule " + verb + " pref 11 to " + host(i) + " blackhole");
    }

    private static boolean ip(String arguments) {
        return BridgedNetwork.ip("-n " + NAME + " " + arguments);
    }
}
