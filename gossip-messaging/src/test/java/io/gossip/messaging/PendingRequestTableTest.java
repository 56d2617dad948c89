/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.outgoing.PendingRequestTable;
import io.gossip.messaging.internal.outgoing.SingleMessageDeliveryState;
import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PendingRequestTableTest {
    private static final PeerId SELF = new PeerId("self", 1, 1);
    private static final PeerId B = new PeerId("b", 1, 1);
    private static final PeerId C = new PeerId("c", 1, 1);

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final PendingRequestTable replies = new PendingRequestTable(vertx);

    @AfterEach
    void close() {
        Waiting.result(vertx.close());
    }

    // The reply arrives in the same event loop turn, before the timer can fire.
    @Test
    void completesWithPartialRepliesOnTimeout() {
        Map<PeerId, Buffer> received = ask(Duration.ofMillis(1), request -> {
            replies.received(B, request.sequence(), Buffer.buffer("here"));
            replies.received(B, request.sequence(), Buffer.buffer("once more"));
        });

        assertThat(received).containsOnlyKeys(B).containsValue(Buffer.buffer("here"));
    }

    @Test
    void doesNotWaitForPeerThatRequestDidNotReach() {
        Map<PeerId, Buffer> received = ask(Duration.ofDays(1), request -> {
            request.giveUp(C, new DeliveryException(DeliveryException.Reason.PEER_GONE, "left"));
            request.acknowledge();
            replies.received(B, request.sequence(), Buffer.buffer("here"));
        });

        assertThat(received).containsOnlyKeys(B);
    }

    /** The events that follow a request to both peers, within one event loop turn. */
    private interface Events {
        void take(SingleMessageDeliveryState request);
    }

    private Map<PeerId, Buffer> ask(Duration timeout, Events events) {
        Frame.Data data =
                new Frame.Data(SELF, null, true, 7, 0, Frame.Kind.REQUEST, 0, 0, false, Buffer.buffer("who is there"));
        Promise<Map<PeerId, Buffer>> done = Promise.promise();
        context.runOnContext(turn -> {
            SingleMessageDeliveryState request = new SingleMessageDeliveryState(data, Set.of(B, C));
            Future<Map<PeerId, Buffer>> outcome = replies.await(request, Set.of(B, C), timeout);
            events.take(request);
            outcome.onComplete(done);
        });
        return Waiting.result(done.future());
    }
}
