/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.CacheCall;
import io.gossip.explorer.history.CacheCall.Method;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** The rules for entries that expire or are cleared. A wrong wall clock excuses nothing. */
final class ExpiryRules {
    /** Clocks count whole milliseconds. */
    private static final long EARLY_MILLIS = 10;

    /** Each transfer of an entry, and each change of the leader, delays an expiry a little. */
    private static final long LATE_MILLIS = 2_000;

    private ExpiryRules() {}

    static Verdict check(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (List<CacheCall> map : history.cacheCalls.stream()
                .collect(Collectors.partitioningBy(CacheCall::isConsistent))
                .values()) {
            List<CacheCall> clears =
                    map.stream().filter(call -> call.method() == Method.CLEAR).toList();
            Map<Integer, CacheCall> puts = new HashMap<>();
            for (CacheCall call : map) {
                CacheCall put = puts.get(call.key());
                if (call.method() == Method.PUT) {
                    puts.put(call.key(), call);
                } else if (call.method() == Method.GET
                        && put != null
                        && put.returned() <= call.invoked()
                        && call.returned() != History.NEVER) {
                    checkRead(put, call, clears, history, exemptions, verdict);
                }
            }
        }
        return verdict;
    }

    private static void checkRead(
            CacheCall put,
            CacheCall read,
            List<CacheCall> clears,
            History history,
            Exemptions exemptions,
            Verdict verdict) {
        List<CacheCall> between = clears.stream()
                .filter(clear -> put.returned() <= clear.invoked() && clear.returned() <= read.invoked())
                .toList();
        boolean isCleared = !between.isEmpty();
        double overdueMillis = read.invoked() - (put.returned() + put.ttlMillis() + LATE_MILLIS);
        boolean isExpired = overdueMillis > 0;
        boolean isValid = read.returned() < put.invoked() + put.ttlMillis() - EARLY_MILLIS
                && clears.stream()
                        .noneMatch(clear -> put.invoked() <= clear.returned() && clear.invoked() <= read.returned());
        if (isCleared || isExpired || isValid) {
            // Only the time of an expiry depends on faults in a linearizable map.
            boolean isCertain = put.isConsistent() && (isCleared || isValid);
            Reason reason = forGroups(put, read, exemptions);
            if (reason == null
                    && isCleared
                    && between.stream().allMatch(clear -> forGroups(clear, read, exemptions) != null)) {
                reason = forGroups(between.get(0), read, exemptions);
            }
            Harm missed = isCleared || isValid ? Harm.STALE_READ : Harm.LATE_EXPIRY;
            Harm harm = reason == null ? missed : Harm.LOST_CONSISTENT_DATA;
            if (reason == null && put.isConsistent() && !isCertain) {
                reason = Reason.DISK_BROKEN.when(overdueMillis <= downMillis(put, read, history));
            }
            if (reason == null && !isCertain) {
                reason = isCleared || isValid
                        ? forStaleRead(put.life(), read.life(), put.invoked(), read.returned(), history, exemptions)
                        : forTransfer(
                                put.life(),
                                read.life(),
                                put.invoked(),
                                read.returned(),
                                put.isConsistent(),
                                history,
                                exemptions);
            }
            if (reason == null && isCleared && !isCertain) {
                reason = forMissedClears(between, read, history, exemptions);
            }
            verdict.judge(
                    read.isFound() == isValid,
                    harm,
                    reason,
                    () -> put + ". Then " + (isCleared ? "the map was cleared, and " : "") + read);
        }
    }

    /** {@return why a read may miss all of these clears} A clear is a write of its own member. */
    private static @Nullable Reason forMissedClears(
            List<CacheCall> clears, CacheCall read, History history, Exemptions exemptions) {
        Reason reason = null;
        for (CacheCall clear : clears) {
            reason = forStaleRead(clear.life(), read.life(), clear.invoked(), read.returned(), history, exemptions);
            if (reason == null) {
                return null;
            }
        }
        return reason;
    }

    /** {@return for how long between two calls broken disks may have kept all voters down} A time to live stands still meanwhile. */
    private static long downMillis(CacheCall put, CacheCall read, History history) {
        Group group = read.life().groupAt(read.returned() + History.SAMPLE_MILLIS);
        if (group == null || !history.hasDisks) {
            return 0;
        }
        return History.SAMPLE_MILLIS
                * DoubleStream.iterate(
                                put.returned(), time -> time < read.invoked(), time -> time + History.SAMPLE_MILLIS)
                        .filter(time -> isDown(group, time, history))
                        .count();
    }

    /** Healing ends early when the group completes an operation that began after the last fault of a disk. */
    private static boolean isDown(Group group, double time, History history) {
        List<Life> voters = group.votersAt(time).all();
        return voters.stream().allMatch(voter -> history.isHealing(voter, time, time))
                && history.operations.stream()
                        .filter(operation -> group.name.equals(operation.group) && operation.kind.isConsistent())
                        .filter(operation -> operation.hasSucceeded() && operation.returned <= time)
                        .allMatch(operation -> voters.stream()
                                .anyMatch(voter -> history.hasBrokenDisk(voter, operation.invoked, time)));
    }

    private static @Nullable Reason forGroups(CacheCall write, CacheCall read, Exemptions exemptions) {
        Group known = write.life().groupAt(write.returned());
        Group group = known == null ? write.life().groupAt(write.returned() + History.SAMPLE_MILLIS) : known;
        return write.isConsistent()
                ? exemptions.groups.forDisagreement(group, read.life().groupAt(read.returned() + History.SAMPLE_MILLIS))
                : null;
    }

    /** {@return why a read of an eventually consistent map may miss an acknowledged write} A broken link does not suffice. */
    static @Nullable Reason forStaleRead(
            Life writer, Life reader, double from, double to, History history, Exemptions exemptions) {
        Reason reason = forTransfer(writer, reader, from, to, false, history, exemptions);
        if (reason != Reason.CUT_OFF) {
            return reason;
        }
        return exemptions.joins.areStrangers(reader, writer, from)
                ? Reason.STRANGERS
                : exemptions.majorities.forStaleRead(writer, reader, from, to);
    }

    /** {@return why an entry or its removal may have reached the reader late, or never} Any member may have passed it on. */
    static @Nullable Reason forTransfer(
            Life writer,
            Life reader,
            double from,
            double to,
            boolean isConsistent,
            History history,
            Exemptions exemptions) {
        List<Life> members = history.dataLives().stream()
                .filter(life -> life.runsWithin(from, to))
                .toList();
        if (members.stream()
                .anyMatch(life -> !exemptions.faults().areConnected(life, reader, from, to)
                        || !exemptions.faults().areConnected(life, writer, from, to)
                        || (isConsistent && life.hasCrashed() && life.ended <= to))) {
            return Reason.CUT_OFF;
        }
        if (members.stream()
                .anyMatch(life -> exemptions.joins.areStrangers(life, reader, from)
                        || exemptions.joins.areStrangers(life, writer, from))) {
            return Reason.STRANGERS;
        }
        return Reason.NOBODY_STAYED.when(
                !history.isOrdinary && members.stream().noneMatch(life -> life.serves(from, to)));
    }
}
