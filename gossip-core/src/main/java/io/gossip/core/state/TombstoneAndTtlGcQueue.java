/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import org.jspecify.annotations.Nullable;

/**
 * The tombstones and expiring values that await garbage collection, oldest first. Adding at the current time, removing
 * and peeking take constant time. An overwritten entry is removed immediately, so the queue never holds more tickets
 * than there are such entries.
 */
final class TombstoneAndTtlGcQueue {
    /** The list node of one queued entry. */
    static final class Ticket {
        final NodeState owner;
        final StoredEntry entry;
        final long sinceNanos;
        private @Nullable TombstoneAndTtlGcQueue queue;
        private @Nullable Ticket earlier;
        private @Nullable Ticket later;

        Ticket(NodeState owner, StoredEntry entry, long sinceNanos) {
            this.owner = owner;
            this.entry = entry;
            this.sinceNanos = sinceNanos;
        }

        boolean isDue(long graceNanos, long nowNanos) {
            return nowNanos - sinceNanos >= graceNanos;
        }

        @Nullable
        Ticket later() {
            return later;
        }

        /** Removes the ticket from its queue, if it is in one. */
        void unlink() {
            if (queue != null) {
                queue.link(earlier, later);
                queue = null;
                earlier = null;
                later = null;
            }
        }
    }

    private @Nullable Ticket first;
    private @Nullable Ticket last;

    /** Inserts a ticket in time order. The loop ends immediately unless the caller's clock ran backwards. */
    void add(Ticket ticket) {
        Ticket before = last;
        while (before != null && before.sinceNanos - ticket.sinceNanos > 0) {
            before = before.earlier;
        }
        Ticket after = before == null ? first : before.later;
        link(before, ticket);
        link(ticket, after);
        ticket.queue = this;
    }

    @Nullable
    Ticket first() {
        return first;
    }

    private void link(@Nullable Ticket earlier, @Nullable Ticket later) {
        if (earlier == null) {
            first = later;
        } else {
            earlier.later = later;
        }
        if (later == null) {
            last = earlier;
        } else {
            later.earlier = earlier;
        }
    }
}
