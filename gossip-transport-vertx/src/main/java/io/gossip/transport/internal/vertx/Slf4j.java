/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

/** Inspects SLF4J by reflection, because the library does not depend on it. */
public final class Slf4j {
    private Slf4j() {}

    /** {@return whether the provider of SLF4J is slf4j-jdk14, whose package depends on its version} */
    public static boolean usesJavaUtilLogging() {
        try {
            return factory().getClass().getSimpleName().equals("JDK14LoggerFactory");
        } catch (ReflectiveOperationException | LinkageError absent) {
            return false;
        }
    }

    static Object factory() throws ReflectiveOperationException {
        return Class.forName("org.slf4j.LoggerFactory")
                .getMethod("getILoggerFactory")
                .invoke(null);
    }
}
