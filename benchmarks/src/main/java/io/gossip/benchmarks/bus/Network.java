/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.bus;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Some hosts on one switch. Each is a network namespace, with an address that is reserved for documentation, so that its cable
 * can be cut and can lose datagrams. Needs root, Linux and iproute2, and nft to lose something.
 */
final class Network implements Hosts {
    private static final String PREFIX = "bus-" + ProcessHandle.current().pid() + "-";
    private static final String SWITCH = PREFIX + "switch";

    private final int hosts;
    private final boolean hasCables;

    private Network(int hosts, boolean hasCables) {
        this.hosts = hosts;
        this.hasCables = hasCables;
    }

    /** Makes one, which goes with this process. */
    static Network of(int hosts) {
        Network wanted = new Network(hosts, true);
        Runtime.getRuntime().addShutdownHook(new Thread(wanted::remove));
        return wanted.build() ? wanted : new Network(hosts, false);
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
                    // The same on every machine, whatever congestion control it prefers.
                    && ip("-n " + host + " route change 192.0.2.0/24 dev cable congctl reno")
                    && ip("-n " + SWITCH + " link set to-" + i + " up")
                    && mend(i);
        }
        return built;
    }

    /** {@return whether this system let us make it} */
    boolean hasCables() {
        return hasCables;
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

    /** Takes a cable out of the switch; the host does not see that. */
    @Override
    public boolean cut(int i) {
        return ip("-n " + SWITCH + " link set to-" + i + " nomaster");
    }

    @Override
    public boolean mend(int i) {
        return ip("-n " + SWITCH + " link set to-" + i + " master switch");
    }

    /** Has all hosts lose some of what comes by their cables; returns whether this system can do that. */
    boolean lose(int percent) {
        boolean loses = true;
        for (int i = 0; i < hosts && loses; i++) {
            loses = ip("netns exec " + PREFIX + i + " nft add table inet loss"
                    + " ; add chain inet loss in { type filter hook input priority 0 ; }"
                    + " ; add rule inet loss in iifname cable numgen random mod 100 < " + percent + " drop");
        }
        return loses;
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
