/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Security;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NameCacheTest {
    private static final String FAILURES = "networkaddress.cache.negative.ttl";

    private final String before = Security.getProperty(FAILURES);

    @AfterEach
    void restore() {
        Security.setProperty(FAILURES, before);
    }

    @Test
    void keepsNamesForASecondUnlessSomebodyWantsAnotherTime() {
        Security.setProperty(FAILURES, "10"); // as the JDK has it

        NameCache.shorten();

        assertThat(Security.getProperty(FAILURES)).isEqualTo("1");
        assertThat(Security.getProperty("networkaddress.cache.ttl")).isEqualTo("1");

        Security.setProperty(FAILURES, "7");

        NameCache.shorten();

        assertThat(Security.getProperty(FAILURES)).isEqualTo("7");
    }
}
