/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import java.util.List;

/**
 * The verdict and the key changes that result from applying a node delta, or from replacing a whole node state.
 *
 * @param verdict whether and how the delta was applied
 * @param reset whether all entries were dropped before the changes were applied
 * @param changes the stored changes in ascending version order; after a reset, all entries of the state
 * @param stored the number of stored entries
 */
public record AppliedDelta(DeltaVerdict verdict, boolean reset, List<KeyChange> changes, int stored) {
    public AppliedDelta {
        changes = List.copyOf(changes);
    }

    static AppliedDelta rejected(DeltaVerdict verdict) {
        return new AppliedDelta(verdict, false, List.of(), 0);
    }

    static AppliedDelta accepted(boolean reset, List<KeyChange> changes) {
        return new AppliedDelta(
                reset ? DeltaVerdict.APPLY_AFTER_RESET : DeltaVerdict.APPLY, reset, changes, changes.size());
    }
}
