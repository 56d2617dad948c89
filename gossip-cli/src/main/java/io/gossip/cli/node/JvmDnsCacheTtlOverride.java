/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import java.security.Security;

/**
 * Shortens the DNS cache of this process to one second, unless the operator has configured it. The JVM's defaults are 30 s
 * for an answer and 10 s for a failure, during which a member would keep using addresses that are gone. The setting is
 * JVM-wide, so only the program changes it, never the library. It has no effect after the JVM's first lookup.
 */
final class JvmDnsCacheTtlOverride {
    private static final String TTL_PROPERTY = "networkaddress.cache.ttl";
    private static final String NEGATIVE_TTL_PROPERTY = "networkaddress.cache.negative.ttl";
    private static final String JDK_NEGATIVE_TTL = "10"; // the value in the JDK's java.security file
    private static final String TTL_SECONDS = "1";

    private JvmDnsCacheTtlOverride() {}

    static void shorten() {
        if (Security.getProperty(TTL_PROPERTY) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(TTL_PROPERTY, TTL_SECONDS);
        }
        if (JDK_NEGATIVE_TTL.equals(Security.getProperty(NEGATIVE_TTL_PROPERTY))
                && System.getProperty("sun.net.inetaddr.negative.ttl") == null) {
            Security.setProperty(NEGATIVE_TTL_PROPERTY, TTL_SECONDS);
        }
    }
}
