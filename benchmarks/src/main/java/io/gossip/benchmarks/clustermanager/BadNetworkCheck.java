/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.benchmarks.clustermanager.MemberDriver.Request;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.Network;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The test behind {@code testing/system/bad-network}. Three event bus members run on hosts whose links lose packets, and are
 * partitioned and healed. Each member sends requests continuously, which must reach exactly the members on its side.
 */
public final class BadNetworkCheck {
    private static final int HOSTS = 3;
    private static final int LOST_PERCENT = 10;
    private static final long TIMEOUT_MILLIS = 60_000;

    /** To keep the order of messages, a new connection waits this long for its predecessor, whose lost retransmissions back off. */
    private static final long DRAIN_MILLIS = "false".equals(System.getenv("GOSSIP_KEEP_MESSAGES")) ? 0 : 65_000;

    private final Network network = Network.switched();
    private final Cluster<MemberDriver> processes = new Cluster<>("benchmarks", "bad-network");

    private BadNetworkCheck() {}

    /**
     * Runs the test, and exits with status 1 if it fails.
     *
     * @param args how often each link is disconnected; without arguments, one link is disconnected once
     */
    public static void main(String[] args) {
        int cuts = args.length == 0 ? 1 : HOSTS * Integer.parseInt(args[0]);
        if (!Network.isAvailable()) {
            System.out.println("--- SKIPPED, network namespaces are not available: the event bus in a bad network");
            return;
        }
        System.exit(new BadNetworkCheck().passes(cuts) ? 0 : 1);
    }

    private boolean passes(int cuts) {
        for (int host = 0; host < HOSTS; host++) {
            BusMember.start(processes, network, ManagerUnderTest.GOSSIP, host, "serve+ask")
                    .awaitReady();
        }
        Set<Integer> all = IntStream.range(0, HOSTS).boxed().collect(Collectors.toSet());
        boolean passed = reach("without packet loss: all members", all);
        boolean loses = Network.hasFirewall();
        if (loses) {
            network.losePackets(LOST_PERCENT);
        }
        String loss = loses ? "at " + LOST_PERCENT + " % packet loss" : "packet loss is not available on this system";
        passed = passed && reach(loss + ": all members", all);
        for (int cut = 0; cut < cuts && passed; cut++) {
            int alone = cut % HOSTS;
            Set<Integer> others = all.stream().filter(host -> host != alone).collect(Collectors.toSet());
            network.disconnect(alone);
            passed = reach("host " + alone + " is partitioned: the other members", others)
                    && reach("the members on the isolated side", Set.of(alone));
            network.reconnect(alone);
            passed = passed && reach("after healing: all members", all, DRAIN_MILLIS + TIMEOUT_MILLIS);
        }
        return passed;
    }

    private boolean reach(String what, Set<Integer> hosts) {
        return reach(what, hosts, TIMEOUT_MILLIS);
    }

    /** Waits until the requests of each given host reach exactly the given hosts. */
    private boolean reach(String what, Set<Integer> hosts, long timeoutMillis) {
        long begin = System.currentTimeMillis();
        Set<String> servers = hosts.stream().map(network::address).collect(Collectors.toSet());
        boolean passed = ClientServerCluster.await(
                () -> hosts.stream().allMatch(host -> reaches(processes.all().get(host), begin, servers)),
                timeoutMillis);
        System.out.printf(
                "--- %s reach one another%s, after %d ms%n",
                what, passed ? "" : ": FAILED", System.currentTimeMillis() - begin);
        return passed;
    }

    // Examines the last second of requests whose outcome is known. TCP is slow under heavy loss, so a few may fail.
    private static boolean reaches(MemberDriver member, long begin, Set<String> servers) {
        long now = System.currentTimeMillis();
        List<Request> requests = member.requestsSince(Math.max(begin, now - 2_000)).stream()
                .filter(request -> request.sentMillis() < now - 1_000)
                .toList();
        long lost = requests.stream().filter(Request::isLost).count();
        return requests.size() >= 25
                && lost <= requests.size() / 10
                && requests.stream()
                        .filter(request -> !request.isLost())
                        .map(Request::outcome)
                        .collect(Collectors.toSet())
                        .equals(servers);
    }
}
