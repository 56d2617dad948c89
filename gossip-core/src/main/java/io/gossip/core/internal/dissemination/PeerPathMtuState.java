/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.reconcile.DeltaBuilder;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.core.reconcile.OverBudgetDeltaEntry;
import io.gossip.core.state.NodeDelta;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The network path to one peer: the size that gets through, the deltas in flight, and the entries that exceed that size.
 *
 * <p>Messages have no numbers, so the peer's digests serve as acknowledgements. A digest may have crossed the delta on the way, and
 * then looks like a loss. Each delta therefore remembers the state of the search, which is restored if that delta did arrive.
 */
final class PeerPathMtuState {
    private static final int TRIES_BEFORE_WARNING = 8;
    private static final int ROUNDS_BEFORE_WARNING = 10;
    private static final int MAX_OVER_BUDGET = 16;
    private static final int MAX_IN_FLIGHT = 8;

    /** The largest node delta of a datagram, whose arrival stands for that of the datagram. Versions are unsigned. */
    private record InFlight(
            NodeIdentity owner,
            long lastGcVersion,
            long from,
            long to,
            int bytes,
            boolean wasFull,
            boolean wasOverBudget,
            PathMtuSearch searchBefore) {}

    /** The attempts to send one over-budget entry. */
    private static final class Tries {
        final long version;
        final long firstRound;
        long lastRound;
        int count;
        boolean isReported;

        Tries(long version, long round) {
            this.version = version;
            this.firstRound = round;
        }
    }

    /** The oldest first; at most {@link #MAX_IN_FLIGHT}. */
    private final List<InFlight> inFlight = new ArrayList<>();

    /** By owner, the least recently tried first; at most {@link #MAX_OVER_BUDGET}. */
    private final SequencedMap<NodeIdentity, Tries> tries = new LinkedHashMap<>();

    private PathMtuSearch size;
    private boolean isLastJudged;
    private boolean lastWasOverBudget;
    private long usedNanos;
    private long usedRound;
    private int deltasInRound;

    PeerPathMtuState(int maxBytes) {
        this.size = new PathMtuSearch(maxBytes);
    }

    int limitBytes() {
        return size.limitBytes();
    }

    long usedNanos() {
        return usedNanos;
    }

    int deltasIn(long round) {
        return round == usedRound ? deltasInRound : 0;
    }

    void sent(Delta delta, int bytes, boolean wasFull, boolean wasOverBudget, long round, long nowNanos) {
        NodeDelta largest = delta.nodeDeltas().get(0);
        for (NodeDelta other : delta.nodeDeltas()) {
            largest = other.mutations().size() > largest.mutations().size() ? other : largest;
        }
        if (inFlight.size() == MAX_IN_FLIGHT) {
            inFlight.remove(0);
        }
        inFlight.add(new InFlight(
                largest.identity(),
                largest.lastGcVersion(),
                largest.fromVersionExcluded(),
                largest.maxVersion(),
                bytes,
                wasFull,
                wasOverBudget,
                new PathMtuSearch(size)));
        isLastJudged = false;
        lastWasOverBudget = wasOverBudget;
        deltasInRound = deltasIn(round) + 1;
        usedRound = round;
        usedNanos = nowNanos;
    }

    boolean hasInFlight() {
        return !inFlight.isEmpty();
    }

    /**
     * Checks the deltas in flight against the peer's digest. {@code digest} returns null for a member about which it
     * says nothing.
     */
    void acknowledge(Function<NodeIdentity, @Nullable NodeDigest> digest, BooleanSupplier peerRetries) {
        InFlight lost = null;
        for (int i = inFlight.size() - 1; i >= 0; i--) {
            InFlight sent = inFlight.get(i);
            NodeDigest known = digest.apply(sent.owner());
            if (known == null) {
                continue;
            }
            long next = DeltaBuilder.fromVersion(sent.lastGcVersion(), known);
            if (next == sent.to()) {
                size = sent.searchBefore();
                size.delivered(sent.bytes(), sent.wasFull() || sent.wasOverBudget());
                tries.remove(sent.owner());
                inFlight.subList(0, i + 1).clear();
                break;
            }
            boolean isLast = i == inFlight.size() - 1 && !isLastJudged;
            isLastJudged |= isLast;
            if (next == sent.from() && isLast) {
                lost = sent;
            } else if (Long.compareUnsigned(next, sent.to()) > 0) { // another peer may have delivered it
                inFlight.remove(i);
            }
        }
        if (lost != null && !lost.wasOverBudget()) {
            size.lost(lost.bytes(), lost.wasFull(), peerRetries.getAsBoolean());
        }
    }

    /**
     * Chooses the over-budget entry that is to replace a delta, if any. Such entries may never arrive, so they take turns with other
     * data and with each other.
     */
    @Nullable
    OverBudgetDeltaEntry choose(List<OverBudgetDeltaEntry> candidates, boolean hasOtherData, long round) {
        if (hasOtherData && lastWasOverBudget) {
            return null;
        }
        OverBudgetDeltaEntry chosen = null;
        int fewest = Integer.MAX_VALUE;
        for (OverBudgetDeltaEntry candidate : candidates) {
            Tries earlier = triesOf(candidate);
            int count = earlier == null ? 0 : earlier.count;
            boolean isDue = earlier == null || earlier.lastRound != round || !(earlier.isReported || hasOtherData);
            if (isDue && count < fewest) {
                chosen = candidate;
                fewest = count;
            }
        }
        return chosen;
    }

    /** Counts an attempt, and returns true once for an entry that has failed for long enough to warrant a warning. */
    boolean tried(OverBudgetDeltaEntry entry, long round) {
        Tries earlier = triesOf(entry);
        Tries current = earlier != null ? earlier : new Tries(entry.mutation().version(), round);
        tries.remove(entry.node().identity());
        tries.put(entry.node().identity(), current);
        if (tries.size() > MAX_OVER_BUDGET) {
            tries.pollFirstEntry();
        }
        boolean isStuck = !current.isReported
                && current.count >= TRIES_BEFORE_WARNING
                && round - current.firstRound >= ROUNDS_BEFORE_WARNING;
        current.isReported |= isStuck;
        current.count++;
        current.lastRound = round;
        return isStuck;
    }

    private @Nullable Tries triesOf(OverBudgetDeltaEntry entry) {
        Tries earlier = tries.get(entry.node().identity());
        return earlier != null && earlier.version == entry.mutation().version() ? earlier : null;
    }
}
