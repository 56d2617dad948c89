/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import java.security.Security;

/**
 * Shortens the DNS cache of this process to one second, unless the operator has configured it. The JVM's defaults are 30 s
 * for an answer and 10 s for a failure, during which a member would keep using addresses that are gone. The setting is
 * JVM-wide, so only the program changes it, never the library. It has no effect after the JVM's first lookup.
 */
final class NameCache {
    private static final String ANSWERS = "networkaddress.cache.ttl";
    private static final String FAILURES = "networkaddress.cache.negative.ttl";
    private static final String USUAL_FAILURES = "10"; // as the JDK's own file has it
    private static final String SECONDS = "1";

    private NameCache() {}

    static void shorten() {
        if (Security.getProperty(ANSWERS) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(ANSWERS, SECONDS);
        }
        if (USUAL_FAILURES.equals(Security.getProperty(FAILURES))
                && System.getProperty("sun.net.inetaddr.negative.ttl") == null) {
            Security.setProperty(FAILURES, SECONDS);
        }
    }
}
