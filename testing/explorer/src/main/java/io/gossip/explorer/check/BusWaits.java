/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.BusMessage;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.history.Subscription;
import io.gossip.explorer.scenario.Action;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The order that {@code keep-messages} promises, and its price: new messages wait for the old connection. After one short fault, that
 * ends within the aftermath that {@link Faults} allows. It takes longer if the connection is dead, or TCP backs off through several faults.
 * The backoff also delays a sender without the setting, until that sender replaces the connection.
 * With or without the setting, a sender loses what it writes to a dropped connection, and needs running time to notice the drop.
 */
record BusWaits(History history, Faults faults) {
    private static final long PING_MILLIS = 20_000;

    /** A sender notices a silent connection within the ping interval and the ping reply interval. */
    private static final long REPLACED_MILLIS = 2 * PING_MILLIS + Faults.RECONNECT_MILLIS;

    /** A sender gives up on a connection that makes no progress for this much of its own running time. */
    private static final long DRAIN_MILLIS = 65_000;

    private static final long DEAD_MILLIS = PING_MILLIS + DRAIN_MILLIS + Faults.RECONNECT_MILLIS;
    private static final Set<Action> COVERED =
            EnumSet.of(Action.PAUSE, Action.ISOLATE, Action.ISOLATE_PAIR, Action.CUT);

    private static boolean keepsOrder(Life sender) {
        return sender.options.isKeepMessages()
                && !sender.options.getNodeLeftDelay().isZero();
    }

    /** {@return whether a message met nothing but one short pause, outage or cut link, and its sender kept running} */
    boolean isOrderOwed(Life sender, Life receiver, double sent, double arrived) {
        List<Disturbance> met = faults.on(sender, receiver).stream()
                .filter(fault -> fault.from() <= arrived && Faults.repaired(fault) >= sent)
                .toList();
        if (!keepsOrder(sender) || sender.leaving <= arrived || met.size() != 1) {
            return false;
        }
        Disturbance only = met.get(0);
        return COVERED.contains(only.step().action())
                && only.step().millis() <= Hiccup.MAX_ABSENCE_MILLIS
                && !waits(sender, receiver, Math.nextDown(only.from()));
    }

    /** {@return whether a request or its reply may wait for an old connection, or be lost in it} */
    boolean delaysRequest(Life sender, Life receiver, double sent) {
        return waits(sender, receiver, sent)
                || waits(receiver, sender, sent)
                || usesDropped(sender, receiver, sent)
                || usesDropped(receiver, sender, sent);
    }

    /** {@return whether a recovery was late because of a request that had to wait, and ended within that wait} */
    boolean delays(History.Recovery recovery) {
        return history.operations.stream()
                .filter(request -> request.kind == Operation.Kind.KEYED_REQUEST
                        && request.toString().equals(recovery.trouble()))
                .anyMatch(request -> history.lives.stream()
                        .anyMatch(owner -> owner.nodeId.equals(request.owner)
                                && delaysRequest(request.life, owner, request.invoked)
                                && delaysRequest(request.life, owner, recovery.finished())));
    }

    /** {@return whether a message may be lost in a dropped connection, or still wait when its request times out, its consumer or sender goes, the next fault begins, or a firewall forgets the connection} */
    boolean mayMiss(BusMessage message, Subscription consumer) {
        Life sender = message.life;
        if (message.mode == BusMessage.Mode.REQUEST) {
            return delaysRequest(sender, consumer.life, message.sent);
        }
        if (usesDropped(sender, consumer.life, message.sent)) {
            return true;
        }
        double until = until(sender, consumer.life, message.sent);
        return until > message.sent
                && (Math.min(consumer.cancelled, history.ended) <= until
                        || Math.min(sender.leaving, consumer.life.leaving) <= until
                        || faults.isBroken(sender, consumer.life, message.sent, until, fault -> true)
                        || isForgotten(sender, consumer.life, message.sent, until));
    }

    private boolean isForgotten(Life sender, Life receiver, double from, double to) {
        return history.forgotten.stream()
                .filter(connection -> connection.time() > from && connection.time() <= to)
                .anyMatch(connection -> connection.addresses().equals(List.of(sender.address, receiver.address)));
    }

    /** {@return whether a sender has not run for long enough to replace its dropped connection} Only a freeze makes this outlast the fault. */
    private boolean usesDropped(Life sender, Life receiver, double sent) {
        return faults.on(sender, receiver).stream()
                .filter(fault -> isDrop(fault) && fault.client.equals(sender.address))
                .anyMatch(drop -> Math.max(sender.started, receiver.started) <= drop.from()
                        && drop.from() <= sent
                        && sent < afterRunning(sender, drop.from(), REPLACED_MILLIS));
    }

    /** {@return whether a fault dropped a bus connection silently} A reset is recorded as a short drop. */
    private static boolean isDrop(Disturbance fault) {
        return fault.isBusConnection && fault.step().millis() > PING_MILLIS;
    }

    private boolean waits(Life sender, Life receiver, double sent) {
        return until(sender, receiver, sent) > sent;
    }

    /** {@return until when the earlier faults may keep a message at its sender} */
    double until(Life sender, Life receiver, double sent) {
        if (sender.equals(receiver)) {
            return sent;
        }
        double until = sent;
        double firstLoss = 0;
        double retransmitted = Double.NEGATIVE_INFINITY;
        for (Disturbance fault : faults.on(sender, receiver)) {
            if (fault.from() > sent) {
                continue;
            }
            if (isDrop(fault)) {
                until = Math.max(until, afterRunning(sender, fault.from(), DEAD_MILLIS));
            } else if (Faults.backsOff(fault) && fault.step().action() != Action.BLOCK_PEER_PORT) {
                firstLoss = fault.from() > retransmitted ? fault.from() : firstLoss;
                double backoff = fault.to() - firstLoss;
                double drained = Math.min(fault.to() + backoff, afterRunning(sender, fault.to(), DRAIN_MILLIS));
                retransmitted = Math.max(retransmitted, drained + Faults.RECONNECT_MILLIS);
            }
        }
        if (!keepsOrder(sender)) {
            return sent < afterRunning(sender, firstLoss, REPLACED_MILLIS) ? Math.max(sent, retransmitted) : sent;
        }
        return history.forgotten.stream()
                .filter(connection -> connection.time() <= sent
                        && connection.addresses().equals(List.of(sender.address, receiver.address)))
                .mapToDouble(connection -> afterRunning(sender, connection.time(), DEAD_MILLIS))
                .reduce(Math.max(until, retransmitted), Math::max);
    }

    /** {@return when the event loops of a sender's application, which watch its connections, have run for some time} */
    private double afterRunning(Life sender, double from, long millis) {
        double end = from + millis;
        double counted = from;
        for (Disturbance freeze : faults.on(sender, sender)) {
            if (freeze.step().action().freezesApplication() && freeze.from() < end && freeze.to() > counted) {
                end += freeze.to() - Math.max(counted, freeze.from());
                counted = freeze.to();
            }
        }
        return end;
    }
}
