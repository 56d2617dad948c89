/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.MessagingCluster.inbox;
import static io.gossip.messaging.MessagingCluster.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.messaging.frame.PeerId;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a member that is partitioned, is declared dead, and recovers with the same identity. */
class DeadPeerRecoveryIT {
    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void deliversExactlyOnceWhenMemberIsBrieflyDead() {
        MessageNode a = cluster.start("a");
        MessageNode b = cluster.start("b");
        List<String> deliveredToA = inbox(a);
        List<String> deliveredToB = inbox(b);
        cluster.awaitPeers(1);
        PeerId before = RawFrameClient.id(a, "b");
        List<Future<?>> sent = new ArrayList<>();
        b.incoming().pause(); // so that some messages are received by b but not yet acknowledged
        IntStream.range(0, 1_500).forEach(i -> sent.add(a.direct("b", Buffer.buffer("" + i))));
        IntStream.range(0, 100).forEach(i -> sent.add(b.direct("a", Buffer.buffer("" + i))));
        Waiting.until(() -> Waiting.result(b.statistics()).incoming() >= 500, () -> "" + b.statistics());
        b.incoming().fetch(200);

        cluster.partition("b");
        cluster.setPhiThreshold(GossipNodeOptions.DEFAULT_PHI_THRESHOLD);
        Waiting.until(
                () -> a.peers().current().isEmpty() && b.peers().current().isEmpty(),
                () -> a.peers().current() + " " + b.peers().current());
        b.incoming().resume(); // delivers the buffered messages, but cannot acknowledge them
        Waiting.until(() -> Waiting.result(b.statistics()).incoming() == 0, () -> "" + b.statistics());
        long confirmedInAbsence = sent.stream().filter(Future::isComplete).count();
        cluster.heal();
        Waiting.result(Future.join(sent));
        cluster.setPhiThreshold(1_000);
        cluster.awaitPeers(1);
        Waiting.result(a.direct("b", Buffer.buffer("1500")));

        assertThat(confirmedInAbsence).as("the rest was retransmitted").isLessThan(1_600);
        assertThat(RawFrameClient.id(a, "b")).as("the same run").isEqualTo(before);
        assertThat(deliveredToB).containsExactlyElementsOf(numbers(1_501));
        assertThat(deliveredToA).containsExactlyElementsOf(numbers(100));
        assertThat(Waiting.result(b.statistics()).repeated())
                .as("duplicates detected")
                .isPositive();
    }
}
