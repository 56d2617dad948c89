/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.testkit.MemberProgram;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;

/**
 * A member with the settings of its process for {@link DetectionRun}, which also runs on the jars of a release. It reports each
 * verdict as {@code live|dead ADDRESS}, and only acknowledges commands.
 */
public final class DetectionMember {
    private DetectionMember() {}

    /**
     * Runs until the input ends.
     *
     * @param args the gossip address, the seed node and the peer port
     * @throws IOException if the input cannot be read
     */
    public static void main(String[] args) throws IOException {
        MemberProgram.haltOnFailure();
        // Otherwise the first verdict would load the JSON codec, on the event loop of a member that has just joined.
        var _ = new JsonObject("{}").encode();
        GossipNodeOptions options = GossipNodeOptions.ofProcess()
                .setListenAddress(args[0])
                .addSeedNode(args[1])
                .setPeerPort(Integer.parseInt(args[2]));
        GossipNode.start(Vertx.vertx(), options)
                .compose(node -> node.observe(
                        first -> first.members().stream()
                                .filter(member -> member.state() == MemberState.LIVE)
                                .forEach(member -> report("live", member.identity())),
                        events -> events.forEach(DetectionMember::report)))
                .await();
        BenchmarkMember.serve(0, command -> 0);
    }

    private static void report(ClusterEvent event) {
        if (event instanceof ClusterEvent.MemberAlive) {
            report("live", event.identity());
        } else if (event instanceof ClusterEvent.MemberDead) {
            report("dead", event.identity());
        }
    }

    private static void report(String verdict, NodeIdentity member) {
        BenchmarkMember.report(System.currentTimeMillis(), verdict + " " + member.gossipAddress());
    }
}
