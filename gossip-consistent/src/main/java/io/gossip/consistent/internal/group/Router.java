/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.consistent.internal.message.Message;
import io.gossip.consistent.internal.message.MessageCodec;
import java.util.function.BiConsumer;

/**
 * Sends messages directly or through a relay, and forwards those of other members. It keeps no state. Not thread-safe.
 */
final class Router {
    private final String self;
    private final Environment environment;
    private final BiConsumer<Route, Message> receiver;

    /** Creates a router. {@code receiver} is given each message for this member, with the route back to its sender. */
    Router(String self, Environment environment, BiConsumer<Route, Message> receiver) {
        this.self = self;
        this.environment = environment;
        this.receiver = receiver;
    }

    /** Sends a message. One for this member is delivered before the call returns. */
    void send(Route route, Message message) {
        String relay = route.relay();
        if (route.member().equals(self)) {
            receiver.accept(Route.direct(self), message);
        } else if (relay == null) {
            environment.send(route.member(), MessageCodec.write(message));
        } else {
            environment.send(relay, MessageCodec.write(new Message.Forward(route.member(), message)));
        }
    }

    /** Decodes a message from another member, and delivers or forwards it. Malformed messages are dropped. */
    void received(String from, byte[] bytes) {
        Message message = MessageCodec.read(bytes);
        if (message instanceof Message.Forward forward) {
            environment.send(forward.target(), MessageCodec.write(new Message.Forwarded(from, forward.message())));
        } else if (message instanceof Message.Forwarded forwarded) {
            receiver.accept(new Route(forwarded.origin(), from), forwarded.message());
        } else if (message != null) {
            receiver.accept(Route.direct(from), message);
        }
    }
}
