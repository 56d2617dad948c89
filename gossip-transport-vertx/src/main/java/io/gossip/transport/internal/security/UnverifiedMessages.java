/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.core.identity.GossipAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** Messages of starts that have not answered yet; when there are too many, the oldest go. Confined. */
final class UnverifiedMessages {
    private static final int OVERHEAD_BYTES = 128;

    record Message(Random128 start, long counter, byte[] content, GossipAddress source) {
        int bytes() {
            return content.length + OVERHEAD_BYTES;
        }
    }

    private final int mostBytes;
    private final Deque<Message> messages = new ArrayDeque<>();
    private int bytes;

    UnverifiedMessages(int mostBytes) {
        this.mostBytes = mostBytes;
    }

    void add(Message message) {
        messages.addLast(message);
        bytes += message.bytes();
        while (bytes > mostBytes) {
            bytes -= messages.removeFirst().bytes();
        }
    }

    int size() {
        return messages.size();
    }

    /** {@return those of a start that came from an address, in their order; they wait no longer} */
    List<Message> take(Random128 start, GossipAddress source) {
        List<Message> taken = new ArrayList<>();
        for (Iterator<Message> all = messages.iterator(); all.hasNext(); ) {
            Message message = all.next();
            if (message.start().equals(start) && message.source().equals(source)) {
                taken.add(message);
                bytes -= message.bytes();
                all.remove();
            }
        }
        return taken;
    }
}
