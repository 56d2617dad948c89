/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.clustermanager;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/**
 * A member with default settings for {@link DetectionRun}, which also runs on the jars of a release. It prints each
 * verdict as {@code EPOCH_MILLIS live|dead ADDRESS}, and confirms its start and each line of input.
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
        GossipNodeOptions options = new GossipNodeOptions()
                .setListenAddress(args[0])
                .addSeedNode(args[1])
                .setPeerPort(Integer.parseInt(args[2]));
        GossipNode.start(Vertx.vertx(), options)
                .compose(node -> node.observe(
                        first -> first.members().stream()
                                .filter(member -> member.state() == MemberState.LIVE)
                                .forEach(member -> print("live", member.identity())),
                        events -> events.forEach(DetectionMember::print)))
                .await();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        do {
            System.out.println(BusMember.DONE + 0);
        } while (input.readLine() != null);
        Runtime.getRuntime().halt(0);
    }

    private static void print(ClusterEvent event) {
        if (event instanceof ClusterEvent.MemberAlive) {
            print("live", event.identity());
        } else if (event instanceof ClusterEvent.MemberDead) {
            print("dead", event.identity());
        }
    }

    private static void print(String verdict, NodeIdentity member) {
        System.out.println(System.currentTimeMillis() + " " + verdict + " " + member.gossipAddress());
    }
}
