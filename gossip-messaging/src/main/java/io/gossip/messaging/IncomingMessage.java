/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.function.BiFunction;

/**
 * A message received from another member.
 *
 * <p><b>Threads:</b> immutable.
 */
public final class IncomingMessage {
    private final Frame.Data data;
    private final BiFunction<Frame.Data, Buffer, Future<Void>> replier;

    IncomingMessage(Frame.Data data, BiFunction<Frame.Data, Buffer, Future<Void>> replier) {
        this.data = data;
        this.replier = replier;
    }

    /** {@return the member that sent the message} */
    public PeerId sender() {
        return data.source();
    }

    /** {@return the sequence number among all messages of the sender, unsigned and starting at 1} */
    public long sequence() {
        return data.sequence();
    }

    /** {@return the payload, which must not be modified} */
    public Buffer payload() {
        return data.payload();
    }

    /** {@return whether the message was sent to all members} */
    public boolean isBroadcast() {
        return data.isBroadcast();
    }

    /** {@return whether the sender expects a reply} */
    public boolean isRequest() {
        return data.kind() == Frame.Kind.REQUEST;
    }

    /**
     * Replies to a request. The requester uses only the first reply from each member.
     *
     * @param payload the reply; it is not copied and must not be modified afterwards
     * @return a future that completes when the requester has acknowledged the reply, or fails with a
     *     {@link DeliveryException}
     * @throws IllegalStateException if this message is not a request
     */
    public Future<Void> reply(Buffer payload) {
        if (!isRequest()) {
            throw new IllegalStateException(
                    "Cannot reply to " + this + ": it is not a request. Check isRequest() first.");
        }
        return replier.apply(data, payload);
    }

    @Override
    public String toString() {
        return data.toString();
    }
}
