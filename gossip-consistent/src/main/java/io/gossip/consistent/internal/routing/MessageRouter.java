/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.routing;

import io.gossip.consistent.internal.group.GroupEnvironment;
import io.gossip.consistent.internal.message.GroupMessage;
import io.gossip.consistent.internal.message.GroupMessageCodec;
import java.util.function.BiConsumer;

/**
 * Sends messages directly or through a relay, and forwards those of other members. It keeps no state. Not thread-safe.
 */
public final class MessageRouter {
    private final String self;
    private final GroupEnvironment environment;
    private final BiConsumer<MessageRoute, GroupMessage> receiver;

    /** Creates a router. {@code receiver} is given each message for this member, with the route back to its sender. */
    public MessageRouter(String self, GroupEnvironment environment, BiConsumer<MessageRoute, GroupMessage> receiver) {
        this.self = self;
        this.environment = environment;
        this.receiver = receiver;
    }

    /** Sends a message. One for this member is delivered before the call returns. */
    public void send(MessageRoute route, GroupMessage message) {
        String relay = route.relay();
        if (route.member().equals(self)) {
            receiver.accept(MessageRoute.direct(self), message);
        } else if (relay == null) {
            environment.send(route.member(), GroupMessageCodec.write(message));
        } else {
            environment.send(relay, GroupMessageCodec.write(new GroupMessage.Forward(route.member(), message)));
        }
    }

    /** Decodes a message from another member, and delivers or forwards it. Malformed messages are dropped. */
    public void received(String from, byte[] bytes) {
        GroupMessage message = GroupMessageCodec.read(bytes);
        if (message instanceof GroupMessage.Forward forward) {
            environment.send(
                    forward.target(), GroupMessageCodec.write(new GroupMessage.Forwarded(from, forward.message())));
        } else if (message instanceof GroupMessage.Forwarded forwarded) {
            receiver.accept(new MessageRoute(forwarded.origin(), from), forwarded.message());
        } else if (message != null) {
            receiver.accept(MessageRoute.direct(from), message);
        }
    }
}
