/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** Rust and Java members in virtual time, whose datagrams arrive at once. The first member is the seed node. */
final class VirtualNetwork {
    private static final int SEED_PORT = 7_000;

    private final InteropCluster cluster;
    private final Duration interval;
    private final List<VirtualMember> members = new ArrayList<>();

    VirtualNetwork(InteropCluster cluster, Duration interval) {
        this.cluster = cluster;
        this.interval = interval;
    }

    VirtualMember rust(PeerOptions options) {
        VirtualMember member = cluster.virtualRust(complete(options));
        members.add(member);
        return member;
    }

    /** Starts a member with the default failure detector. */
    VirtualJava java(PeerOptions options) {
        VirtualJava member = VirtualJava.start(complete(options), new Random(1), DetectorSettings.DEFAULT.rule());
        members.add(member);
        return member;
    }

    private PeerOptions complete(PeerOptions options) {
        return options.port(SEED_PORT + members.size())
                .interval(interval)
                .seedNode(GossipAddress.parse(options.host + ":" + SEED_PORT));
    }

    void run(int rounds) {
        run(rounds, members);
    }

    /** Runs gossip rounds in which all members send, but only some receive. */
    void run(int rounds, List<VirtualMember> receivers) {
        Deque<GossipPacket> inFlight = new ArrayDeque<>();
        for (int round = 0; round < rounds; round++) {
            members.forEach(member -> inFlight.addAll(member.advance(interval, 1)));
            while (!inFlight.isEmpty()) {
                GossipPacket packet = inFlight.remove();
                receivers.stream()
                        .filter(member -> member.address().equals(packet.to()))
                        .forEach(member -> inFlight.addAll(member.receive(packet)));
            }
        }
    }

    void assertAllLive() {
        List<NodeIdentity> all = members.stream().map(VirtualMember::identity).toList();
        for (VirtualMember member : members) {
            assertThat(member.view().live()).as("live to %s", member).containsAll(all);
        }
    }
}
