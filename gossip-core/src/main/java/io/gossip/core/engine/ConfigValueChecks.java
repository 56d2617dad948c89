/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks configuration values, and names the setting and its value in the exception. */
final class ConfigValueChecks {
    private ConfigValueChecks() {}

    static Duration between(String name, Duration value, Duration min, Duration max) {
        if (value.compareTo(min) < 0 || value.compareTo(max) > 0) {
            throw outOfRange(name, value, min, max);
        }
        return value;
    }

    static long between(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw outOfRange(name, value, min, max);
        }
        return value;
    }

    private static IllegalArgumentException outOfRange(String name, Object value, Object min, Object max) {
        return new IllegalArgumentException(name + " must be between " + min + " and " + max + ", was " + value);
    }

    static void requireSame(String name, @Nullable Object now, @Nullable Object wanted) {
        if (!Objects.equals(now, wanted)) {
            throw new IllegalArgumentException(name + " cannot change from " + now + " to " + wanted
                    + " while the node is running; keep the current value, or restart the node with the new one");
        }
    }

    static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }
}
