/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.internal.startup.ClusterIdCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterIdCheckTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "", "shop ", " shop", "shop\r", "shop\u00a0", "\u200bshop", "shop # live", "shop ; live",
                        "shop // live",
                "\"shop\"", "\u201cshop\u201d", "shop,", "shop;", "=shop", "cluster-id=shop", "${APP}", "<no value>",
                        "null"
            })
    void recognizesASlip(String id) {
        assertThat(ClusterIdCheck.warning(id)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"default-cluster", "Shop EU 1", "shop#2", "prod/shop:v1.2", "https://shop", "bob's", "büro", "商店"
            })
    void acceptsAnUnusualName(String id) {
        assertThat(ClusterIdCheck.warning(id)).isEmpty();
    }

    @Test
    void recognizesFullWidthLetters() {
        assertThat(ClusterIdCheck.warning("\uff53\uff48\uff4f\uff50")).isPresent();
    }

    @Test
    void showsInvisibleCharactersAndHidesASecret() {
        assertThat(ClusterIdCheck.warning("0123456789abcdef".repeat(4) + "\n").orElseThrow())
                .contains("'[hidden: may be a secret]<U+000A>'");
    }
}
