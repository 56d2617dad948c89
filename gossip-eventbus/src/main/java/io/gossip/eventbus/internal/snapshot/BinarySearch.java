/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.snapshot;

import java.util.function.IntPredicate;

/** Searches by a condition, where that of the JDK needs an element to compare with. */
final class BinarySearch {
    private BinarySearch() {}

    /** The first index for which the condition holds, when it holds for all that follow it. */
    static int firstIndex(int from, int to, IntPredicate condition) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (condition.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
