/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks the content of replicas against their owner's write history, for {@code own-state} and {@code
 * nothing-overlooked}.
 */
final class ReplicaContentChecker {
    private final ViolationLog log;
    private final WriteHistoryTable histories;

    ReplicaContentChecker(ViolationLog log, WriteHistoryTable histories) {
        this.log = log;
        this.histories = histories;
    }

    void checkChange(NodeIdentity holder, ClusterEvent.KeysChanged keys) {
        NodeIdentity owner = keys.identity();
        WriteHistoryTable.History history = histories.of(owner);
        if (history == null) {
            if (!isUnwritten(keys)) {
                log.report(
                        LawBook.OWN_STATE,
                        owner,
                        holder + " holds " + keys.changes().size() + " keys of " + owner + ", which never ran");
            }
            return;
        }
        for (KeyChange change : keys.changes()) {
            if (!history.wrote(change)) {
                log.report(
                        LawBook.OWN_STATE,
                        owner,
                        holder + " holds " + change + " of " + owner + ", which never wrote it");
            }
        }
    }

    void checkCopy(NodeIdentity holder, NodeSnapshot copy) {
        WriteHistoryTable.History history = histories.of(copy.identity());
        // If a generation was started twice, its version numbers are ambiguous, so "the latest write" is not defined.
        if (history == null || history.runs > 1 || copy.identity().equals(holder)) {
            return;
        }
        for (String omission : omissions(copy, history)) {
            log.report(
                    LawBook.NOTHING_OVERLOOKED,
                    copy.identity(),
                    "at " + holder + ", " + copy.identity() + " " + omission);
        }
    }

    /** {@return whether gossip from the owner's latest run could have produced the copy} */
    boolean isIntact(NodeSnapshot copy) {
        WriteHistoryTable.History history = histories.of(copy.identity());
        if (history == null) {
            return copy.maxVersion() == 0 && copy.lastGcVersion() == 0;
        }
        WriteHistoryTable.History run = history.latestRun();
        return run.hasReached(copy.maxVersion())
                && run.hasReached(copy.lastGcVersion())
                && copy.entries().stream().allMatch(run::wrote)
                && omissions(copy, run).isEmpty();
    }

    /** {@return whether the owner's latest run made the reported changes and has reached their version} */
    boolean isIntact(ClusterEvent.KeysChanged keys) {
        WriteHistoryTable.History history = histories.of(keys.identity());
        if (history == null) {
            return isUnwritten(keys);
        }
        WriteHistoryTable.History run = history.latestRun();
        return run.hasReached(keys.maxVersion()) && keys.changes().stream().allMatch(run::wrote);
    }

    // A member that is listed again is reported with its whole state, even if it was invented and has none.
    private static boolean isUnwritten(ClusterEvent.KeysChanged keys) {
        return keys.changes().isEmpty() && keys.maxVersion() == 0 && keys.lastGcVersion() == 0;
    }

    private static List<String> omissions(NodeSnapshot copy, WriteHistoryTable.History history) {
        List<String> omissions = new ArrayList<>();
        Set<KeyMutation> held = new HashSet<>(copy.entries());
        history.latestValuesUpTo(copy.maxVersion())
                .filter(written -> !held.contains(written))
                .findFirst()
                .ifPresent(missing -> omissions.add("is at version %d without key '%s' of version %d"
                        .formatted(copy.maxVersion(), missing.key(), missing.version())));
        for (KeyMutation entry : copy.entries()) {
            long latest = history.latest(entry.key());
            // A key that was overwritten again arrives only with its newest version. Until the copy has reached that
            // version, a truncated delta can leave the old entry in place.
            if (Long.compareUnsigned(entry.version(), latest) < 0
                    && Long.compareUnsigned(latest, copy.maxVersion()) <= 0) {
                omissions.add("has %s up to version %d, but its owner replaced it at version %d"
                        .formatted(entry, copy.maxVersion(), latest));
            }
        }
        return omissions;
    }
}
