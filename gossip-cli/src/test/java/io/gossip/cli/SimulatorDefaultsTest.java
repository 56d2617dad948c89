/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.detection.DetectorSettings;
import io.gossip.core.engine.GossipConfig;
import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.simulator.scenario.EngineSettings;
import io.gossip.simulator.scenario.Scenario;
import io.gossip.transport.GossipNodeOptions;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The simulator cannot depend on the node's options, so this module, which has both, checks that their defaults agree. */
final class SimulatorDefaultsTest {
    @Test
    void nodeDefaultsOfTheSimulatorAreThoseOfANode() {
        GossipNodeOptions node = new GossipNodeOptions();
        EngineSettings settings =
                Scenario.builder("defaults").build().withNodeDefaults().engine();
        GossipConfig engine = settings.config(new NodeIdentity("a", 1, GossipAddress.of(new byte[] {127, 0, 0, 1}, 1)))
                .build();

        // In a scenario, V2 stands for AUTO.
        assertThat(settings.protocol()).isEqualTo(ProtocolVersion.V2);
        assertThat(node.getProtocolVersion()).isEqualTo(ProtocolChoice.AUTO);
        assertThat(!settings.lifeLine().isZero()).isEqualTo(node.isLifeLine());
        assertThat(engine.profile()).isEqualTo(node.getProfile());
        assertThat(engine.gossipInterval()).hasMillis(node.getGossipIntervalMillis());
        assertThat(engine.fanout()).isEqualTo(node.getFanout());
        assertThat(engine.pushPause()).hasMillis(node.getPushPauseMillis());
        assertThat(engine.detector())
                .isEqualTo(new DetectorSettings(
                        node.getPhiThreshold(),
                        node.getSamplingWindow(),
                        Duration.ofMillis(node.getMaxIntervalMillis()),
                        Duration.ofMillis(node.getInitialIntervalMillis()),
                        node.getDetector()));
        assertThat(engine.tombstoneGrace()).hasMillis(node.getTombstoneGraceMillis());
        assertThat(engine.deadNodeGrace()).hasMillis(node.getDeadNodeGraceMillis());
        assertThat(engine.deadNodeMemory()).isEqualTo(node.getDeadNodeMemory());
        assertThat(engine.maxMembers()).isEqualTo(node.getMaxMembers());
        assertThat(engine.maxEntryBytes()).isEqualTo(node.getMaxEntryBytes());
        assertThat(engine.maxDatagramBytes()).isEqualTo(node.getMaxDatagramBytes());
        assertThat(engine.replyLimitBytes()).isEqualTo(node.getReplyLimitBytes());
        assertThat(engine.solicitedAnswersOnly()).isEqualTo(node.isSolicitedAnswersOnly());
    }
}
