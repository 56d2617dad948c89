/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.VirtualCluster.Node;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When a member removes one that died before it joined. The grace period is 60 s. */
class InheritedAgeTest {
    private final VirtualCluster cluster = new VirtualCluster(7);
    private ProtocolChoice protocol = ProtocolChoice.V2;
    private int started;

    private Node start(int seedPort) {
        started++;
        Node node = cluster.start(
                "m" + started,
                started,
                started,
                Map.of(),
                config -> config.protocolVersion(protocol).quickStart(true).deadNodeGrace(Duration.ofSeconds(60)),
                seedPort);
        announce(node, ReservedKeys.CAN, Member.AGES);
        return node;
    }

    private static void announce(Node node, String key, String value) {
        node.with(access -> access.setReserved(key, Optional.of(value)));
    }

    private void seconds(int count) {
        cluster.run(Duration.ofSeconds(count));
    }

    /** {@return a member that stopped 20 s ago} */
    private Node lose() {
        Node lost = start(1);
        seconds(2);
        lost.stop();
        seconds(20);
        return lost;
    }

    private static boolean lists(Node node, Node dead) {
        return node.with(ClusterAccess::deadNodes).contains(dead.identity());
    }

    @ParameterizedTest
    @EnumSource(names = {"V0", "V2"})
    void theAgeOutlastsAllMembersThatSawTheLoss(ProtocolChoice choice) {
        protocol = choice;
        Node last = start(1);
        Node lost = lose();
        for (int i = 0; i < 3; i++) {
            Node next = start(last.address.port());
            seconds(3);
            last.stop();
            last = next;
        }

        seconds(30);
        assertThat(lists(last, lost)).isTrue();
        seconds(5);
        assertThat(lists(last, lost)).isFalse();
    }

    @Test
    void moreAgesThanFitIntoAReportArriveInTurn() {
        start(1);
        List<Node> lost = Stream.generate(() -> start(1)).limit(45).toList();
        seconds(1);
        lost.forEach(Node::stop);
        seconds(20);
        Node joiner = start(1);

        seconds(35);
        assertThat(joiner.with(ClusterAccess::deadNodes)).hasSize(45);
        seconds(15);
        assertThat(joiner.with(ClusterAccess::deadNodes)).isEmpty();
    }

    @Test
    void oneMemberReportsAndOnlyAfterAJoin() {
        Node oldest = start(1);
        Node other = start(1);
        lose();
        assertThat(oldest.valueOf(oldest, ReservedKeys.DEAD)).isNull();

        start(2);
        seconds(5);
        assertThat(oldest.valueOf(oldest, ReservedKeys.DEAD)).hasLineCount(1);
        assertThat(other.valueOf(other, ReservedKeys.DEAD)).isNull();
        seconds(30);
        assertThat(oldest.valueOf(oldest, ReservedKeys.DEAD)).isEmpty();
    }

    @Test
    void nothingIsInheritedInAMixedCluster() {
        start(1);
        announce(start(1), ReservedKeys.CAN, Member.ARCHIVE);
        Node lost = lose();
        Node joiner = start(1);

        seconds(59);

        assertThat(lists(joiner, lost)).isTrue();
    }

    @Test
    void aGreaterHeartbeatEndsTheInheritedAge() {
        start(1);
        Node lost = lose();
        Node joiner = start(1);
        seconds(2);
        long last =
                lost.with(access -> access.node(lost.identity())).orElseThrow().heartbeat();

        cluster.scriptedPeer(1).syn(joiner, VirtualCluster.entry(lost.identity(), last + 1));
        seconds(57);

        assertThat(lists(joiner, lost)).isTrue();
    }

    @Test
    void aReportNeverShortensAnObservationAndMalformedLinesAreSkipped() {
        Node witness = start(1);
        Node author = start(1);
        Node lost = lose();
        Node joiner = start(1);
        seconds(2);

        String name = Long.toHexString(lost.identity().fingerprint());
        announce(author, ReservedKeys.DEAD, "x y z\n\n1\n" + name + " 100000 " + Long.MAX_VALUE);
        seconds(2);

        assertThat(lists(witness, lost)).isTrue();
        assertThat(lists(joiner, lost)).isFalse();
    }
}
