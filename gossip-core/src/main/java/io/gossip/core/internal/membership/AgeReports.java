/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Capabilities;
import io.gossip.core.internal.table.Member;
import io.gossip.core.state.NodeState;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells joining members for how long the dead ones have been dead. Each joiner would otherwise begin the grace period again, and
 * relay them to the next.
 *
 * <p>Expiry also ends the tombstones and guards that wait for a member, so every error must make it younger. A report holds
 * durations, which need no common clock and only fall short as the report gets old. It names the last heartbeat, and says nothing
 * about a member with a greater one. A member that has seen it live ignores it.
 *
 * <p>Reports are written only after a member has become live, so an idle cluster stays idle. The oldest member reports first. The
 * others follow in groups that double in size, and add only what is still missing, which is usually nothing.
 */
public final class AgeReports {
    private static final String KEY = ReservedKeys.DEAD;

    /** A report fits into one packet, because it would block all later keys where fragments are dropped. */
    private static final int MAX_CHARS = 900;

    /** The time that a report gets to spread, before it is replaced or another member adds to it. */
    private static final int SPREADING_ROUNDS = 3;

    /** An error below this fraction of the grace period is not worth a write: 84 s by default. */
    private static final int TOLERANCE_DIVISOR = 1_024;

    private final MemberLifecycleRegistry members;

    /** The dead members whose ages no report has stated since {@link #beganNanos}. */
    private final Set<TrackedMember> unreported = new LinkedHashSet<>();

    private boolean hasJoiner;
    private boolean hasNewKeys;
    private long readAtPeersVersion;
    private long beganNanos;
    private int waitRounds;
    private @Nullable Long writtenNanos;

    AgeReports(MemberLifecycleRegistry members) {
        this.members = members;
    }

    void memberBecameLive() {
        hasJoiner = true;
    }

    void keysChanged() {
        hasNewKeys = true;
    }

    /**
     * Reads the reports of the others. Liveness must have just been evaluated.
     *
     * @param maxEntryBytes the room in a datagram for a key and its value
     * @return the new value of {@link ReservedKeys#DEAD}, or null to keep it
     */
    public @Nullable String roundEnds(int maxEntryBytes, long nowNanos) {
        waitRounds = Math.max(0, waitRounds - 1);
        if (hasNewKeys || readAtPeersVersion != members.peersVersion() || !unreported.isEmpty()) {
            hasNewKeys = false;
            readAtPeersVersion = members.peersVersion();
            review(nowNanos);
        }
        if (!unreported.isEmpty() && waitRounds == 0) {
            waitRounds = SPREADING_ROUNDS;
            writtenNanos = nowNanos;
            return report(Math.min(MAX_CHARS, maxEntryBytes - KEY.length()), nowNanos);
        }
        if (writtenNanos != null && nowNanos - writtenNanos > graceNanos() / 2) {
            writtenNanos = null;
            return ""; // nobody relays these members any more
        }
        return null;
    }

    private void review(long nowNanos) {
        if (!isCapable(members.self)) {
            return;
        }
        List<TrackedMember> absent = members.departed.absent();
        hasJoiner &= !absent.isEmpty();
        if (absent.isEmpty() || !members.departed.live().allMatch(member -> isCapable(member.node))) {
            unreported.clear();
            return;
        }
        if (hasJoiner) {
            begin(absent, nowNanos);
        }
        Map<Long, TrackedMember> byFingerprint = new HashMap<>();
        absent.forEach(member -> byFingerprint.put(member.identity().fingerprint(), member));
        read(members.self, byFingerprint, nowNanos);
        members.departed.live().forEach(author -> read(author.shown(), byFingerprint, nowNanos));
        unreported.removeIf(
                member -> !member.equals(byFingerprint.get(member.identity().fingerprint()))
                        || member.isArchived()
                        || isCloseEnough(0, member));
    }

    private void begin(List<TrackedMember> absent, long nowNanos) {
        if (unreported.isEmpty()) {
            long own = members.self.identity().generation();
            long older = members.departed
                    .live()
                    .filter(member -> Long.compareUnsigned(member.identity().generation(), own) < 0)
                    .count();
            waitRounds = SPREADING_ROUNDS * (Long.SIZE - Long.numberOfLeadingZeros(older));
        }
        hasJoiner = false;
        beganNanos = nowNanos;
        unreported.addAll(absent);
    }

    private void read(NodeState author, Map<Long, TrackedMember> absent, long nowNanos) {
        author.value(KEY)
                .filter(report -> report.length() <= MAX_CHARS)
                .ifPresent(report -> report.lines().forEach(line -> read(Line.parse(line), absent, nowNanos)));
    }

    private void read(@Nullable Line line, Map<Long, TrackedMember> absent, long nowNanos) {
        TrackedMember member = line == null ? null : absent.get(line.fingerprint);
        if (line == null || member == null) {
            return;
        }
        long ageNanos = Math.min(MILLISECONDS.toNanos(line.millis), graceNanos());
        Age reported = new Age(line.heartbeat, nowNanos - ageNanos);
        if (reported.holdsFor(members.heartbeats.accepted(member.slot()))) {
            member.inherit(reported);
            if (isCloseEnough(ageNanos, member)) {
                unreported.remove(member);
            }
        }
    }

    private boolean isCloseEnough(long ageNanos, TrackedMember member) {
        long toleranceNanos = Math.max(
                graceNanos() / TOLERANCE_DIVISOR,
                members.config().gossipInterval().toNanos());
        return beganNanos - member.age().sinceNanos() - ageNanos <= toleranceNanos;
    }

    private String report(int maxChars, long nowNanos) {
        StringBuilder report = new StringBuilder();
        for (Iterator<TrackedMember> all = unreported.iterator(); all.hasNext(); ) {
            TrackedMember member = all.next();
            long millis = NANOSECONDS.toMillis(nowNanos - member.age().sinceNanos());
            String line = new Line(member.identity().fingerprint(), member.age().heartbeat(), millis).text();
            if (report.length() + line.length() >= maxChars) {
                break;
            }
            report.append(report.isEmpty() ? "" : "\n").append(line);
            all.remove();
        }
        return report.toString();
    }

    private long graceNanos() {
        return members.config().deadNodeGrace().toNanos();
    }

    private static boolean isCapable(NodeState node) {
        return Capabilities.has(node, Member.AGES);
    }

    private record Line(long fingerprint, long heartbeat, long millis) {
        static @Nullable Line parse(String text) {
            String[] words = text.split(" ", -1);
            try {
                return words.length < 3
                        ? null
                        : new Line(
                                Long.parseUnsignedLong(words[0], 16),
                                Long.parseUnsignedLong(words[1]),
                                Math.max(0, Long.parseLong(words[2])));
            } catch (NumberFormatException malformed) {
                return null;
            }
        }

        String text() {
            return Long.toHexString(fingerprint) + " " + Long.toUnsignedString(heartbeat) + " " + millis;
        }
    }
}
