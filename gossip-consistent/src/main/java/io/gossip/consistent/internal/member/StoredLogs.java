/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.consistent.internal.group.StorageGossip.Found;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The directories that have returned to a group without a leader.
 *
 * @param found what the live members have found in theirs, including this one
 * @param liveVoters the live members that announce that they vote, including this one
 */
record StoredLogs(String self, Map<String, Found> found, List<String> liveVoters) {
    /**
     * {@return the node ids of the voters whose directories are missing} A member that left early does not know who voted
     * last, but a later one does.
     *
     * @param lastVoters the last voters that this member knows
     */
    List<String> awaited(List<String> lastVoters) {
        Set<String> returned = Stream.concat(
                        liveVoters.stream(), found.keySet().stream().filter(this::hasLog))
                .map(StoredLogs::nodeId)
                .collect(Collectors.toSet());
        Stream<String> byLatestLog =
                found.values().stream().max(Found.BY_LOG).stream().flatMap(log -> log.voters().stream());
        return Stream.concat(lastVoters.stream(), byLatestLog)
                .map(StoredLogs::nodeId)
                .filter(voter -> !returned.contains(voter))
                .distinct()
                .sorted()
                .toList();
    }

    private boolean hasLog(String member) {
        Found log = found.get(member);
        return log != null && log.index() > 0;
    }

    /** {@return whether this member has a log that can be compared with that of every live voter} */
    boolean isComparable() {
        return hasLog(self) && found.keySet().containsAll(liveVoters);
    }

    /** Throws {@link IllegalStateException} if a restart at another member would keep more data. */
    void requireLatest() {
        if (liveVoters.contains(self) && !found.containsKey(self)) {
            return; // it has had a leader since its start
        }
        Found own = found.getOrDefault(self, new Found("", 0, 0, List.of()));
        found.entrySet().stream()
                .max(Map.Entry.comparingByValue(Found.BY_LOG))
                .filter(latest -> Found.BY_LOG.compare(latest.getValue(), own) > 0
                        && found.keySet().containsAll(liveVoters))
                .ifPresent(latest -> {
                    throw new IllegalStateException("The member " + nodeId(latest.getKey())
                            + " has stored a later log than this one, so a restart here could lose writes needlessly."
                            + " Send the restart to that member, with its URL and node id");
                });
    }

    /** A directory keeps its node id, and gossip has forgotten the processes from before a full outage. */
    static String nodeId(String member) {
        int slash = member.lastIndexOf('/');
        return slash < 0 ? member : member.substring(0, slash);
    }
}
