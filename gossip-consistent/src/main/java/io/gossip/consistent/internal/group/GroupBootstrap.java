/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.consistent.internal.message.Founders;
import io.gossip.consistent.internal.message.Message;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Decides when this member proposes or accepts the first voters of a group, which {@link Founding} then agrees on. Confined. */
final class GroupBootstrap {
    private static final int TICKS_BETWEEN_ATTEMPTS = 4;

    /** A member waits this long for all expected members, because a group with fewer voters is easily lost. */
    private static final int EARLY_TICKS = 20;

    /** Members other than the first propose in one of this many turns, in case the first cannot reach a majority. */
    private static final int ODDS_OF_OTHERS = 16;

    private final String self;
    private final GroupSettings settings;
    private final Environment environment;
    private final Founding founding;
    private final BootstrapGate gate;
    private int ticks;

    GroupBootstrap(String self, GroupSettings settings, Environment environment, BiConsumer<String, Message> sender) {
        this.self = self;
        this.settings = settings;
        this.environment = environment;
        this.founding = new Founding(
                self, settings.expectedMembers(), settings.voters(), new Placement(environment::describe), sender);
        this.gate = new BootstrapGate(environment, settings.bootstrapTimeoutMillis());
    }

    /** Must be called every {@link GroupMember#TICK_MILLIS} while this member has no group. {@code members} includes it. */
    void tick(SortedSet<String> members) {
        gate.tick();
        boolean isTurn = ticks++ % TICKS_BETWEEN_ATTEMPTS == 0 || founding.isYoung();
        boolean isProposer = settings.expectedMembers() == 1
                || members.first().equals(self)
                || environment.random().nextInt(ODDS_OF_OTHERS) == 0;
        boolean isEarly = ticks < EARLY_TICKS && members.size() < settings.expectedMembers();
        if (isTurn
                && isProposer
                && !isEarly
                && settings.mayFound()
                && gate.obstacle() == null
                && !environment.awaitsGroup()) {
            founding.attempt(members, GroupName.create(0, environment.random()));
        }
    }

    /** Takes a bootstrap message. {@return the first voters, if this message completed this member's proposal} */
    @Nullable
    Founders received(String from, Message message) {
        if (gate.obstacle() != null) {
            return null;
        }
        gate.warnIfOverridden();
        if (message instanceof Message.Prepare prepare) {
            founding.prepare(from, prepare);
        } else if (message instanceof Message.Promise promise) {
            founding.promise(from, promise);
        } else if (message instanceof Message.Propose propose) {
            founding.propose(from, propose);
        } else if (message instanceof Message.Agree agree) {
            return founding.agree(from, agree);
        }
        return null;
    }

    /** {@return why there is no group yet} */
    String describeWait() {
        String obstacle = gate.obstacle();
        return obstacle == null ? Reasons.NO_GROUP : Reasons.bootstrapDelayed(obstacle);
    }
}
