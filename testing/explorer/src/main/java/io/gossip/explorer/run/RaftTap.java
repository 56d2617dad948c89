/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.group.RaftMessageRoute;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.ConsistentDataMessageCodec;
import io.gossip.transport.internal.peer.BestEffortPeerChannel;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.BiConsumer;

/**
 * Reports the messages of a group member as they pass its router and its channel, and passes them on unchanged. The simulated network
 * would show neither those that a member sends to itself, nor any through TLS.
 */
final class RaftTap {
    /** Larger requests, entries and snapshots would take long to decode, and reveal nothing that the next heartbeat does not. */
    private static final int LARGE_BYTES = 4_096;

    private static final byte RAFT_CODE = 0;
    private static final byte CALL_CODE = 1;
    private static final byte REPLY_CODE = 2;

    /** Is called before the message goes on. */
    interface Listener {
        /** Notes a Raft message or a reply for another process. */
        void written(String target, byte[] bytes);

        /** Notes such a message from another process. */
        void read(String sender, byte[] bytes);

        /** Notes a message of this member, which may be for itself or go through a relay. */
        void sent(String target, ConsistentDataMessage message);

        void received(String origin, ConsistentDataMessage message);
    }

    private RaftTap() {}

    @SuppressWarnings("unchecked") // the type of the field
    static void install(RaftGroupMember member, String self, Listener listener) {
        Object router = Fields.get(member, "router");
        Object environment = Fields.get(router, "environment");
        InvocationHandler sends = (proxy, method, arguments) -> {
            if (method.getName().equals("send")) {
                report((String) arguments[0], (byte[]) arguments[1], listener);
            }
            try {
                return method.invoke(environment, arguments);
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        };
        Class<?> type = RaftMemberEnvironment.class;
        Fields.set(router, "environment", Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, sends));

        var receiver = (BiConsumer<RaftMessageRoute, ConsistentDataMessage>) Fields.get(router, "receiver");
        Fields.set(router, "receiver", (BiConsumer<RaftMessageRoute, ConsistentDataMessage>) (route, message) -> {
            if (route.member().equals(self)) {
                listener.sent(self, message);
            }
            listener.received(route.member(), message);
            receiver.accept(route, message);
        });

        Object channel = Fields.get(environment, "channel");
        var reader = (BestEffortPeerChannel.Receiver) Fields.get(channel, "receiver");
        Fields.set(channel, "receiver", (BestEffortPeerChannel.Receiver) (sender, bytes) -> {
            if (isTracked(bytes)) {
                listener.read(sender.toString(), bytes);
            }
            reader.received(sender, bytes);
        });
    }

    /** A member sends its first requests in the task that creates it, and so before the tap. */
    private static boolean isTracked(byte[] bytes) {
        return bytes[0] == RAFT_CODE || bytes[0] == REPLY_CODE;
    }

    private static void report(String target, byte[] bytes, Listener listener) {
        if (isTracked(bytes)) {
            listener.written(target, bytes);
        }
        if (bytes.length > LARGE_BYTES && (bytes[0] == RAFT_CODE || bytes[0] == CALL_CODE)) {
            return;
        }
        ConsistentDataMessage message = ConsistentDataMessageCodec.read(bytes);
        if (message instanceof ConsistentDataMessage.Forward forward) {
            listener.sent(forward.target(), forward.message());
        } else if (!(message instanceof ConsistentDataMessage.Forwarded)) {
            listener.sent(target, message);
        }
    }
}
