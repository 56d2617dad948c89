/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Security;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JvmDnsCacheTtlOverrideTest {
    private static final String NEGATIVE_TTL_PROPERTY = "networkaddress.cache.negative.ttl";

    private final String before = Security.getProperty(NEGATIVE_TTL_PROPERTY);

    @AfterEach
    void restore() {
        Security.setProperty(NEGATIVE_TTL_PROPERTY, before);
    }

    @Test
    void cachesForOneSecondUnlessConfiguredOtherwise() {
        Security.setProperty(NEGATIVE_TTL_PROPERTY, "10"); // the JDK's default

        JvmDnsCacheTtlOverride.shorten();

        assertThat(Security.getProperty(NEGATIVE_TTL_PROPERTY)).isEqualTo("1");
        assertThat(Security.getProperty("networkaddress.cache.ttl")).isEqualTo("1");

        Security.setProperty(NEGATIVE_TTL_PROPERTY, "7");

        JvmDnsCacheTtlOverride.shorten();

        assertThat(Security.getProperty(NEGATIVE_TTL_PROPERTY)).isEqualTo("7");
    }
}
