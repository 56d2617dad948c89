/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

/** The decision whether a node delta is applied, applied after a reset, or rejected. */
public enum DeltaVerdict {
    /** The delta continues the replica, and is applied. */
    APPLY,
    /**
     * The replica may have missed deletions whose tombstones were garbage-collected. The delta starts at version 0, and
     * is applied after all entries have been dropped.
     */
    APPLY_AFTER_RESET,
    /** The delta starts above the max version of the replica, so applying it would leave a gap. */
    REJECT_FROM_FUTURE,
    /**
     * The replica or the sender may have missed garbage-collected deletions, and the delta is not a reset that would
     * repair this.
     */
    REJECT_MISSED_DELETIONS,
    /** The replica already has all versions of the delta. */
    REJECT_ALREADY_KNOWN,
    /** The delta has neither entries nor a max version. */
    REJECT_BARE;

    /** Returns the verdict for a replica with the given versions. The first matching condition decides. */
    static DeltaVerdict of(NodeDelta delta, long lastGcVersion, long maxVersion) {
        if (delta.isBare()) {
            return REJECT_BARE;
        }
        if (isAbove(delta.fromVersionExcluded(), maxVersion)) {
            return REJECT_FROM_FUTURE;
        }
        if (isAbove(delta.lastGcVersion(), lastGcVersion) && isAbove(delta.lastGcVersion(), maxVersion)) {
            return delta.fromVersionExcluded() == 0 ? APPLY_AFTER_RESET : REJECT_MISSED_DELETIONS;
        }
        // A partly transferred reset leaves the max version below the last GC version. A sender with a lower last GC
        // version may still hold keys that were deleted in between, and no tombstone would ever follow them.
        boolean couldBringBackDeletedKeys = isAbove(lastGcVersion, maxVersion)
                && isAbove(lastGcVersion, delta.lastGcVersion())
                && isAbove(lastGcVersion, delta.maxVersion());
        if (couldBringBackDeletedKeys) {
            return REJECT_MISSED_DELETIONS;
        }
        return isAbove(delta.maxVersion(), maxVersion) ? APPLY : REJECT_ALREADY_KNOWN;
    }

    private static boolean isAbove(long left, long right) {
        return Long.compareUnsigned(left, right) > 0;
    }
}
