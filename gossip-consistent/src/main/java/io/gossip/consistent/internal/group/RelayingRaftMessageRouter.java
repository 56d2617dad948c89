/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.ConsistentDataMessageCodec;
import java.util.function.BiConsumer;

/**
 * Sends messages directly or through a relay, and forwards those of other members. It keeps no state. Not thread-safe.
 */
public final class RelayingRaftMessageRouter {
    private final String self;
    private final RaftMemberEnvironment environment;
    private final BiConsumer<RaftMessageRoute, ConsistentDataMessage> receiver;

    /** Creates a router. {@code receiver} is given each message for this member, with the route back to its sender. */
    public RelayingRaftMessageRouter(
            String self,
            RaftMemberEnvironment environment,
            BiConsumer<RaftMessageRoute, ConsistentDataMessage> receiver) {
        this.self = self;
        this.environment = environment;
        this.receiver = receiver;
    }

    /** Sends a message. One for this member is delivered before the call returns. */
    public void send(RaftMessageRoute route, ConsistentDataMessage message) {
        String relay = route.relay();
        if (route.member().equals(self)) {
            receiver.accept(RaftMessageRoute.direct(self), message);
        } else if (relay == null) {
            environment.send(route.member(), ConsistentDataMessageCodec.write(message));
        } else {
            environment.send(
                    relay,
                    ConsistentDataMessageCodec.write(new ConsistentDataMessage.Forward(route.member(), message)));
        }
    }

    /** Decodes a message from another member, and delivers or forwards it. Reports and drops malformed ones. */
    public void received(String from, byte[] bytes) {
        ConsistentDataMessage message;
        try {
            message = ConsistentDataMessageCodec.read(bytes);
        } catch (IllegalArgumentException malformed) {
            environment.malformedMessage(from, String.valueOf(malformed.getMessage()));
            return;
        }
        if (message instanceof ConsistentDataMessage.Forward forward) {
            environment.send(
                    forward.target(),
                    ConsistentDataMessageCodec.write(new ConsistentDataMessage.Forwarded(from, forward.message())));
        } else if (message instanceof ConsistentDataMessage.Forwarded forwarded) {
            receiver.accept(new RaftMessageRoute(forwarded.origin(), from), forwarded.message());
        } else {
            receiver.accept(RaftMessageRoute.direct(from), message);
        }
    }
}
