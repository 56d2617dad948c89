/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.snapshot;

import java.util.function.IntPredicate;

/** Binary search by a predicate. The JDK's binary search needs an element to compare with. */
public final class PredicateBinarySearch {
    private PredicateBinarySearch() {}

    /** Returns the first index that matches, or {@code to} if none does. All indexes after a match must also match. */
    public static int firstIndex(int from, int to, IntPredicate condition) {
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
