/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.scenario.Action;
import java.util.stream.Stream;

/** When gossip gives a member a wrong picture of another, although their link works. That never applies to an ordinary scenario. */
record GossipExemptions(History history, Faults faults) {
    private static final int SMALL_DATAGRAM_BYTES = 1_500;

    /** {@return whether the registrations of either member were queued behind its map entries} A reply needs those of the sender. */
    boolean isBehindFallback(Life one, Life other, double from, double to) {
        return !history.isOrdinary
                && !one.equals(other)
                && one.options.getMaxDatagramBytes() <= SMALL_DATAGRAM_BYTES
                && history.disturbances.stream()
                        .anyMatch(fault -> fault.step().action() == Action.DELAY
                                && fault.overlaps(from, to)
                                && (fault.hits(one) || fault.hits(other)))
                && Stream.of(one, other)
                        .anyMatch(life -> life.usedFallback <= to + Faults.RECONNECT_MILLIS
                                && reports(life, "unconfirmed_registrations", from, to + Faults.RECONNECT_MILLIS));
    }

    private boolean reports(Life life, String problem, double from, double to) {
        return history.probes.stream()
                .anyMatch(probe -> probe.life().equals(life)
                        && probe.time() >= from
                        && probe.time() <= to
                        && probe.problems().contains(problem));
    }
}
