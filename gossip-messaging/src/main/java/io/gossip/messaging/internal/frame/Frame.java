/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.frame;

import io.gossip.messaging.frame.PeerId;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The unit of data on a messaging connection. */
public sealed interface Frame {
    /**
     * The first frame in each direction, which identifies its sender.
     *
     * @param role the role of the sender on this connection
     * @param clusterId the cluster of the sender; the receiver rejects any cluster but its own
     * @param peer the id of the sender
     */
    record Hello(Role role, String clusterId, PeerId peer) implements Frame {}

    /**
     * An application message.
     *
     * @param source the original sender
     * @param target the receiver of this copy, or null for all members
     * @param isBroadcast whether the message is a broadcast, even if this copy has a target
     * @param sequence the sequence number among all messages of the source, starting at 1
     * @param previous the sequence number of the preceding message to the same receiver, or 0 if there is none. A
     *     receiver that has not accepted the predecessor drops this frame
     * @param kind whether this is a plain message, a request or a reply
     * @param replyTo the sequence number of the request if this is a reply, and 0 otherwise
     * @param hops the number of proxies that have forwarded it, from 0 to 255
     * @param subscribersOnly whether a proxy forwards this broadcast only to its subscribers and to other proxies,
     *     because the source reaches all other members directly
     * @param payload the application data, which is not copied
     */
    record Data(
            PeerId source,
            @Nullable PeerId target,
            boolean isBroadcast,
            long sequence,
            long previous,
            Kind kind,
            long replyTo,
            int hops,
            boolean subscribersOnly,
            Buffer payload)
            implements Frame {
        /**
         * Validates the target.
         *
         * @throws IllegalArgumentException if the message has no target and is not a broadcast
         */
        public Data {
            if (target == null && !isBroadcast) {
                throw new IllegalArgumentException("A message that is not a broadcast must have a target");
            }
        }

        /** {@return a copy of this message with the hop count increased by one} */
        public Data passedOn() {
            return new Data(
                    source, target, isBroadcast, sequence, previous, kind, replyTo, hops + 1, subscribersOnly, payload);
        }

        @Override
        public String toString() { // omits the payload, which may be large or confidential
            return "Data[" + source + " -> " + (target == null ? "all" : target) + " #"
                    + Long.toUnsignedString(sequence) + " " + kind + " hops=" + hops + " payload=" + payload.length()
                    + " bytes]";
        }
    }

    /** The part that a message plays in request-response. */
    enum Kind {
        /** A message that expects no reply. */
        PLAIN(0),
        /** A message that expects a reply. */
        REQUEST(1),
        /** The reply to a request. */
        REPLY(2);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /** {@return the code on the wire} */
        int code() {
            return code;
        }
    }

    /**
     * An acknowledgement that messages were delivered to the application.
     *
     * @param receiver the member that received the messages
     * @param sender the member that sent them, to which this frame travels
     * @param hops the number of proxies that have forwarded it, from 0 to 255
     * @param sequences up to {@value FrameCodec#MAX_ACKED} sequence numbers, which are not copied. An empty array
     *     reports a gap and requests the retransmission of all unacknowledged messages
     */
    record Ack(PeerId receiver, PeerId sender, int hops, long[] sequences) implements Frame {
        /** {@return a copy of this acknowledgement with the hop count increased by one} */
        public Ack passedOn() {
            return new Ack(receiver, sender, hops + 1, sequences);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Ack ack
                    && receiver.equals(ack.receiver)
                    && sender.equals(ack.sender)
                    && hops == ack.hops
                    && Arrays.equals(sequences, ack.sequences);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(sequences);
        }

        @Override
        public String toString() {
            return "Ack[" + receiver + " -> " + sender + " " + sequences.length + " messages]";
        }
    }

    /** A keep-alive frame. It is sent on an idle connection, even while its sender has paused reading. */
    record Alive() implements Frame {}

    /**
     * The last frame before a connection is closed deliberately.
     *
     * @param reason the reason, as one line for the log
     */
    record Goodbye(String reason) implements Frame {}
}
