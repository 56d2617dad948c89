/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What one write said about one key of a shared map. The later of two writes holds, everywhere.
 *
 * @param time a {@linkplain #after hybrid clock}: wall time, but always later than what it replaces
 * @param expiresAtMillis wall time from which it no longer holds; {@link Long#MAX_VALUE} for never
 * @param value the value as text; null if the key was removed
 */
record SharedEntry(
        long time, long expiresAtMillis, @Nullable String value) {
    private static final int RADIX = 36;

    /** 2^12 writes a millisecond before time runs ahead; it lasts for 70,000 years. */
    private static final int COUNTER_BITS = 12;

    /** Of two writes at one time all members must choose the same: a removal, else the greater value. */
    private static final Comparator<SharedEntry> ORDER = Comparator.comparingLong(SharedEntry::time)
            .thenComparing(entry -> entry.value == null)
            .thenComparing(SharedEntry::write);

    /** {@return a time for a write that replaces another one} */
    static long after(@Nullable SharedEntry former, long nowMillis) {
        return Math.max(nowMillis << COUNTER_BITS, former == null ? 0 : former.time + 1);
    }

    long writtenAtMillis() {
        return time >> COUNTER_BITS;
    }

    long visibleUntilMillis() {
        return value == null ? Long.MIN_VALUE : expiresAtMillis;
    }

    boolean isVisible(long nowMillis) {
        return nowMillis < visibleUntilMillis();
    }

    /** {@return whether this one holds and not the other} */
    boolean isLaterThan(SharedEntry other) {
        return !equals(other) && ORDER.compare(this, other) > 0;
    }

    String write() {
        String expiry = expiresAtMillis == Long.MAX_VALUE ? "" : Long.toString(expiresAtMillis, RADIX);
        return Long.toString(time, RADIX) + " " + expiry + " " + (value == null ? "-" : "=" + value);
    }

    /** {@return the entry; empty if the text is none} */
    static Optional<SharedEntry> read(String text) {
        String[] parts = text.split(" ", 3);
        if (parts.length < 3 || parts[2].isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new SharedEntry(
                    Long.parseLong(parts[0], RADIX),
                    parts[1].isEmpty() ? Long.MAX_VALUE : Long.parseLong(parts[1], RADIX),
                    parts[2].charAt(0) == '=' ? parts[2].substring(1) : null));
        } catch (NumberFormatException strange) {
            return Optional.empty();
        }
    }
}
