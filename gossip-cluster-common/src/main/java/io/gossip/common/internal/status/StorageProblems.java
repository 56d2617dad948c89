/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import java.util.ArrayList;
import java.util.List;

/** Derives the health problems of durable consistent data. Any file may be the only copy, so no remedy deletes one. */
public final class StorageProblems {
    /** Follows the advice to restart a durable group by the command, because the admin server is off by default. */
    public static final String WITHOUT_ADMIN_SERVER =
            ". Without an admin server, call ConsistentData.restart, or set admin-addr at a member that has a directory";

    private static final long SLOW_FLUSH_MICROS = 100_000;

    private StorageProblems() {}

    @SuppressWarnings("MixedMutabilityReturnType") // callers only read the result
    public static List<Problem> of(Durability facts) {
        if (facts.directory() == null) {
            return List.of();
        }
        List<Problem> problems = new ArrayList<>();
        if (facts.failure() != null) {
            problems.add(new Problem(Kind.DISK_FAILED, "This member does not vote, because " + facts.failure()));
        } else if (facts.flushMicros() > SLOW_FLUSH_MICROS) {
            problems.add(new Problem(
                    Kind.DISK_SLOW,
                    "A flush in " + Explanation.name(String.valueOf(facts.directory())) + " takes more than "
                            + SLOW_FLUSH_MICROS / 1_000
                            + " ms, which delays consistent writes and elections."
                            + " Move other load off this disk, or use a faster one"));
        }
        if (facts.damage() != null) {
            problems.add(
                    new Problem(
                            Kind.LOG_DAMAGED,
                            "This member found its Raft log damaged at the start: " + Explanation.name(facts.damage())
                                    + ". Check the disk, and keep that file. The other voters replace the replica if they have a quorum"));
        }
        Durability.Log log = facts.log();
        if (log != null && log.isOlderCopy()) {
            problems.add(new Problem(
                    Kind.LOG_PARKED,
                    "This member does not vote, because its consistent-data-dir is an older copy that lacks committed writes."
                            + " Start it with its latest directory. If that is lost, run"
                            + " 'gossip group restart --url URL --node ID' at the member with the latest log"
                            + WITHOUT_ADMIN_SERVER));
        } else if (log != null && log.use() == Durability.Use.PARKED) {
            problems.add(new Problem(
                    Kind.LOG_PARKED,
                    "This member has stored data of the Raft group " + Explanation.name(log.group()) + " (term "
                            + log.term() + ", index "
                            + log.index() + ") and does not vote, because other members work in another group."
                            + " To continue with the stored data, run 'gossip group restart --url URL --node ID' at this member."
                            + " To continue with the other group, run that command at its leader"
                            + WITHOUT_ADMIN_SERVER));
        }
        if (!facts.memoryVoters().isEmpty()) {
            problems.add(new Problem(
                    Kind.NOT_DURABLE,
                    "Consistent data is not durable, because these voters keep it only in memory: "
                            + Explanation.names(facts.memoryVoters())
                            + ". Set consistent-data-dir on every member that can vote"));
        }
        return problems;
    }
}
