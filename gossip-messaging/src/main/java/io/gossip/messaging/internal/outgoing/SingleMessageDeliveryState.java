/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.outgoing;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The delivery state of one message: its outstanding acknowledgements, and the receivers for which it failed. The message is
 * acknowledged or failed exactly once per receiver, because either event removes it from that receiver's queue.
 */
public final class SingleMessageDeliveryState {
    private final Frame.Data data;
    private final Set<PeerId> receivers;
    private final Promise<SingleMessageDeliveryState> outcome = Promise.promise();
    private int missing;
    private Map<PeerId, RuntimeException> failed = Map.of(); // replaced by a mutable map at the first failure

    /** Creates a message from the fields that all of its frames share. */
    public SingleMessageDeliveryState(Frame.Data data, Set<PeerId> receivers) {
        this.data = data;
        this.receivers = receivers;
        this.missing = receivers.size();
    }

    public long sequence() {
        return data.sequence();
    }

    /** Returns the size that counts against the queue limit. */
    public int bytes() {
        return data.payload().length() + FrameCodec.MIN_DATA_BYTES;
    }

    public int payloadBytes() {
        return data.payload().length();
    }

    public boolean isBroadcast() {
        return data.isBroadcast();
    }

    /**
     * Builds a frame for this message.
     *
     * @param target the receiver, or null for all members
     * @param previous the sequence number that the receiver must have accepted first
     */
    public Frame.Data frame(@Nullable PeerId target, long previous) {
        return new Frame.Data(
                data.source(),
                target,
                data.isBroadcast(),
                data.sequence(),
                previous,
                data.kind(),
                data.replyTo(),
                0,
                data.subscribersOnly(),
                data.payload());
    }

    /** Returns a future that completes with this message when no receiver is outstanding. It never fails. */
    public Future<SingleMessageDeliveryState> outcome() {
        return outcome.future();
    }

    public int missing() {
        return missing;
    }

    public void acknowledge() {
        missing--;
        settle();
    }

    /** Records that the message failed for one receiver. */
    public void giveUp(PeerId peer, RuntimeException cause) {
        if (failed.isEmpty()) {
            failed = new HashMap<>();
        }
        failed.put(peer, cause);
        missing--;
        settle();
    }

    /**
     * Completes the outcome if no receiver is outstanding. The sender calls it once, in case there are no receivers.
     */
    public void settle() {
        if (missing == 0) {
            outcome.tryComplete(this);
        }
    }

    /** Returns the receivers for which the message failed, with the causes. */
    public Map<PeerId, RuntimeException> failed() {
        return failed;
    }

    /** Returns the receivers that acknowledged the message. Valid only after the outcome has completed. */
    public Set<PeerId> confirmed() {
        if (failed.isEmpty()) {
            return receivers;
        }
        Set<PeerId> confirmed = new HashSet<>(receivers);
        confirmed.removeAll(failed.keySet());
        return confirmed;
    }
}
