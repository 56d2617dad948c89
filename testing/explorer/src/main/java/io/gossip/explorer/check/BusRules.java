/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.BusMessage;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Subscription;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rules for plain event bus messages. A consumer is owed the messages that are sent after its registration has completed. */
final class BusRules {
    /** The time within which a message arrives over a working link, which may first have to connect. */
    private static final long TRANSIT_MILLIS = 500;

    /** The time in which the routing thread applies an update. */
    private static final long ROUTING_MILLIS = 1;

    private BusRules() {}

    static Verdict check(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (BusMessage message : history.messages) {
            List<Subscription> receivers = message.receivers;
            boolean isPublished = message.mode == BusMessage.Mode.PUBLISH;
            verdict.check(
                    receivers.size()
                                    <= (isPublished
                                            ? receivers.stream().distinct().count()
                                            : 1)
                            && receivers.stream().allMatch(receiver -> receiver.address.equals(message.address)),
                    message::toString);
            if (message.sent + TRANSIT_MILLIS < Math.min(message.life.leaving, history.ended)) {
                List<Subscription> consumers = history.subscriptions.stream()
                        .filter(consumer -> consumer.address.equals(message.address))
                        .toList();
                List<Subscription> owed = consumers.stream()
                        .filter(consumer -> consumer.registered <= message.sent && stays(consumer, message))
                        .toList();
                if (isPublished) {
                    owed.forEach(consumer -> verdict.judge(
                            receivers.contains(consumer),
                            Harm.FAILURE,
                            forLink(message, consumer, exemptions),
                            () -> message + ", but not " + consumer));
                } else if (!owed.isEmpty()) {
                    boolean hasArrived =
                            message.mode == BusMessage.Mode.REQUEST ? message.isAnswered : !receivers.isEmpty();
                    Reason reason = consumers.stream()
                            .map(consumer -> forChoice(message, consumer, history, exemptions))
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(null);
                    verdict.judge(
                            hasArrived,
                            Harm.FAILURE,
                            reason,
                            () -> message + " and was lost, although there was " + owed.get(0));
                }
            }
        }
        return verdict;
    }

    /** After a fault, a retired connection may deliver its messages after those of its successor, unless {@code keep-messages} covers that fault. */
    static Verdict checkOrder(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (Subscription consumer : history.subscriptions) {
            Map<Life, Integer> latest = new HashMap<>();
            for (Subscription.Arrival arrival : consumer.arrivals) {
                BusMessage message = history.messages.get(arrival.number());
                int highest = latest.merge(message.life, arrival.number(), Math::max);
                verdict.judge(
                        highest == arrival.number(),
                        Harm.BROKEN_INVARIANT,
                        Reason.CUT_OFF.when(exemptions
                                        .faults()
                                        .isBroken(
                                                message.life,
                                                consumer.life,
                                                message.sent,
                                                arrival.time(),
                                                fault -> true)
                                && !exemptions.bus.isOrderOwed(
                                        message.life, consumer.life, message.sent, arrival.time())),
                        () -> message + ", but at " + consumer.life + " only after " + history.messages.get(highest));
            }
        }
        return verdict;
    }

    private static boolean stays(Subscription consumer, BusMessage message) {
        return Math.min(consumer.cancelled, consumer.life.leaving) > message.sent + TRANSIT_MILLIS;
    }

    /** {@return why a message may be lost if the sender chooses a consumer} */
    private static @Nullable Reason forChoice(
            BusMessage message, Subscription consumer, History history, Exemptions exemptions) {
        Life life = consumer.life;
        if (hasDetected(message, life, history)) {
            return null;
        }
        if (!life.runsWithin(message.sent - Checker.SETTLE_MILLIS, message.sent + TRANSIT_MILLIS)) {
            return Reason.RESUMED_ALONE.when(exemptions.progress.hasResumedAlone(message.life, life, message.sent));
        }
        boolean isKnownToBeGone = consumer.unregistered <= message.sent
                || (!life.hasCrashed()
                        && life.ended <= message.sent
                        && exemptions.faults().areConnected(message.life, life, life.leaving, life.ended));
        return stays(consumer, message) || isKnownToBeGone
                ? forLink(message, consumer, exemptions)
                : Reason.MEMBERS_CHANGED;
    }

    /** {@return whether the sender's bus had to know of a crash} It learns of it one thread switch after the node. */
    private static boolean hasDetected(BusMessage message, Life crashed, History history) {
        return message.knownCrashes.contains(crashed)
                && (!message.isRouteQueued
                        || history.messages.stream()
                                .anyMatch(earlier -> earlier.life.equals(message.life)
                                        && earlier.sent + ROUTING_MILLIS <= message.sent
                                        && earlier.knownCrashes.contains(crashed)));
    }

    private static @Nullable Reason forLink(BusMessage message, Subscription consumer, Exemptions exemptions) {
        Life receiver = consumer.life;
        double due = message.sent + TRANSIT_MILLIS;
        if (exemptions.faults().isBroken(message.life, receiver, message.sent, due, fault -> true)) {
            return Reason.CUT_OFF;
        }
        if (exemptions.bus.mayMiss(message, consumer)) {
            return Reason.BEHIND_OLD_CONNECTION;
        }
        return Reason.STRANGERS.when(exemptions.joins.areStrangers(message.life, receiver, message.sent));
    }
}
