/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.BusMessage;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Subscription;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The promise that a {@link Hiccup} delays an application and does not fail it. It covers failures that {@link ProgressRules} and
 * {@link BusRules} excuse. That nothing is applied or delivered twice is left to the rules that hold for all members.
 */
record HiccupRules(History history, Exemptions exemptions) {
    private static final long HOLDER_MILLIS = 8_000;

    Verdict checkOperations() {
        Verdict verdict = new Verdict();
        for (Operation operation : history.operations) {
            if (!waits(operation.life)
                    || !operation.kind.isOnMapOrCounter()
                    || operation.returned >= operation.life.leaving) {
                continue;
            }
            Hiccup hiccup = Hiccup.during(history, operation.invoked, operation.returned);
            if (hiccup != null
                    && (operation.kind.isOnSession() || hiccup.isSlowness() || hiccup.hits(operation.life))) {
                verdict.judge(
                        operation.hasSucceeded(),
                        Harm.FAILURE,
                        operation.kind.isConsistent() ? forFailure(operation, hiccup) : forSession(operation, hiccup),
                        () -> operation + ", although the only fault was a hiccup from "
                                + History.format(hiccup.from()));
            }
        }
        return verdict;
    }

    private static boolean waits(Life life) {
        return !life.options.getOperationTimeout().isZero();
    }

    private @Nullable Reason forFailure(Operation operation, Hiccup hiccup) {
        Life life = operation.life;
        double from = Math.min(operation.invoked, hiccup.from());
        double to = operation.returned;
        if (exemptions.groups.hasRivals(from) || exemptions.groups.hasRivals(to)) {
            return Reason.RIVALS;
        }
        Group group = life.groupAt(to);
        if (group == null || !group.equals(life.groupAt(operation.invoked)) || !hasAllVoters(group, from, to)) {
            return Reason.MEMBERS_CHANGED;
        }
        if (hiccup.isSlowness() && !group.votersAt(to).all().stream().allMatch(HiccupRules::waits)) {
            return Reason.LEADER_IMPAIRED; // elections adapt only at voters with the setting
        }
        if (CleanUpRules.isRefused(operation) && isCleaningUp(life, hiccup.from(), operation.invoked)) {
            return Reason.NO_MAJORITY;
        }
        return isStillUnserved(life, hiccup.from()) && hasLostLockAndGroup(life, operation.invoked)
                ? Reason.HELD_LOCK
                : forHolder(operation, hiccup);
    }

    /** {@return whether an operation shows that a member's outage of consistent data began before a time, and lasted beyond it} */
    private boolean isStillUnserved(Life life, double time) {
        return history.operations.stream()
                .anyMatch(operation -> operation.life.equals(life)
                        && operation.kind.isConsistent()
                        && !operation.hasSucceeded()
                        && operation.invoked < time - Faults.RECONNECT_MILLIS
                        && operation.returned >= time);
    }

    /** A holder's write to an eventually consistent map waits only 8 s for a majority. Its reads wait like those of any member. */
    private @Nullable Reason forSession(Operation operation, Hiccup hiccup) {
        // The member's clock counts whole milliseconds.
        boolean hasWaited = operation.kind != Operation.Kind.SESSION_GET
                && Math.ceil(operation.returned - operation.invoked) >= HOLDER_MILLIS
                && exemptions.majorities.lacksMajority(operation.life, operation.invoked, operation.returned);
        if (!hasWaited || operation.hasSucceeded()) {
            return null;
        }
        return hasLostLockAndGroup(operation.life, operation.invoked) ? Reason.HELD_LOCK : forHolder(operation, hiccup);
    }

    /** A lost lock counts until its member reaches the group again, and sessions go on while the group lacks its quorum. */
    private boolean hasLostLockAndGroup(Life life, double time) {
        return history.holds.stream()
                .filter(hold -> hold.life.equals(life) && hold.wasRevoked && hold.to() <= time)
                .anyMatch(hold -> !hasReachedGroup(life, hold.to(), time));
    }

    /** After {@code nodeLeft} without a quorum, a member's operations fail at once until it reaches the group, which a hiccup can delay. */
    private boolean isCleaningUp(Life life, double hiccupFrom, double time) {
        return life.nodeEvents.stream()
                .filter(event -> !event.isAdded() && event.time() < hiccupFrom)
                .anyMatch(event -> exemptions.groups.forOutage(life, event.time(), event.time()) == Reason.NO_MAJORITY
                        && !hasReachedGroup(life, event.time(), time));
    }

    private boolean hasReachedGroup(Life life, double from, double to) {
        return history.operations.stream()
                .anyMatch(operation -> operation.life.equals(life)
                        && operation.kind.isConsistent()
                        && operation.hasSucceeded()
                        && operation.invoked > from
                        && operation.returned < to);
    }

    private @Nullable Reason forHolder(Operation operation, Hiccup hiccup) {
        double from = exemptions.faults().silentSince(operation.life, Math.min(operation.invoked, hiccup.from()));
        return Reason.HELD_LOCK.when(history.holds.stream()
                .anyMatch(hold -> hold.life.equals(operation.life)
                        && hold.from <= operation.returned
                        && hold.finished >= (hold.wasRevoked ? from : operation.invoked)));
    }

    /** A voter that is missing is a second fault. */
    private boolean hasAllVoters(Group group, double from, double to) {
        return group.votersDuring(from, to).stream()
                .flatMap(voters -> voters.all().stream())
                .allMatch(voter -> group.has(voter, to) && !voter.isOutdated && !history.isHealing(voter, from, to));
    }

    Verdict checkMessages() {
        Verdict verdict = new Verdict();
        for (BusMessage message : history.messages) {
            Hiccup hiccup = message.mode == BusMessage.Mode.PUBLISH && message.life.options.isKeepMessages()
                    ? Hiccup.during(history, message.sent, message.sent)
                    : null;
            if (hiccup != null) {
                history.subscriptions.stream()
                        .filter(consumer -> isOwed(message, consumer, hiccup))
                        .forEach(consumer -> verdict.judge(
                                message.receivers.contains(consumer),
                                Harm.FAILURE,
                                forLoss(message.life, consumer.life, hiccup),
                                () -> message + ", but not " + consumer + ", although the only fault was a hiccup from "
                                        + History.format(hiccup.from())));
            }
        }
        return verdict;
    }

    private @Nullable Reason forLoss(Life sender, Life receiver, Hiccup hiccup) {
        return Reason.FORGOTTEN_CONNECTION.when(history.forgotten.stream()
                .anyMatch(connection -> connection.addresses().equals(List.of(sender.address, receiver.address))
                        && connection.time() >= hiccup.from()
                        && connection.time() <= hiccup.repaired()));
    }

    /** The sender knew the consumer before the hiccup, both stayed until the link worked again, and no other fault hit it. */
    private boolean isOwed(BusMessage message, Subscription consumer, Hiccup hiccup) {
        Life sender = message.life;
        double from = hiccup.from() - Faults.RECONNECT_MILLIS;
        double to = Math.max(hiccup.repaired(), exemptions.bus.until(sender, consumer.life, message.sent))
                + Faults.RECONNECT_MILLIS;
        return consumer.address.equals(message.address)
                && !consumer.life.equals(sender)
                && (hiccup.hits(sender) || hiccup.hits(consumer.life))
                && sender.meeting(consumer.life) <= from
                && consumer.registered <= hiccup.from()
                && Math.min(consumer.cancelled, history.ended) > to
                && Math.min(sender.leaving, consumer.life.leaving) > to
                && !exemptions
                        .faults()
                        .isBroken(
                                sender,
                                consumer.life,
                                from,
                                to,
                                fault -> !fault.isPartOfStarvation
                                        && !hiccup.faults().contains(fault));
    }
}
