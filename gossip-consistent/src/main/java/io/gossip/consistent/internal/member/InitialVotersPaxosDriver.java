/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.consistent.internal.group.RaftFailureMessages;
import io.gossip.consistent.internal.group.RaftGroupNameFormat;
import io.gossip.consistent.internal.group.RaftMemberEnvironment;
import io.gossip.consistent.internal.group.RaftMemberSettings;
import io.gossip.consistent.internal.message.ConsistentDataMessage;
import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.server.VoterSpreadScorer;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives {@link InitialVotersPaxos}: decides when this member proposes or accepts the initial voters of a group. Not
 * thread-safe.
 */
final class InitialVotersPaxosDriver {
    private static final int TICKS_BETWEEN_ATTEMPTS = 4;

    /**
     * A member waits this long for all expected members, because a group with fewer voters loses its quorum more
     * easily.
     */
    private static final int EARLY_TICKS = 20;

    /** Members other than the first propose in one of this many attempts, in case the first cannot reach a majority. */
    private static final int BACKUP_PROPOSER_ODDS = 16;

    private final String self;
    private final RaftMemberSettings settings;
    private final RaftMemberEnvironment environment;
    private final InitialVotersPaxos paxos;
    private final UnreachableGroupBootstrapGuard gate;
    private int ticks;
    private int liveMembers = 1;

    InitialVotersPaxosDriver(
            String self,
            RaftMemberSettings settings,
            RaftMemberEnvironment environment,
            BiConsumer<String, ConsistentDataMessage> sender) {
        this.self = self;
        this.settings = settings;
        this.environment = environment;
        this.paxos = new InitialVotersPaxos(
                self,
                settings.expectedMembers(),
                settings.voters(),
                new VoterSpreadScorer(environment::describe),
                sender);
        this.gate = new UnreachableGroupBootstrapGuard(environment, settings.bootstrapTimeoutMillis());
    }

    /** Must be called every {@link RaftMemberSettings#TICK_MILLIS} while this member has no group. {@code members} are those that can vote. */
    void tick(SortedSet<String> members) {
        gate.tick();
        liveMembers = members.size();
        if (environment.isLite()) {
            return;
        }
        boolean isAttemptDue = ticks++ % TICKS_BETWEEN_ATTEMPTS == 0 || paxos.isInFirstRounds();
        boolean isProposer = settings.expectedMembers() == 1
                || members.first().equals(self)
                || environment.random().nextInt(BACKUP_PROPOSER_ODDS) == 0;
        boolean isEarly = ticks < EARLY_TICKS && members.size() < settings.expectedMembers();
        if (isAttemptDue
                && isProposer
                && !isEarly
                && settings.mayBootstrap()
                && gate.obstacle() == null
                && !environment.isDiscoveringGroup()) {
            paxos.startRound(members, RaftGroupNameFormat.create(0, environment.random()));
        }
    }

    /**
     * Handles a bootstrap message. Returns the initial voters if the message completes this member's proposal,
     * otherwise null.
     */
    @Nullable
    InitialRaftGroupConfiguration received(String from, ConsistentDataMessage message) {
        if (gate.obstacle() != null) {
            return null;
        }
        gate.warnIfOverridden();
        if (message instanceof ConsistentDataMessage.Prepare prepare) {
            paxos.onPrepare(from, prepare);
        } else if (message instanceof ConsistentDataMessage.Promise promise) {
            paxos.onPromise(from, promise);
        } else if (message instanceof ConsistentDataMessage.Accept accept) {
            paxos.onAccept(from, accept);
        } else if (message instanceof ConsistentDataMessage.Accepted response) {
            return paxos.onAccepted(from, response);
        }
        return null;
    }

    /** {@return why the group has not been bootstrapped yet} */
    String describeWait() {
        String obstacle = gate.obstacle();
        return obstacle == null
                ? RaftFailureMessages.awaitingMembers(liveMembers, settings.expectedMembers())
                : RaftFailureMessages.bootstrapDelayed(obstacle);
    }
}
