/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks configuration values, and names the setting and its value in the exception. */
final class ConfigChecks {
    private ConfigChecks() {}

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

    static void requireSame(String name, @Nullable Object now, @Nullable Object wanted) {
        if (!Objects.equals(now, wanted)) {
            throw new IllegalArgumentException(
                    name + " cannot change while the engine runs: is " + now + ", wanted is " + wanted);
        }
    }

    static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
