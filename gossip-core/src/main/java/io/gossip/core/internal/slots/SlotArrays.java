/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.slots;

/** How long arrays by slot are. They grow with the number of members and never shrink: slots are given out again. */
public final class SlotArrays {
    private static final int FEWEST = 8;

    private SlotArrays() {}

    /** The length to give arrays that have to hold a slot: by half more than needed, so that growing is rare. */
    public static int roomFor(int slot) {
        return Math.max(FEWEST, slot + 1 + slot / 2);
    }
}
