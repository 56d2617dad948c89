/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.state.NodeState;

/**
 * Decides whether one member's keys have arrived. It only observes, and sends nothing.
 *
 * <p>Keys arrive in parts, and a delta does not say whether it was truncated. Reaching the last GC version or a key's former version
 * proves nothing, because the key may have been overwritten at any later one. So a transfer has a <em>target</em>: the highest version
 * that digests show. The owner's digest replaces it, which corrects a forged one. The first transfer also lasts until the end of the
 * {@linkplain io.gossip.core.internal.keys.InitialKeys initial keys}, if the member marks them.
 *
 * <p>At the end of a refill, readers drop what has not returned, so it also needs a <em>witness</em>: a digest that is not behind the copy
 * or its last GC version. A relay may be in the middle of the same refill, so it counts only once the owner has had time to respond.
 * It must count then, because the owner may be dead, or one of a thousand.
 *
 * <p>Digests cannot tell a member without keys from one whose keys cannot arrive: heartbeats cross a link that works in only one
 * direction, but keys are sent on request, and relays lack them too. So requests are counted until a response or a key arrives.
 */
public final class KeyTransfer {
    /** The latest SYN may still be on its way. */
    private static final int MIN_REQUESTS = 2;

    /** For this long, only the owner can end a refill. */
    private static final int OWNER_ROUNDS = 5;

    /** After this long, relays must show the target of a refill again, because it may be forged, or lost with its only holder. */
    private static final int TARGET_ROUNDS = 60;

    private enum Witness {
        NONE,
        RELAY,
        OWNER
    }

    private final NodeState node;

    /** Unsigned. */
    private long target;

    private Witness witness = Witness.NONE;
    private boolean isFirst;
    private boolean wasEmptied;
    private boolean awaitsResponse;
    private int requests;
    private int rounds;

    KeyTransfer(NodeState node) {
        this.node = node;
    }

    Copy copy() {
        if (isUnanswered()) {
            return Copy.UNANSWERED;
        } else if (isInTransit()) {
            return isRefilling() ? Copy.FILLING_AFTER_RESET : Copy.FILLING;
        } else if (isRefilling()) {
            return Copy.REFILLING;
        }
        return isUnheard() ? Copy.UNASKED : settled(node);
    }

    static Copy settled(NodeState node) {
        return node.isComplete() ? Copy.WHOLE : Copy.TRUNCATED;
    }

    private boolean isUnanswered() {
        return isUnheard() && requests == MIN_REQUESTS;
    }

    private boolean isInTransit() {
        return isFirst && node.isComplete() && (isBelow(node.maxVersion(), target) || lacksInitialKeys());
    }

    private boolean lacksInitialKeys() {
        return node.get(ReservedKeys.INITIAL_KEYS) != null && node.get(ReservedKeys.CAN) == null;
    }

    /** A truncated copy still reads ahead for control keys, so its scanned version counts. */
    public boolean isRefilling() {
        boolean isWitnessed = witness == Witness.OWNER || (witness == Witness.RELAY && rounds >= OWNER_ROUNDS);
        return wasEmptied && (!isWitnessed || isBelow(node.scannedVersion(), target));
    }

    private boolean isUnheard() {
        return awaitsResponse && node.scannedVersion() == 0;
    }

    /** A digest has introduced the member at a version. */
    void admitted(long version) {
        isFirst = true;
        awaitsResponse = true;
        target = version;
    }

    /** The copy starts again, and the member is known to have reached a version. */
    void emptied(long version) {
        target = isBelow(target, version) ? version : target;
        wasEmptied = true;
        witness = Witness.NONE;
        rounds = 0;
    }

    void evicted() {
        wasEmptied = false;
    }

    void shown(long version, boolean isOwner) {
        closeFinished();
        boolean isWitness = !isBelow(version, node.maxVersion()) && !isBelow(version, node.lastGcVersion());
        boolean isHigher = isBelow(target, version);
        if (isHigher || (isWitness && isOwner)) {
            target = version;
        }
        if (isWitness && (isOwner || isHigher || witness == Witness.NONE)) {
            witness = isOwner ? Witness.OWNER : Witness.RELAY;
        }
    }

    void asked() {
        requests = Math.min(requests + 1, MIN_REQUESTS);
    }

    void responded() {
        awaitsResponse = false;
    }

    void roundBegins() {
        closeFinished();
        rounds = Math.min(rounds + 1, TARGET_ROUNDS);
        if (rounds == TARGET_ROUNDS && wasEmptied && !isFirst && witness == Witness.RELAY) {
            target = 0;
            emptied(0);
        }
    }

    /** Later writes of the member must not reopen what has finished. */
    private void closeFinished() {
        awaitsResponse = isUnheard();
        isFirst = isInTransit() || awaitsResponse;
        wasEmptied = isRefilling();
    }

    private static boolean isBelow(long left, long right) {
        return Long.compareUnsigned(left, right) < 0;
    }
}
