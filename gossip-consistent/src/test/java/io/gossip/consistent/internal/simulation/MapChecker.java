/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.simulation;

import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_EARLY_EXPIRY;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_EXTRA_EFFECT;
import static io.gossip.consistent.internal.simulation.InvariantViolations.Invariant.NO_LOST_WRITE_OR_STALE_READ;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks the reads of a map in which every written value is unique, and the races of {@code putIfAbsent}.
 *
 * <p>A write is superseded once another one has both begun and ended after its own end. A write with an unknown outcome ends when it is
 * first read, because it may take effect at any time.
 */
final class MapChecker {
    private static final long NEVER = Long.MAX_VALUE;

    /** The group's clock counts whole milliseconds. */
    private static final long ROUNDING_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** One put. Its value must begin with {@link #label}. */
    static final class Write {
        final String label;
        private final String key;
        private final long beginNanos;
        private final long expiryNanos;
        private long endNanos = NEVER;
        private boolean isRejected;

        private Write(String label, String key, long beginNanos, long expiryNanos) {
            this.label = label;
            this.key = key;
            this.beginNanos = beginNanos;
            this.expiryNanos = expiryNanos;
        }
    }

    private final InvariantViolations violations;
    private final Map<String, Write> byLabel = new HashMap<>();
    private final Map<String, List<Write>> byKey = new TreeMap<>();
    private final Map<String, String> winners = new HashMap<>();

    MapChecker(InvariantViolations violations) {
        this.violations = violations;
    }

    /** Records the start of a put. {@code ttlMillis} is 0 for no expiry. */
    Write putStarted(String key, long ttlMillis) {
        long now = violations.nowNanos();
        long expiryNanos = ttlMillis == 0 ? NEVER : now + TimeUnit.MILLISECONDS.toNanos(ttlMillis) - ROUNDING_NANOS;
        Write write = new Write(byLabel.size() + ":", key, now, expiryNanos);
        byLabel.put(write.label, write);
        byKey.computeIfAbsent(key, added -> new ArrayList<>()).add(write);
        return write;
    }

    void acknowledged(Write write) {
        write.endNanos = Math.min(write.endNanos, violations.nowNanos());
    }

    void rejected(Write write) {
        write.isRejected = true;
        if (write.endNanos != NEVER) {
            violations.add(NO_EXTRA_EFFECT, "write " + write.label + " was read and then rejected");
        }
    }

    /** Checks a read that began at {@code beginNanos} and ends now. */
    void read(String key, long beginNanos, @Nullable String value) {
        List<Write> writes = byKey.getOrDefault(key, List.of());
        long horizon = writes.stream()
                .filter(write -> write.endNanos < beginNanos)
                .mapToLong(write -> write.beginNanos)
                .max()
                .orElse(Long.MIN_VALUE);
        if (value == null) {
            if (horizon != Long.MIN_VALUE) {
                checkAbsence(
                        key,
                        writes.stream()
                                .filter(write -> !write.isRejected && write.endNanos >= horizon)
                                .toList());
            }
            return;
        }
        Write write = writeOf(value);
        if (write == null || write.isRejected || !write.key.equals(key)) {
            violations.add(NO_EXTRA_EFFECT, key + " had a value that was rejected or never written");
            return;
        }
        if (write.endNanos < horizon) {
            violations.add(NO_LOST_WRITE_OR_STALE_READ, key + " had the overwritten value " + write.label);
        }
        acknowledged(write);
    }

    private void checkAbsence(String key, List<Write> candidates) {
        long expiryNanos =
                candidates.stream().mapToLong(write -> write.expiryNanos).min().orElse(NEVER);
        if (expiryNanos == NEVER) {
            violations.add(NO_LOST_WRITE_OR_STALE_READ, key + " was missing");
        } else if (expiryNanos > violations.nowNanos()) {
            long earlyMicros = TimeUnit.NANOSECONDS.toMicros(expiryNanos - violations.nowNanos());
            violations.add(NO_EARLY_EXPIRY, key + " was missing " + earlyMicros + " µs before its expiry");
        }
    }

    /** Checks that a listing shows one moment, which cannot lie before the beginning of any write in it. */
    void listed(long beginNanos, Map<String, String> entries) {
        long momentNanos = beginNanos;
        for (String value : entries.values()) {
            Write write = writeOf(value);
            momentNanos = write == null ? momentNanos : Math.max(momentNanos, write.beginNanos);
        }
        for (String key : byKey.keySet()) {
            read(key, momentNanos, entries.get(key));
        }
    }

    private @Nullable Write writeOf(String value) {
        return byLabel.get(value.substring(0, value.indexOf(':') + 1));
    }

    /** Checks the outcome of a {@code putIfAbsent} of a unique value: {@code winner} is the value that the key has afterwards. */
    void raced(String key, String winner) {
        String known = winners.putIfAbsent(key, winner);
        if (known != null && !known.equals(winner)) {
            violations.add(NO_LOST_WRITE_OR_STALE_READ, key + " was won by " + known + " and by " + winner);
        }
    }
}
