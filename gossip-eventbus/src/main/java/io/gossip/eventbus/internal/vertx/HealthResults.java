/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.vertx;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the results of vertx-health-check, on which this module does not depend. */
public final class HealthResults {
    private static final Map<String, String> GETTERS =
            Map.of("io.vertx.ext.healthchecks.CheckResult", "getUp", "io.vertx.ext.healthchecks.Status", "isOk");

    private HealthResults() {}

    /** {@return whether a value is a {@code CheckResult} or a {@code Status} that is not up} */
    public static boolean isDown(@Nullable Object value) {
        if (value == null) {
            return false;
        }
        String getter = GETTERS.get(value.getClass().getName());
        try {
            return getter != null
                    && !Boolean.TRUE.equals(value.getClass().getMethod(getter).invoke(value));
        } catch (ReflectiveOperationException unreadable) {
            throw new IllegalStateException("Cannot read the result of a health check", unreadable);
        }
    }
}
