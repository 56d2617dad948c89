/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import java.time.Duration;

/** Refuses settings that are out of bounds, by name and value. */
final class Bounds {
    private Bounds() {}

    static Duration between(String name, Duration value, Duration least, Duration most) {
        require(
                value.compareTo(least) >= 0 && value.compareTo(most) <= 0,
                name + " must be between " + least + " and " + most + ", was " + value);
        return value;
    }

    static long between(String name, long value, long least, long most) {
        require(
                value >= least && value <= most,
                name + " must be between " + least + " and " + most + ", was " + value);
        return value;
    }

    static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
