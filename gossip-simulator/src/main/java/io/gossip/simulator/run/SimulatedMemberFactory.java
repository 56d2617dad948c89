/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.state.SharedInstances;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Creates the members of a scenario, with their node ids, addresses and configurations. */
final class SimulatedMemberFactory {
    private static final int PORT = 7_946;
    /** Keeps the addresses of successors apart from those that an attacker invents. */
    private static final int SUCCESSOR_OFFSET = 1 << 23;

    private final Scenario scenario;
    private final Map<String, String> initialKeys = new LinkedHashMap<>();
    private final SharedInstances shared;
    private final BitSet rustLike;
    private final boolean runsAsNode;
    private final boolean hasRollout;

    SimulatedMemberFactory(Scenario scenario) {
        this.scenario = scenario;
        this.runsAsNode = scenario.engine().runsAsNode();
        this.hasRollout = scenario.engine().rollout().isPresent();
        // Four times the required capacity makes evictions by hash collision rare.
        this.shared = new SharedInstances(Math.min(1 << 18, 4 * scenario.members() * (1 + scenario.initialKeys())));
        this.rustLike = NetworkFaultModel.bits(scenario.engine().rustLike());
        String value = "x".repeat(scenario.initialValueBytes());
        for (int i = 1; i <= scenario.initialKeys(); i++) {
            initialKeys.put("key" + i, value);
        }
    }

    /** {@return the members, indexed by number} Index 0 provides the attacker's address. */
    SimulatedMember[] members(RandomGenerator random) {
        SimulatedMember[] members = new SimulatedMember[scenario.members() + 1];
        for (int number = 0; number < members.length; number++) {
            // A monotonic clock has an arbitrary origin.
            SimulatedMemberClock clock = new SimulatedMemberClock(1 + (random.nextLong() >>> 20));
            members[number] = new SimulatedMember(number, nodeId(number), address(number), clock);
        }
        return members;
    }

    private String nodeId(int number) {
        String name = "n" + number;
        int missing = scenario.nodeIdBytes() - name.length();
        if (missing <= 0 || !hasRollout) {
            return name + "-".repeat(Math.max(0, missing));
        }
        // Like generated ids, these compress badly and differ from run to run.
        StringBuilder id = new StringBuilder(name).append('-');
        new SplittableRandom(scenario.randomSeed() * SUCCESSOR_OFFSET + number)
                .ints(missing - 1, 0, 16)
                .forEach(digit -> id.append(Character.forDigit(digit, 16)));
        return id.toString();
    }

    /** Gives a member the node id and the address of its successor. */
    void rename(SimulatedMember member) {
        member.nodeId = nodeId(scenario.members() + member.number);
        member.address = address(SUCCESSOR_OFFSET + member.number);
        member.identity = null;
        member.moves++;
    }

    String capabilities(GossipConfig config) {
        return runsAsNode ? Capabilities.ofNode(config.abilities()) : config.abilities();
    }

    /** {@return whether a member waits for confirmations of its leave, and stops when it has them} */
    boolean confirmsLeave(int number) {
        return runsAsNode && hasExtensions(number);
    }

    static GossipAddress address(int number) {
        byte[] ip = {10, (byte) (number >> 16), (byte) (number >> 8), (byte) number};
        return GossipAddress.of(ip, PORT);
    }

    Map<String, String> initialKeys() {
        return initialKeys;
    }

    Set<GossipAddress> seedNodes(SimulatedMember[] members) {
        Set<GossipAddress> addresses = new LinkedHashSet<>();
        for (int number : scenario.seedNodes().numbers()) {
            addresses.add(members[number].address);
        }
        return addresses;
    }

    GossipConfig config(int number, NodeIdentity identity) {
        GossipConfig.Builder config = scenario.engine().config(identity).sharedInstances(shared);
        if (!hasExtensions(number)) {
            config.pushPause(Duration.ZERO).quickStart(false).adaptive(false);
            config.detector(config.build().detector().with(DetectorRule.REFERENCE));
        }
        if (speaksV2()) {
            // Rust members use V0 or V1, so all three versions meet.
            config.protocolVersion(
                    hasExtensions(number)
                            ? ProtocolChoice.AUTO
                            : number % 2 == 0 ? ProtocolChoice.V1 : ProtocolChoice.V0);
        }
        return config.build();
    }

    boolean speaksV2() {
        return scenario.engine().protocol() == ProtocolVersion.V2;
    }

    /** {@return whether a member would read beyond the header of the datagram} */
    boolean reads(int number, byte[] datagram) {
        return hasExtensions(number) || datagram.length < 3 || datagram[2] != ProtocolVersion.V2.code();
    }

    /** {@return whether a member has eager push, quick start and the life line} */
    boolean hasExtensions(int number) {
        return !rustLike.get(number);
    }
}
