/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.message.Message;
import io.gossip.core.internal.wire.Envelope;
import io.gossip.core.internal.wire.IdentityTable;
import io.gossip.core.internal.wire.MessageCodec;
import io.gossip.core.reconcile.Digest;
import io.gossip.core.wire.ProtocolVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests heartbeats with authenticated senders, where increases skip validation but must still reach every consumer. */
@ParameterizedClass
@EnumSource(ProtocolVersion.class)
class AuthenticatedClusterTest {
    private static final int MEMBERS = 8;

    private final VirtualCluster cluster = new VirtualCluster(1);
    private final List<VirtualCluster.Node> nodes = new ArrayList<>();
    private final ProtocolVersion protocol;

    AuthenticatedClusterTest(ProtocolVersion protocol) {
        this.protocol = protocol;
    }

    @BeforeEach
    void runForThousandsOfHeartbeats() {
        for (int port = 1; port <= MEMBERS; port++) {
            nodes.add(start(port));
        }
        runRounds(400);
        nodes.forEach(node -> node.effects.clear());
    }

    @Test
    void readersSeeTheLatestHeartbeats() {
        for (VirtualCluster.Node owner : nodes.subList(1, MEMBERS)) {
            long own = owner.with(access -> access.node(access.self()))
                    .orElseThrow()
                    .heartbeat();
            assertThat(own - heartbeat(nodes.get(0), owner)).isBetween(0L, 40L);
        }
    }

    @Test
    @SuppressWarnings("JUnitMethodInvoked") // it repeats another test in its own setup
    void heartbeatsContinueAfterAuthenticationIsDisabled() {
        nodes.forEach(node -> node.reconfigure(settings -> settings.authenticated(false)));

        readersSeeTheLatestHeartbeats();
        runRounds(50);
        assertNoMemberDeclaredDead();
    }

    @ParameterizedTest
    @ValueSource(longs = {500, 1_000, 1_001, 1L << 32, 1L << 40, Long.MIN_VALUE})
    @Tag("slow")
    @SuppressWarnings("JUnitMethodInvoked") // it repeats another test in its own setup
    void recoversFromHeartbeatForgedBeforeAuthentication(long lead) {
        VirtualCluster.Node fooled = nodes.get(0);
        VirtualCluster.Node victim = nodes.get(1);
        Digest forgery = Digest.of(List.of(VirtualCluster.entry(victim.identity(), heartbeat(fooled, victim) + lead)));
        Message syn = new Message.Syn(forgery, fooled.engine.config().clusterId());
        fooled.reconfigure(settings -> settings.authenticated(false));
        fooled.handle(new Input.Received(
                new MessageCodec(0, new IdentityTable()).encode(new Envelope(ProtocolVersion.V0, syn)),
                victim.address));
        assertThat(heartbeat(fooled, victim)).isEqualTo(forgery.heartbeat(0));

        fooled.reconfigure(settings -> settings.authenticated(true));
        runRounds(50);

        readersSeeTheLatestHeartbeats();
        assertNoMemberDeclaredDead();
    }

    @Test
    void staleHeartbeatsKeepNoMemberLive() {
        nodes.remove(MEMBERS - 1).stop();

        runRounds(15);

        assertThat(nodes).allSatisfy(node -> assertThat(node.live()).hasSize(MEMBERS - 1));
    }

    @Test
    void memberRestartedInSameGenerationStaysLive() {
        nodes.remove(MEMBERS - 1).stop();
        start(MEMBERS);

        runRounds(50);

        assertNoMemberDeclaredDead();
    }

    @Test
    void sendsSynInReturnOnlyToMembersThatAreNotLive() {
        VirtualCluster.Node asked = nodes.get(0);
        VirtualCluster.Node silent = nodes.get(1);
        silent.handle(new Input.GossipRequested(asked.address));
        Effect.Send syn = requests(silent).get(0);
        silent.stop();
        runRounds(15);
        assertThat(requests(asked)).isEmpty();

        asked.handle(new Input.Received(syn.datagram(), silent.address));

        assertThat(requests(asked)).extracting(Effect.Send::target).containsExactly(silent.address);
    }

    private VirtualCluster.Node start(int port) {
        return cluster.start(
                "n" + port,
                1,
                port,
                Map.of(),
                settings -> settings.authenticated(true).quickStart(true).protocolVersion(protocol),
                1);
    }

    private static long heartbeat(VirtualCluster.Node reader, VirtualCluster.Node owner) {
        return reader.with(ClusterAccess::vitals).stream()
                .filter(member -> member.identity().equals(owner.identity()))
                .findAny()
                .orElseThrow()
                .heartbeat();
    }

    private void runRounds(int rounds) {
        cluster.run(VirtualCluster.INTERVAL.multipliedBy(rounds));
    }

    private static List<Effect.Send> requests(VirtualCluster.Node node) {
        return node.effects.stream()
                .filter(effect -> effect instanceof Effect.Send send && send.purpose() == Effect.Purpose.REQUESTED)
                .map(Effect.Send.class::cast)
                .toList();
    }

    private void assertNoMemberDeclaredDead() {
        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.live()).hasSize(MEMBERS);
            assertThat(node.effects)
                    .noneMatch(effect -> effect instanceof Effect.Changed changed
                            && changed.event() instanceof ClusterEvent.MemberDead);
        });
    }
}
