/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.consistent.internal.group.StorageGossip.Found;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** {@return the member at which a restart would keep more data, if that can be known} */
    Optional<String> later() {
        boolean hasHadLeader = liveVoters.contains(self) && !found.containsKey(self);
        if (hasHadLeader || !found.keySet().containsAll(liveVoters)) {
            return Optional.empty();
        }
        Found own = found.getOrDefault(self, new Found("", 0, 0, List.of()));
        return found.entrySet().stream()
                .max(Map.Entry.comparingByValue(Found.BY_LOG))
                .filter(latest -> Found.BY_LOG.compare(latest.getValue(), own) > 0)
                .map(Map.Entry::getKey);
    }

    /** A directory keeps its node id, and gossip has forgotten the processes from before a full outage. */
    static String nodeId(String member) {
        int slash = member.lastIndexOf('/');
        return slash < 0 ? member : member.substring(0, slash);
    }
}
