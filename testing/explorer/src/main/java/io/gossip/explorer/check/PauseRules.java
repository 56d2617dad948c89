/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.BusMessage;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Subscription;
import io.gossip.explorer.scenario.Action;

/** The rule for publications to a paused member, whose loss {@link BusRules} excuses. The sender's {@code pause-timeout} decides. */
final class PauseRules {
    /** The timeout counts from the last heartbeat before the pause, and the queue needs a moment after it. */
    private static final long MARGIN_MILLIS = 2_000;

    private PauseRules() {}

    static Verdict check(History history, Exemptions exemptions) {
        Verdict verdict = new Verdict();
        for (Disturbance pause : history.disturbances) {
            double end = pause.to() + MARGIN_MILLIS;
            if (pause.step().action() != Action.PAUSE || end >= history.ended) {
                continue;
            }
            history.messages.stream()
                    .filter(message -> message.mode == BusMessage.Mode.PUBLISH
                            && pause.from() <= message.sent
                            && message.sent <= pause.to())
                    .forEach(message -> history.subscriptions.stream()
                            .filter(consumer -> consumer.address.equals(message.address)
                                    && isOwed(message.life, consumer, pause, exemptions))
                            .forEach(consumer -> verdict.check(
                                    message.receivers.contains(consumer),
                                    () -> message + ", but not " + consumer + ", which was only paused")));
        }
        return verdict;
    }

    private static boolean isOwed(Life sender, Subscription consumer, Disturbance pause, Exemptions exemptions) {
        double from = pause.from() - MARGIN_MILLIS;
        double to = exemptions.bus.until(sender, consumer.life, pause.to()) + MARGIN_MILLIS;
        return pause.hits(consumer.life)
                && !pause.hits(sender)
                && sender.options.isLifeLine()
                && pause.to() - from <= sender.options.getPauseTimeout().toMillis()
                && sender.meeting(consumer.life) <= from
                && consumer.registered <= pause.from()
                && Math.min(consumer.cancelled, exemptions.bus.history().ended) > to
                && Math.min(sender.leaving, consumer.life.leaving) > to
                && !exemptions.faults().isBroken(sender, consumer.life, from, to, fault -> !fault.equals(pause));
    }
}
