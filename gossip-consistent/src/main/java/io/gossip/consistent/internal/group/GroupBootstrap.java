/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.consistent.internal.message.Founders;
import io.gossip.consistent.internal.message.Message;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this member proposes or accepts the initial voters of a group, which {@link Founding} then agrees on.
 * Not thread-safe.
 */
final class GroupBootstrap {
    private static final int TICKS_BETWEEN_ATTEMPTS = 4;

    /**
     * A member waits this long for all expected members, because a group with fewer voters loses its quorum more
     * easily.
     */
    private static final int EARLY_TICKS = 20;

    /** Members other than the first propose in one of this many attempts, in case the first cannot reach a majority. */
    private static final int BACKUP_PROPOSER_ODDS = 16;

    private final String self;
    private final GroupSettings settings;
    private final Environment environment;
    private final Founding paxos;
    private final BootstrapGate gate;
    private int ticks;
    private int liveMembers = 1;

    GroupBootstrap(String self, GroupSettings settings, Environment environment, BiConsumer<String, Message> sender) {
        this.self = self;
        this.settings = settings;
        this.environment = environment;
        this.paxos = new Founding(
                self, settings.expectedMembers(), settings.voters(), new Placement(environment::describe), sender);
        this.gate = new BootstrapGate(environment, settings.bootstrapTimeoutMillis());
    }

    /** Must be called every {@link GroupSettings#TICK_MILLIS} while this member has no group. {@code members} includes it. */
    void tick(SortedSet<String> members) {
        gate.tick();
        liveMembers = members.size();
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
            paxos.startRound(members, GroupName.create(0, environment.random()));
        }
    }

    /**
     * Handles a bootstrap message. Returns the initial voters if the message completes this member's proposal,
     * otherwise null.
     */
    @Nullable
    Founders received(String from, Message message) {
        if (gate.obstacle() != null) {
            return null;
        }
        gate.warnIfOverridden();
        if (message instanceof Message.Prepare prepare) {
            paxos.onPrepare(from, prepare);
        } else if (message instanceof Message.Promise promise) {
            paxos.onPromise(from, promise);
        } else if (message instanceof Message.Accept accept) {
            paxos.onAccept(from, accept);
        } else if (message instanceof Message.Accepted response) {
            return paxos.onAccepted(from, response);
        }
        return null;
    }

    /** {@return why the group has not been bootstrapped yet} */
    String describeWait() {
        String obstacle = gate.obstacle();
        return obstacle == null
                ? Reasons.awaitingMembers(liveMembers, settings.expectedMembers())
                : Reasons.bootstrapDelayed(obstacle);
    }
}
