/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.frame;

/** The kind of endpoint that a peer announces in its hello: a member, a subscriber or a proxy. */
public enum Role {
    /** A member that sends its own messages and reaches other members without this connection. */
    MEMBER(0),
    /** A member whose entire traffic goes through the proxy to which it connects. */
    SUBSCRIBER(1),
    /** A proxy, which forwards the messages of other members. */
    PROXY(2);

    private final int code;

    Role(int code) {
        this.code = code;
    }

    /** {@return the code on the wire} */
    int code() {
        return code;
    }
}
