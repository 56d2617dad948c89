/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import io.gossip.common.internal.status.BusUsage;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the event bus messages that wait for other members, decides which ones to reject, and reports the members that are behind.
 *
 * <p>Below the limit, every message is accepted. One hung member can use all of it, so there is a reserve of half the limit for the
 * others. Beyond the limit, a queue accepts messages only while it is no longer than what is left of the reserve. The longest queues are
 * therefore refused first, and an empty one never is. The total exceeds limit and reserve by at most one message for each queue.
 *
 * <p>A long queue does not prove that its reader is slow: a connection shares the sender's event loop, and cannot drain during a burst.
 * So with the default limit, the same rule applies at a higher <em>burst limit</em> to connections that are not known to be stalled.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class BusBacklog {
    /** The promises and queue entries of one message. */
    static final int OVERHEAD_BYTES = 400;

    /** Longer than the life of a connection to a hung member, so that its replacement does not end the problem. */
    private static final long REPORT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The size of a closed queue, which stays negative whatever is added or removed. */
    private static final long CLOSED = Long.MIN_VALUE / 2;

    private final long limitBytes;
    private final long burstLimitBytes;
    private final LongSupplier nanoClock;
    private final AtomicLong totalBytes = new AtomicLong();
    private final AtomicLong rejectedMessages = new AtomicLong();
    private final Map<String, Long> rejectedAtNanos = new ConcurrentHashMap<>();
    private final Map<String, Long> silentAtNanos = new ConcurrentHashMap<>();
    private volatile @Nullable String missingFlag;

    private BusBacklog(long limitBytes, long burstLimitBytes, LongSupplier nanoClock) {
        this.limitBytes = limitBytes;
        this.burstLimitBytes = burstLimitBytes;
        this.nanoClock = nanoClock;
    }

    /** {@return a backlog for a value of {@code max-bus-queue-bytes}} By default, bursts and reserve end at 5/16 of the heap. */
    public static BusBacklog of(@Nullable Long limitBytes, long heapBytes, LongSupplier nanoClock) {
        return limitBytes == null
                ? new BusBacklog(heapBytes / 8, heapBytes / 4, nanoClock)
                : new BusBacklog(limitBytes, limitBytes, nanoClock);
    }

    /** The share of one connection. */
    public final class Account {
        private final AtomicLong bytes = new AtomicLong();
        private volatile long ownLimitBytes = limitBytes;

        private Account() {}

        /** Chooses between the burst limit and the limit, which applies at first. */
        public void allowBursts(boolean isAllowed) {
            ownLimitBytes = isAllowed ? burstLimitBytes : limitBytes;
        }

        /** Adds a message of that encoded length, or returns false if it must be rejected. */
        public boolean tryAdd(int length) {
            long excess = totalBytes.get() - ownLimitBytes;
            if (excess >= 0 && bytes.get() > Math.max(0, limitBytes / 2 - excess)) {
                return false;
            }
            change((long) length + OVERHEAD_BYTES);
            return true;
        }

        /** Removes a message that has been written or has failed. */
        public void remove(int length) {
            change(-((long) length + OVERHEAD_BYTES));
        }

        private void change(long delta) {
            if (bytes.addAndGet(delta) >= 0) {
                totalBytes.addAndGet(delta);
            }
        }

        public long bytes() {
            return Math.max(0, bytes.get());
        }

        /** Removes all messages, and ignores later changes. A write that races with a close may never complete. */
        public void close() {
            totalBytes.addAndGet(-Math.max(0, bytes.getAndSet(CLOSED)));
        }
    }

    /** Records that no connection can use the burst limit without a JVM flag, which rejections then name. */
    public void burstsNeed(String flag) {
        missingFlag = flag;
    }

    public boolean isFull() {
        return totalBytes.get() >= limitBytes;
    }

    public Account newAccount() {
        return new Account();
    }

    /** Records that a message to a member was rejected, and returns the explanation for its sender. */
    public String rejected(String member) {
        rejectedMessages.incrementAndGet();
        rejectedAtNanos.put(member, nanoClock.getAsLong());
        return "The message was not sent, because member " + member + " is behind and " + limitReached();
    }

    /** Records that a connection to a member was replaced because it made no progress. */
    public void silent(String member) {
        silentAtNanos.put(member, nanoClock.getAsLong());
    }

    /** {@return whether a connection to a member was replaced in the last minute because it made no progress} */
    public boolean wasSilent(String member) {
        Long at = silentAtNanos.get(member);
        return at != null && nanoClock.getAsLong() - at < REPORT_NANOS;
    }

    public BusUsage usage() {
        return new BusUsage(totalBytes.get(), rejectedMessages.get());
    }

    /** {@return the problem, if a member was behind in the last minute} It also forgets older reports. */
    public Optional<Problem> problem() {
        List<String> sentences = new ArrayList<>();
        recent(rejectedAtNanos)
                .ifPresent(members -> sentences.add(
                        "Event bus messages to " + members + " were rejected, because " + limitReached()));
        recent(silentAtNanos)
                .ifPresent(members -> sentences.add("An event bus connection to " + members
                        + " made no progress and was replaced, so messages may be lost."
                        + " Check for blocked event loops there, and for a firewall that drops connections"));
        return sentences.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(Kind.BUS_STALLED, String.join(". ", sentences)));
    }

    private Optional<String> recent(Map<String, Long> reports) {
        if (reports.isEmpty()) {
            return Optional.empty();
        }
        long now = nanoClock.getAsLong();
        reports.values().removeIf(at -> now - at >= REPORT_NANOS);
        List<String> members = List.copyOf(reports.keySet());
        return members.isEmpty() ? Optional.empty() : Optional.of(MemberNamesAbbreviator.ofNames(members));
    }

    private String limitReached() {
        boolean isDefault = burstLimitBytes > limitBytes;
        String flag = missingFlag;
        return "the queued messages have reached max-bus-queue-bytes (" + limitBytes
                + (isDefault && flag == null ? ", or up to " + burstLimitBytes + " in a burst" : "")
                + "). Check for blocked event loops at both ends, send more slowly, or raise the limit"
                + (isDefault && flag != null
                        ? ". On the module path, bursts may exceed the limit only with " + flag
                        : "");
    }
}
