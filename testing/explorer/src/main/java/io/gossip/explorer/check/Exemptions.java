/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.History;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions to the rules of the checkers. An exemption describes a situation in which no implementation of the documented design could
 * keep the rule. It names a fact of the run, and never a fault of the product. A report of the product can be a further condition, but never suffices.
 *
 * <p>{@link Faults} says who could reach whom, {@link Groups} why a Raft group began or lost its majority, and {@link Majorities} who had one for
 * the other maps. {@link SessionExemptions}, {@link JoinExemptions} and {@link ProgressExemptions} build on them. Their methods return the reason that applies, or null.
 */
public final class Exemptions {
    /** The facts that can excuse a {@link Harm}. */
    public enum Reason {
        /** Data is in memory only, so it is lost when all members that have it crash or fail to start. */
        LAST_COPY_CRASHED,
        /** A member that stops can hand its data only to one that is ready and stays. */
        NOBODY_STAYED,
        /** A stop has a time limit, within which no heir was reachable. */
        HEIR_UNREACHABLE,
        /** Wall clocks order concurrent writes, and the tokens of unrelated groups. One was wrong by more than the time between the two. */
        WRONG_CLOCK,
        /** Wall clocks count milliseconds, so they cannot order two concurrent writes within the same one. */
        SAME_MILLISECOND,
        /** Members keep a removal no longer than usual for a writer that they have never met. */
        UNKNOWN_WRITER,
        /** A fault or a crash hit the link between this member and one that it needed. */
        CUT_OFF,
        /** The reader had not heard from the writer for over 30 s, or the writer from the reader and its majority, after which both sides of a partition work without each other. */
        LONG_PARTITION,
        /** A firewall between two members reset their connections and rejected their packets, which looks like a crash. This never excuses a second group. */
        REJECTED,
        /** Two or more data members had joined, ended or been out of reach, so that only one of the reader and the writer may have counted each. */
        DIFFERENT_MEMBERS,
        /** A member pulls from one peer at a time. Its link to the writer has just been repaired, and that to a third member is slow. */
        BEHIND_SLOW_PULL,
        /** Two members had only just met, if at all, because no seed node could introduce them. */
        STRANGERS,
        /** A member cannot get data from a seed node that a fault hides or that goes away, and its settings let it go on. */
        SEED_UNREACHABLE,
        /** A member has joined or left, which moves keys. */
        MEMBERS_CHANGED,
        /** A frozen application can neither finish an operation nor notice that its lock is lost. Fencing tokens cover the latter. */
        FROZEN,
        /** A singleton began its {@code stop()} within a second of a suspend, which had used up the margin for it. */
        STOPPING_AFTER_SUSPEND,
        /** The monotonic clock that measures {@code bootstrap-wait} stood still. */
        SUSPENDED_WAIT,
        /** The sender was frozen before it could detect a crash, and has only just heard from any member, if at all. */
        RESUMED_ALONE,
        /** An earlier process at the member's address had a higher generation, and the observer had not seen the member live yet, or a bootstrap waited for that process. */
        LOWER_GENERATION,
        /** The earlier group of two voters had lost one of them before it ever had a leader, so it had no data. */
        NEVER_LED,
        /** A hiccup left a connection of the bus idle for so long that a firewall forgot it, with the messages in it. */
        FORGOTTEN_CONNECTION,
        /** A message was written to a dead connection of the bus, or waited for one that was dead or backed off after a long or repeated fault. */
        BEHIND_OLD_CONNECTION,
        /** An operation needs the event loop of its node. This never excuses two holders. */
        NODE_STALLED,
        /** The member was not connected to a majority of the voters, or for an eventually consistent map, of the data members. */
        NO_MAJORITY,
        /** The member held a lock or ran a singleton, or had just lost one, so its operations must not outlast its lease. */
        HELD_LOCK,
        /** Faults had hit the leader or paused a voter repeatedly, so voters with {@code operation-timeout} took longer to replace it than a lock request waits. */
        ADAPTED_ELECTION,
        /** A lock request met the loss of the leader or a change of voters, and the majority needed a disk whose flushes took a tenth of its timeout. */
        SLOW_DISK,
        /** The leader was slow or partly cut off, which need not cause an election. */
        LEADER_IMPAIRED,
        /** Voters crashed before other members could take their places. */
        VOTERS_CRASHED,
        /** A start completed after a fault had hidden half or more of the voters in memory for 35 s. While that fault lasted, the rollout stopped a voter that reached no heir. */
        SILENT_VOTERS,
        /** The directories of half of the last voters were wiped, corrupted or replaced with older copies. */
        DISKS_LOST,
        /** A bootstrap chose a voter that never joined the group, and directories were lost before it was replaced. Together, they were half of the last voters. */
        NEVER_JOINED,
        /** A replica took part in Raft after it had resumed from files that lacked what it had promised. This excuses harm to users only if a property of Raft was violated. */
        OLDER_COPY,
        /** The member's disk was full or failing during its start, or those of all voters were while an entry should have aged. */
        DISK_BROKEN,
        /** Durability begins with a group's first acknowledged operation. */
        NOTHING_ACKNOWLEDGED,
        /** No voter of the earlier group ran, and no founder of the new one had a directory that knew of it. */
        NEW_DIRECTORIES,
        /** Every process with a copy of the earlier group had ended or left. {@link Checker#QUORUM} judges how that came about. */
        NO_COPY_SURVIVED,
        /** The configured seed addresses led to no member of the earlier group, whose members could not reach the founder either. */
        SEEDS_MISLED,
        /** No member served, and none ran at two or more literal seed addresses, which were at least half of them. */
        SEEDS_MOVED,
        /** The founder had {@code quorum-recovery=available}, and no working group. */
        FORCED_RECOVERY,
        /** An operator restarted the group. {@link Checker#RECOVERY} judges whether that should have been needed. */
        OPERATOR,
        /** Two groups had running voters, and the member's was not the only one with a quorum. {@link Checker#SUCCESSION} judges how that came about. */
        RIVALS,
        /** New members do not bootstrap a group while a silent address may hide an existing one. This ends when all voters of that group have restarted at their addresses. */
        BOOTSTRAP_WAIT,
        /** A data member vanished together with the voters, and has not returned at its address. It may have become a voter unnoticed. */
        POSSIBLE_VOTER,
        /** The process of a provider has crashed, or its application closed the node while it handled the request. */
        PROVIDER_CRASHED,
        /** A server was slow, responded with an error, or never responded. */
        PROVIDER_SICK,
        /** The caller still listed an earlier process at the address of a server. */
        ADDRESS_REUSED,
        /** No process that the caller knew and reached offered the service. */
        NO_PROVIDER,
        /** A consumer was registered, and the call that offers it had not completed. */
        NOT_YET_OFFERED,
        /** One of two processes was replacing its {@code GossipVerticle}. */
        REDEPLOYED,
        /**
         * Vert.x 5.2 logs "Promise already completed", without further harm, in two cases of its own: when it cannot write an event bus message to a closed socket ({@code SendContext}), and when a verticle finishes starting after {@code close()} ({@code DefaultDeployment}).
         */
        COMPLETED_TWICE_BY_VERTX;

        /** {@return this reason if its fact holds, and otherwise null} */
        public @Nullable Reason when(boolean holds) {
            return holds ? this : null;
        }
    }

    private final Faults faults;
    final JoinExemptions joins;
    final SessionExemptions sessions;
    final Groups groups;
    final Majorities majorities;
    final BusWaits bus;
    final ProgressExemptions progress;

    public Exemptions(History history) {
        faults = new Faults(history);
        joins = new JoinExemptions(history, faults);
        majorities = new Majorities(history, faults);
        sessions = new SessionExemptions(history, faults, joins, majorities);
        groups = new Groups(history, faults, joins);
        bus = new BusWaits(history, faults);
        progress = new ProgressExemptions(history, faults, joins, groups, majorities, bus);
    }

    Faults faults() {
        return faults;
    }
}
