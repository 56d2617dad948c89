/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.consistent.internal.group.RaftFailureMessages;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an operator may replace the Raft group at this member. A pure function.
 *
 * <p>A restart continues with this member's data, so it is refused if another member would lose less. A restore brings its own
 * data, and asks only for the member that can keep locks exclusive. Only a voter knows which locks are held, so no request
 * proceeds at another member before their leases have ended.
 */
final class RestartRule {
    /**
     * The shortest outage that allows a restart. An election ends sooner, and a starting member discovers its group sooner. It only
     * guards an operator's command, and starts nothing.
     */
    static final long MIN_OUTAGE_MILLIS = 5_000;

    enum Request {
        RESTART,
        /** A restart that may begin without any data. */
        EMPTY_RESTART,
        RESTORE
    }

    enum Refusal {
        LEFT,
        LITE,
        WITHDRAWN,
        /** The group works, and has no rival. */
        AVAILABLE,
        NOT_LEADER,
        LATER_LOG,
        /** This member does not know yet how far its own retired log reaches. */
        READING,
        /** Members whose disks have failed may have later logs. */
        HIDDEN_LOG,
        NOT_VOTER,
        SHORT_OUTAGE,
        NO_DATA,
        LEASES
    }

    /**
     * The member's view at one moment.
     *
     * @param failure why this member has withdrawn, or null
     * @param rivalVoters the live voters of all rivals, or null if there is no rival
     * @param isReading whether this member is reading its retired log
     * @param withdrawn the other live members that have withdrawn
     * @param outageMillis how long the group has been unavailable on this member
     */
    record Facts(
            String self,
            boolean hasLeft,
            boolean isLite,
            @Nullable String failure,
            LocalRaftGroupView view,
            @Nullable List<String> rivalVoters,
            StoredLogs logs,
            boolean isReading,
            List<String> withdrawn,
            long outageMillis,
            long leaseMillis) {
        private List<String> holders() {
            return view.voters().isEmpty() && rivalVoters != null ? rivalVoters : view.voters();
        }
    }

    private RestartRule() {}

    /** {@return why the request is refused; empty if it is allowed} */
    static Optional<Refusal> decide(Request request, Facts facts) {
        if (facts.hasLeft) {
            return Optional.of(Refusal.LEFT);
        } else if (facts.isLite) {
            return Optional.of(Refusal.LITE);
        } else if (facts.failure != null) {
            return Optional.of(Refusal.WITHDRAWN);
        }
        Refusal refusal = request == Request.RESTORE
                ? ofRestore(facts)
                : facts.view.trouble() == null ? ofWorkingGroup(facts) : ofOutage(request, facts);
        boolean mayMissLocks = !facts.view.votes() && facts.outageMillis < facts.leaseMillis;
        return Optional.ofNullable(refusal == null && mayMissLocks ? Refusal.LEASES : refusal);
    }

    private static @Nullable Refusal ofRestore(Facts facts) {
        LocalRaftGroupView view = facts.view;
        if (view.leader() != null && !facts.self.equals(view.leader())) {
            return Refusal.NOT_LEADER; // the leader would keep granting locks until it hears of the new group
        }
        return view.votes() || view.voters().isEmpty() ? null : Refusal.NOT_VOTER;
    }

    private static @Nullable Refusal ofWorkingGroup(Facts facts) {
        if (facts.rivalVoters == null) {
            return Refusal.AVAILABLE;
        }
        return facts.self.equals(facts.view.leader()) ? null : Refusal.NOT_LEADER;
    }

    private static @Nullable Refusal ofOutage(Request request, Facts facts) {
        boolean votes = facts.view.votes();
        boolean hasData = votes || facts.logs.isComparable();
        if (facts.logs.later().isPresent()) {
            return Refusal.LATER_LOG;
        } else if (!votes && facts.isReading) {
            return Refusal.READING;
        } else if (!votes && !facts.withdrawn.isEmpty()) {
            return Refusal.HIDDEN_LOG;
        } else if (!hasData && !facts.holders().isEmpty()) {
            return Refusal.NOT_VOTER;
        } else if (facts.view.otherGroup() == null && facts.outageMillis < MIN_OUTAGE_MILLIS) {
            return Refusal.SHORT_OUTAGE;
        }
        return hasData || request == Request.EMPTY_RESTART ? null : Refusal.NO_DATA;
    }

    /** Throws {@link IllegalStateException} with the reason and the remedy, unless the request is allowed. */
    static void require(Request request, Facts facts) {
        decide(request, facts).ifPresent(refusal -> {
            throw new IllegalStateException(explain(refusal, request == Request.RESTORE, facts));
        });
    }

    /** The texts for a restore are clauses, which follow the name of the file. */
    private static String explain(Refusal refusal, boolean isRestore, Facts facts) {
        String leader = String.valueOf(facts.view.leader());
        return switch (refusal) {
            case LEFT -> RaftFailureMessages.LEFT;
            case LITE -> RaftFailureMessages.LITE;
            case WITHDRAWN -> RaftFailureMessages.withdrawn(Objects.requireNonNull(facts.failure));
            case AVAILABLE -> "The Raft group is available and led by " + leader + ", so there is nothing to restart";
            case NOT_LEADER ->
                isRestore
                        ? "the Raft group has a leader, " + StoredLogs.nodeId(leader)
                                + ". Copy the file to that member, and restore it there"
                        : "The Raft group is available, and only its leader is sure to have the latest writes."
                                + " To continue with this group, send the restart to " + leader;
            case LATER_LOG ->
                "The member " + StoredLogs.nodeId(facts.logs.later().orElseThrow())
                        + " has stored a later log than this one, so a restart here could lose writes needlessly."
                        + " Send the restart to that member, with its URL and node id";
            case READING -> "This member is still reading its retired Raft log. Try again";
            case HIDDEN_LOG ->
                "The members [" + nodeIds(facts.withdrawn) + "] cannot write to their consistent-data-dir, but may have"
                        + " later data there than this member. Repair their disks."
                        + " If that is impossible, stop them and try again";
            case NOT_VOTER ->
                isRestore
                        ? "this member is not a voter. Use one of " + nodeIds(facts.view.voters())
                        : "This member is not a voter, so a restart here would lose all data. Send the restart to a voter"
                                + " instead, with that member's URL and node id. The voters, as NODE-ID/GENERATION@GOSSIP-ADDRESS: "
                                + String.join(", ", facts.holders());
            case SHORT_OUTAGE ->
                "The Raft group has been unavailable on this member for less than " + MIN_OUTAGE_MILLIS / 1_000
                        + " s, which is normal during an election or a start. Try again if the outage continues";
            case NO_DATA ->
                "This member has no data and sees no live voter, so a restart here would lose all data."
                        + " If all voters are permanently lost, restore a backup or a displaced log with --from."
                        + " Only if there is neither, repeat with --allow-empty (HTTP: allow_empty=true)";
            case LEASES ->
                "Other members may still hold locks, which the new group would grant again. Repeat the restart in "
                        + (facts.leaseMillis - facts.outageMillis + 999) / 1_000
                        + " s, when their lock-lease has ended";
        };
    }

    private static String nodeIds(List<String> members) {
        return members.stream().map(StoredLogs::nodeId).collect(Collectors.joining(", "));
    }
}
