/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.process;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** What members say that came of their operations, and whether it can be. <b>Threads:</b> thread-safe. */
final class Results {
    /** A member that was frozen or cut off for less cannot have lost a lock: a session lasts 5 s, and a sign of life comes every 400 ms. */
    private static final long LOSS_NANOS = TimeUnit.SECONDS.toNanos(4);

    /** Who is frozen between getting a lock and looking at the clock tells a time just after its sleep. */
    private static final long WAKING_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private record Read(long beginNanos, long count) {}

    private static final class Hold {
        final String member;
        final long beginNanos;
        long endNanos = Long.MAX_VALUE;

        Hold(String member, long beginNanos) {
            this.member = member;
            this.beginNanos = beginNanos;
        }
    }

    private record Sleep(String member, long beginNanos, long endNanos) {}

    /** When each count was known to be confirmed. */
    private final TreeMap<Long, Long> counts = new TreeMap<>();

    private final List<Read> reads = new ArrayList<>();
    private final Map<String, String> winners = new HashMap<>();
    private final TreeMap<Long, Hold> holds = new TreeMap<>();
    private final List<Sleep> sleeps = new ArrayList<>();
    private final Set<String> broken = new HashSet<>();

    /** When the increment began that each member waits for. */
    private final Map<String, Long> tried = new HashMap<>();

    /** When each increment began that was never confirmed: it may have been done, once. */
    private final List<Long> doubtful = new ArrayList<>();

    private final Map<String, Long> deaths = new HashMap<>();
    private int overlaps;

    synchronized void add(String member, String line) {
        String[] words = line.split(" ", 3);
        long when = Long.parseLong(words[1]);
        switch (words[0]) {
            case "try" -> {
                Long former = tried.put(member, when);
                if (former != null) {
                    doubtful.add(former);
                }
            }
            case "count" -> {
                Long began = tried.remove(member);
                reads.add(new Read(Objects.requireNonNull(began), Long.parseLong(words[2]) - 1));
                if (counts.put(Long.parseLong(words[2]), when) != null) {
                    broken.add("two increments gave " + words[2]);
                }
            }
            case "read" -> reads.add(new Read(when, Long.parseLong(words[2])));
            case "won" -> {
                String other = winners.putIfAbsent(words[1], words[2]);
                if (other != null && !other.equals(words[2])) {
                    broken.add("key " + words[1] + " was won by " + other + " and by " + words[2]);
                }
            }
            case "lock" -> {
                if (holds.put(Long.parseLong(words[2]), new Hold(member, when)) != null) {
                    broken.add("two holders had the token " + words[2]);
                }
            }
            case "free" -> {
                Hold hold = holds.get(Long.parseLong(words[2]));
                if (hold != null) {
                    hold.endNanos = when;
                }
            }
            default -> broken.add(member + " says " + line);
        }
    }

    synchronized void slept(String member, long beginNanos, long endNanos) {
        sleeps.add(new Sleep(member, beginNanos, endNanos));
    }

    synchronized void killed(String member, long nanos) {
        deaths.put(member, nanos);
    }

    synchronized long highest() {
        return counts.isEmpty() ? 0 : counts.lastKey();
    }

    synchronized String summary() {
        return "%d increments confirmed, %d in doubt, counter at %d; %d reads, %d keys, %d locks, %d taken from a holder that was away"
                .formatted(
                        counts.size(),
                        doubtful.size() + tried.size(),
                        highest(),
                        reads.size() - counts.size(),
                        winners.size(),
                        holds.size(),
                        overlaps);
    }

    /** {@return what cannot be} */
    synchronized Set<String> judge() {
        judgeCounts();
        judgeReads();
        judgeLocks();
        return broken;
    }

    /** Each number that nobody was given needs an increment in doubt of its own, which began before. */
    private void judgeCounts() {
        PriorityQueue<Long> unused = new PriorityQueue<>(doubtful);
        unused.addAll(tried.values());
        long last = 0;
        for (Map.Entry<Long, Long> count : counts.entrySet()) {
            while (++last < count.getKey()) {
                Long began = unused.poll();
                if (began == null || began > count.getValue()) {
                    broken.add("an increment was done twice before " + count.getKey());
                }
            }
        }
    }

    private void judgeReads() {
        // By time: the highest count that was confirmed before a read began.
        TreeMap<Long, Long> confirmed = new TreeMap<>();
        counts.forEach((count, when) -> confirmed.merge(when, count, Math::max));
        long highest = 0;
        for (Map.Entry<Long, Long> entry : confirmed.entrySet()) {
            highest = Math.max(highest, entry.getValue());
            entry.setValue(highest);
        }
        for (Read read : reads) {
            Map.Entry<Long, Long> before = confirmed.lowerEntry(read.beginNanos);
            if (before != null && read.count < before.getValue()) {
                broken.add("read " + read.count + " when " + before.getValue() + " was confirmed before");
            }
        }
    }

    private void judgeLocks() {
        Hold former = null;
        for (Map.Entry<Long, Hold> entry : holds.entrySet()) {
            Hold hold = entry.getValue();
            hold.endNanos = Math.min(hold.endNanos, deaths.getOrDefault(hold.member, Long.MAX_VALUE));
            if (former != null && hold.beginNanos < former.endNanos) {
                overlaps++;
                if (!sleptWhileItHeld(former)) {
                    broken.add(hold.member + " got the lock by " + entry.getKey() + " while " + former.member
                            + " held it");
                }
            }
            former = hold;
        }
    }

    private boolean sleptWhileItHeld(Hold hold) {
        return sleeps.stream()
                .anyMatch(sleep -> sleep.member.equals(hold.member)
                        && sleep.endNanos - sleep.beginNanos > LOSS_NANOS
                        && sleep.beginNanos < hold.endNanos
                        && sleep.endNanos + WAKING_NANOS > hold.beginNanos);
    }
}
