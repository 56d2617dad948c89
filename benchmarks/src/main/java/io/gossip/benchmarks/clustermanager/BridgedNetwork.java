/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Hosts on a virtual switch, whose links can be disconnected and can lose packets. Each host is a network namespace
 * with an address that is reserved for documentation. It needs root, Linux and iproute2, and nft for packet loss.
 */
final class BridgedNetwork implements HostNetwork {
    private static final String PREFIX = "bus-" + ProcessHandle.current().pid() + "-";
    private static final String SWITCH = PREFIX + "switch";

    private final int hosts;
    private final boolean isAvailable;

    private BridgedNetwork(int hosts, boolean isAvailable) {
        this.hosts = hosts;
        this.isAvailable = isAvailable;
    }

    /** Creates a network, which is deleted when this process exits. */
    static BridgedNetwork of(int hosts) {
        BridgedNetwork wanted = new BridgedNetwork(hosts, true);
        Runtime.getRuntime().addShutdownHook(new Thread(wanted::remove));
        return wanted.build() ? wanted : new BridgedNetwork(hosts, false);
    }

    private boolean build() {
        boolean built = ip("netns add " + SWITCH)
                && ip("-n " + SWITCH + " link add switch type bridge")
                && ip("-n " + SWITCH + " link set switch up");
        for (int i = 0; i < hosts && built; i++) {
            String host = PREFIX + i;
            built = ip("netns add " + host)
                    && ip("link add cable netns " + host + " type veth peer name to-" + i + " netns " + SWITCH)
                    && ip("-n " + host + " addr add " + host(i) + "/24 dev cable")
                    && ip("-n " + host + " link set lo up")
                    && ip("-n " + host + " link set cable up")
                    // Use the same congestion control on every machine.
                    && ip("-n " + host + " route change 192.0.2.0/24 dev cable congctl reno")
                    && ip("-n " + SWITCH + " link set to-" + i + " up")
                    && heal(i);
        }
        return built;
    }

    /** {@return whether the network could be created on this system} */
    boolean isAvailable() {
        return isAvailable;
    }

    @Override
    public String host(int i) {
        return "192.0.2." + (i + 1);
    }

    @Override
    public List<String> at(int i, List<String> command) {
        List<String> whole = new ArrayList<>(List.of("ip", "netns", "exec", PREFIX + i));
        whole.addAll(command);
        return whole;
    }

    /** Detaches a link from the switch. The host does not notice that. */
    @Override
    public boolean partition(int i) {
        return ip("-n " + SWITCH + " link set to-" + i + " nomaster");
    }

    @Override
    public boolean heal(int i) {
        return ip("-n " + SWITCH + " link set to-" + i + " master switch");
    }

    /** Makes all hosts drop a share of their incoming packets, and returns whether this system supports that. */
    boolean lose(int percent) {
        boolean loses = true;
        for (int i = 0; i < hosts && loses; i++) {
            loses = ip("netns exec " + PREFIX + i + " nft add table inet loss"
                    + " ; add chain inet loss in { type filter hook input priority 0 ; }"
                    + " ; add rule inet loss in iifname cable numgen random mod 100 < " + percent + " drop");
        }
        return loses;
    }

    /**
     * Makes the switch drop the IP packets that match any of these nftables expressions, and no others. The hosts do
     * not notice that, because ARP still works.
     */
    boolean drop(String... matches) {
        StringBuilder commands = new StringBuilder("add table bridge faults ; flush table bridge faults")
                .append(" ; add chain bridge faults wire { type filter hook forward priority 0 ; }");
        for (String match : matches) {
            commands.append(" ; add rule bridge faults wire ether type ip " + match + " drop");
        }
        return ip("netns exec " + SWITCH + " nft " + commands);
    }

    static boolean ip(String arguments) {
        try {
            return new ProcessBuilder(("ip " + arguments).split(" ", -1))
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException absent) {
            return false;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void remove() {
        for (int i = 0; i < hosts; i++) {
            ip("netns del " + PREFIX + i);
        }
        ip("netns del " + SWITCH);
    }
}
