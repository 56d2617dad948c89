/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Inspects Logback by reflection, because the library does not depend on it. */
public final class Logback {
    private Logback() {}

    /** {@return whether Logback has no output at all, as after its stop; empty if it is not the provider of SLF4J} */
    public static Optional<Boolean> hasNoAppender() {
        try {
            for (Object logger : (List<?>) call(Slf4j.factory(), "getLoggerList")) {
                if (((Iterator<?>) call(logger, "iteratorForAppenders")).hasNext()) {
                    return Optional.of(false);
                }
            }
            return Optional.of(true);
        } catch (ReflectiveOperationException | LinkageError otherProvider) {
            return Optional.empty();
        }
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return target.getClass().getMethod(method).invoke(target);
    }
}
