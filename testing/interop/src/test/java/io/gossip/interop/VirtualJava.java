/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.detection.DetectorRule;
import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.Gossiper;
import io.gossip.core.engine.Input;
import io.gossip.core.engine.Step;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A Java gossip engine in virtual time. */
final class VirtualJava implements VirtualMember {
    private final Gossiper gossiper;
    private final Duration interval;
    private final List<GossipPacket> outbox = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private Duration nextRound = Duration.ZERO;

    private VirtualJava(Gossiper gossiper) {
        this.gossiper = gossiper;
        this.interval = gossiper.config().gossipInterval();
    }

    /** Starts a member in chitchat's detector mode, because the default mode declares members dead at different times. */
    static VirtualJava start(PeerOptions options, Random random) {
        return start(options, random, DetectorRule.REFERENCE);
    }

    /** Starts a member and runs its first round. The datagrams of that round are returned by the next call. */
    static VirtualJava start(PeerOptions options, Random random, DetectorRule rule) {
        NodeIdentity identity = new NodeIdentity(
                options.nodeId, options.generation, GossipAddress.parse(options.host + ":" + options.port));
        DetectorSettings detector = new DetectorSettings(
                options.phiThreshold,
                DetectorSettings.DEFAULT.samplingWindow(),
                DetectorSettings.DEFAULT.maxInterval(),
                options.initialInterval,
                rule);
        GossipConfig config = GossipConfig.builder(identity, options.clusterId)
                .protocolVersion(options.protocol)
                .gossipInterval(options.interval)
                .detector(detector)
                .tombstoneGrace(options.tombstoneGrace)
                .deadNodeGrace(options.deadNodeGrace)
                .replyLimitBytes(options.replyLimitBytes)
                .build();
        VirtualJava member = new VirtualJava(new Gossiper(config, options.keyValues, random, 0));
        member.perform(new Input.SeedNodesResolved(
                options.seedNodes.stream().map(GossipAddress::parse).collect(Collectors.toSet())));
        member.runRoundIfDue();
        return member;
    }

    @Override
    public List<GossipPacket> receive(GossipPacket packet) {
        perform(new Input.Received(packet.datagram(), packet.from()));
        return drain();
    }

    @Override
    public List<GossipPacket> advance(Duration step, int times) {
        for (int i = 0; i < times; i++) {
            now = now.plus(step);
            runRoundIfDue();
        }
        return drain();
    }

    private void runRoundIfDue() {
        if (now.compareTo(nextRound) >= 0) {
            nextRound = nextRound.plus(interval);
            perform(new Input.RoundDue());
        }
    }

    private void perform(Input input) {
        for (Effect effect : gossiper.handle(input, now.toNanos())) {
            if (effect instanceof Effect.Send send) {
                outbox.add(new GossipPacket(address(), send.target(), send.datagram()));
            }
        }
    }

    private List<GossipPacket> drain() {
        List<GossipPacket> packets = List.copyOf(outbox);
        outbox.clear();
        return packets;
    }

    @Override
    public NodeIdentity identity() {
        return gossiper.config().self();
    }

    @Override
    public ObservedCluster view() {
        ObservedCluster[] view = new ObservedCluster[1];
        access(state -> view[0] = ObservedCluster.of(state.snapshot()));
        return view[0];
    }

    EngineStats stats() {
        EngineStats[] stats = new EngineStats[1];
        access(state -> stats[0] = state.stats());
        return stats[0];
    }

    @Override
    public void set(String key, String value) {
        access(state -> state.set(key, value));
    }

    @Override
    public void setWithTtl(String key, String value) {
        access(state -> state.setWithTtl(key, value));
    }

    @Override
    public void delete(String key) {
        access(state -> state.delete(key));
    }

    @Override
    public void deleteAfterTtl(String key) {
        access(state -> state.deleteAfterTtl(key));
    }

    private void access(Consumer<ClusterAccess> action) {
        Step<Boolean> step = gossiper.withState(
                state -> {
                    action.accept(state);
                    return true;
                },
                now.toNanos());
        if (step.failure() != null) {
            throw step.failure();
        }
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return identity() + " (Java)";
    }
}
