/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.core.identity.GossipAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * A bounded queue of messages whose senders have not yet responded to their challenge. When it is full, the oldest are
 * dropped. Not thread-safe.
 */
final class UnverifiedSenderDatagramQueue {
    private static final int OVERHEAD_BYTES = 128;

    record Message(Random128 session, long counter, byte[] content, GossipAddress source) {
        int bytes() {
            return content.length + OVERHEAD_BYTES;
        }
    }

    private final int maxBytes;
    private final Deque<Message> messages = new ArrayDeque<>();
    private int bytes;

    UnverifiedSenderDatagramQueue(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    void add(Message message) {
        messages.addLast(message);
        bytes += message.bytes();
        while (bytes > maxBytes) {
            bytes -= messages.removeFirst().bytes();
        }
    }

    int size() {
        return messages.size();
    }

    /** Removes and returns the messages of a session that came from an address, in order. */
    List<Message> take(Random128 session, GossipAddress source) {
        List<Message> taken = new ArrayList<>();
        for (Iterator<Message> all = messages.iterator(); all.hasNext(); ) {
            Message message = all.next();
            if (message.session().equals(session) && message.source().equals(source)) {
                taken.add(message);
                bytes -= message.bytes();
                all.remove();
            }
        }
        return taken;
    }
}
