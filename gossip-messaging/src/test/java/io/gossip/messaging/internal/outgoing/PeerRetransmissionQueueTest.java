/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.outgoing;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.connection.MessagingLimitsSnapshot;
import io.gossip.messaging.internal.frame.Frame;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PeerRetransmissionQueueTest {
    private static final PeerId SELF = new PeerId("self", 1, 1);
    private static final PeerId PEER = new PeerId("peer", 1, 1);
    private static final int MAX_MESSAGES = 100;
    private static final int MAX_BYTES = 64 << 10;

    private final PeerRetransmissionQueue queue = new PeerRetransmissionQueue(
            PEER, () -> new MessagingLimitsSnapshot(1_000, MAX_MESSAGES, MAX_BYTES, true, 1, 1, 1, 1, 1));

    @Test
    void evictionKeepsQueueWithinLimits() {
        List<SingleMessageDeliveryState> all = new ArrayList<>();
        List<SingleMessageDeliveryState> dropped = new ArrayList<>();
        for (int i = 1; i <= 10_000; i++) {
            SingleMessageDeliveryState message = message(i, i % 3 == 0 ? 5_000 : 10);
            all.add(message);
            dropped.addAll(queue.evictFor(message.bytes()));
            queue.add(message);

            assertThat(queue.size()).isLessThanOrEqualTo(MAX_MESSAGES);
            assertThat(queue.bytes()).isLessThanOrEqualTo(MAX_BYTES);
        }

        assertThat(dropped).isEqualTo(all.subList(0, 10_000 - queue.size()));
        assertThat(queue.removeAll()).isEqualTo(all.subList(dropped.size(), all.size()));
    }

    @Test
    void emptyQueueAcceptsOversizedMessage() {
        SingleMessageDeliveryState large = message(1, 2 * MAX_BYTES);

        assertThat(queue.hasCapacityFor(large.bytes())).isTrue();
        queue.add(large);
        assertThat(queue.hasCapacityFor(1)).isFalse();
        assertThat(queue.evictFor(1)).containsExactly(large);
        assertThat(queue.bytes()).isZero();
    }

    @Test
    void loweredLimitRemovesLargeMessagesAndRelinksPredecessors() {
        for (int i = 1; i <= 4; i++) {
            queue.add(message(i, i == 2 ? 5_000 : 10));
            queue.sent(i);
        }

        assertThat(queue.setMaxPayloadBytes(1_000)).hasSize(1);
        assertThat(queue.setMaxPayloadBytes(1_000)).isEmpty();

        queue.rewind();
        assertThat(Objects.requireNonNull(queue.next()).sequence()).isEqualTo(1);
        assertThat(queue.predecessorOf(3)).isEqualTo(1);
        assertThat(queue.accepts(message(5, 1_001))).isFalse();
        assertThat(queue.accepts(message(5, 1_000))).isTrue();
    }

    @Test
    void retransmissionRequestsKeepTheWindowOfAnIdleQueue() {
        for (int i = 0; i < 10; i++) {
            queue.shrinkWindow();
        }

        for (int i = 1; i <= MAX_MESSAGES; i++) {
            queue.add(message(i, 10));
            assertThat(queue.next()).isNotNull();
            queue.sent(i);
        }
    }

    private static SingleMessageDeliveryState message(long sequence, int bytes) {
        Frame.Data data = new Frame.Data(
                SELF, PEER, false, sequence, 0, Frame.Kind.PLAIN, 0, 0, false, Buffer.buffer(new byte[bytes]));
        return new SingleMessageDeliveryState(data, Set.of(PEER));
    }
}
