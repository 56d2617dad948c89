/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.outgoing;

import io.gossip.messaging.frame.PeerId;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The requests that are waiting for replies. Confined to one event loop. */
public final class PendingRequestTable {
    private final Vertx vertx;
    private final Map<Long, Pending> bySequence = new HashMap<>();

    private final class Pending {
        private final long sequence;
        private final Set<PeerId> missing;
        private final Set<PeerId> unreachable = new HashSet<>();
        private final Map<PeerId, Buffer> replies = new HashMap<>();
        private final Promise<Map<PeerId, Buffer>> outcome = Promise.promise();
        private final TimerHandle timer;

        Pending(long sequence, Set<PeerId> asked, Duration timeout) {
            this.sequence = sequence;
            this.missing = new HashSet<>(asked);
            timer = TimerHandleFactory.setTimer(vertx, timeout.toMillis(), this::finish);
        }

        void settle() {
            if (unreachable.containsAll(missing)) {
                timer.cancel();
                finish();
            }
        }

        void finish() {
            bySequence.remove(sequence);
            outcome.tryComplete(replies);
        }
    }

    /** Creates an instance with no pending requests. */
    public PendingRequestTable(Vertx vertx) {
        this.vertx = vertx;
    }

    /**
     * Waits for the replies to a request.
     *
     * @param asked the receivers of the request; those for which it fails are not waited for
     * @return the replies, once each receiver has replied or failed, or when the timeout expires; never fails
     */
    public Future<Map<PeerId, Buffer>> await(SingleMessageDeliveryState request, Set<PeerId> asked, Duration timeout) {
        Pending pending = new Pending(request.sequence(), asked, timeout);
        bySequence.put(request.sequence(), pending);
        request.outcome().onSuccess(settled -> {
            pending.unreachable.addAll(settled.failed().keySet());
            pending.settle();
        });
        pending.settle();
        return pending.outcome.future();
    }

    /** Records a reply. Duplicate and late replies are ignored. */
    public void received(PeerId from, long replyTo, Buffer payload) {
        Pending pending = bySequence.get(replyTo);
        if (pending != null && pending.missing.remove(from)) {
            pending.replies.put(from, payload);
            pending.settle();
        }
    }

    /** Completes all pending requests with the replies received so far. */
    public void close() {
        Set.copyOf(bySequence.values()).forEach(pending -> {
            pending.timer.cancel();
            pending.finish();
        });
    }
}
