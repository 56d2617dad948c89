/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.slots;

/**
 * Sizes the arrays that are indexed by member slot. They grow with the number of members and never shrink, because
 * slots are reused.
 */
public final class SlotArrayGrowthPolicy {
    private static final int MIN_CAPACITY = 8;

    private SlotArrayGrowthPolicy() {}

    /** Returns the length for arrays that must hold a slot. It is 50 % more than needed, so that they rarely grow. */
    public static int capacityFor(int slot) {
        return Math.max(MIN_CAPACITY, slot + 1 + slot / 2);
    }
}
