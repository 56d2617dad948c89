/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.outgoing;

import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.FrameCodec;
import io.gossip.messaging.frame.PeerId;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One message on its way: how many have not confirmed it yet, and for whom it was given up. Each receiver does one of the two, and does it
 * once: the ledger that says so no longer has the message.
 */
public final class OutgoingMessage {
    private final Frame.Data data;
    private final Set<PeerId> receivers;
    private final Promise<OutgoingMessage> outcome = Promise.promise();
    private int missing;
    private Map<PeerId, RuntimeException> failed = Map.of(); // a map of its own when there is the first

    /** A message with what its frames have in common. */
    public OutgoingMessage(Frame.Data data, Set<PeerId> receivers) {
        this.data = data;
        this.receivers = receivers;
        this.missing = receivers.size();
    }

    public long sequence() {
        return data.sequence();
    }

    /** How much room it takes. */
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
     * What is said to one, or to all.
     *
     * @param target whom it is for; null for all
     * @param previous what the receiver must have got before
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

    /** Completes with this message when nobody is missing any longer; never fails. */
    public Future<OutgoingMessage> outcome() {
        return outcome.future();
    }

    public int missing() {
        return missing;
    }

    public void confirm() {
        missing--;
        settle();
    }

    /** Another one is not waited for any longer. */
    public void giveUp(PeerId peer, RuntimeException why) {
        if (failed.isEmpty()) {
            failed = new HashMap<>();
        }
        failed.put(peer, why);
        missing--;
        settle();
    }

    /** Completes the outcome if nobody is missing; to be called once by itself when a message is for nobody. */
    public void settle() {
        if (missing == 0) {
            outcome.tryComplete(this);
        }
    }

    /** For whom it was given up, and why. */
    public Map<PeerId, RuntimeException> failed() {
        return failed;
    }

    /** Once nobody is missing: who confirmed it. */
    public Set<PeerId> confirmed() {
        if (failed.isEmpty()) {
            return receivers;
        }
        Set<PeerId> confirmed = new HashSet<>(receivers);
        confirmed.removeAll(failed.keySet());
        return confirmed;
    }
}
