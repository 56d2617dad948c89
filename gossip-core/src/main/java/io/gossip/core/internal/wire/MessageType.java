/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import org.jspecify.annotations.Nullable;

/** The message type in the header, which determines the parts that follow. */
public enum MessageType {
    /** The first message of a handshake, with a digest and a cluster id. */
    SYN(0),
    /** The response to a SYN, with a digest and a delta. */
    SYN_ACK(1),
    /** The last message of a handshake, with a delta. */
    ACK(2),
    /** The rejection of a SYN with a different cluster id. It has no body. */
    BAD_CLUSTER(3);

    private final int code;

    MessageType(int code) {
        this.code = code;
    }

    /** {@return the type byte of the header, 0 to 3} */
    public int code() {
        return code;
    }

    static @Nullable MessageType ofCode(int code) {
        return switch (code) {
            case 0 -> SYN;
            case 1 -> SYN_ACK;
            case 2 -> ACK;
            case 3 -> BAD_CLUSTER;
            default -> null;
        };
    }
}
