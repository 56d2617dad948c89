/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.testkit.Network;
import io.gossip.testkit.Programs;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The cost of restarting each of three durable members with SIGTERM, while all that run write a little.
 *
 * @param bytes all traffic in the cluster's network, until the last member has caught up
 * @param writes the writes that have ended, successfully or not
 */
record DurableRollout(long bytes, long writes, long failures, long slowestNanos) {
    private static final long TIMEOUT_MILLIS = 120_000;

    /**
     * Fills the state, and restarts the members one by one.
     *
     * @param network has no other processes
     * @param launcher starts the member with an index again
     */
    static DurableRollout measure(
            Network network, List<MemberDriver> running, IntFunction<MemberDriver> launcher, long stateBytes) {
        List<MemberDriver> members = new ArrayList<>(running);
        long keys = stateBytes / DurableState.ENTRY_BYTES;
        JsonObject load = JsonObject.of("writers", 64, "keys", keys, "bytes", DurableState.VALUE_BYTES, "writes", keys);
        members.get(0).execute("throughput", load);
        awaitReplicas(members.get(0));

        long before = trafficBytes(network);
        DurableRollout total = new DurableRollout(0, 0, 0, 0);
        members.forEach(member -> member.execute("trickle", load));
        for (int i = 0; i < members.size(); i++) {
            total = total.plusTrickleOf(members.get(i));
            members.get(i).terminate();
            members.get(i).awaitEnd();
            MemberDriver successor = launcher.apply(i);
            members.set(i, successor);
            successor.awaitReady();
            successor.execute("trickle", load);
            awaitReplicas(successor);
        }
        for (MemberDriver member : members) {
            total = total.plusTrickleOf(member);
        }
        long bytes = trafficBytes(network) - before;
        long found = members.get(0).execute("size");
        if (found != keys) {
            throw new IllegalStateException("The map has " + found + " of " + keys + " entries after the restarts");
        }
        return new DurableRollout(bytes, total.writes, total.failures, total.slowestNanos);
    }

    private DurableRollout plusTrickleOf(MemberDriver member) {
        long ended = member.execute("endTrickle");
        return new DurableRollout(
                bytes,
                writes + ended,
                failures + member.execute("trickleFailures"),
                Math.max(slowestNanos, member.execute("trickleSlowest")));
    }

    private static void awaitReplicas(MemberDriver member) {
        if (!ClientServerCluster.await(() -> member.execute("caughtUp") == DurableMember.MEMBERS, TIMEOUT_MILLIS)) {
            throw new IllegalStateException("The voters did not catch up, according to " + member);
        }
    }

    private static long trafficBytes(Network network) {
        return Programs.run(network.at(0, List.of("cat", "/proc/net/dev")))
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("lo:"))
                .mapToLong(line -> Long.parseLong(line.split("[:\\s]+", -1)[1]))
                .findAny()
                .orElseThrow();
    }
}
