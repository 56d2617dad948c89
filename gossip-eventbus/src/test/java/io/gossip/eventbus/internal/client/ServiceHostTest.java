/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.client;

import static io.gossip.eventbus.internal.index.Selection.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.internal.index.Selection;
import io.vertx.core.http.HttpClientOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceHostTest {
    @Test
    void aHostIsReadable() {
        assertThat(host("orders", ALL)).isEqualTo("orders");
        assertThat(host("My_Orders", ALL.where("version", "2").shard(7)))
                .matches("my-orders-version-2-shard-7\\.[0-9a-f]{20}\\.invalid");
    }

    @Test
    void servicesAndSelectionsThatReadAlikeGetDifferentValidHosts() {
        assertThat(List.of(
                        host("Aa", ALL), // These two have the same hashCode.
                        host("BB", ALL),
                        host("aA", ALL),
                        host("a_b", ALL),
                        host("a.b", ALL),
                        host("_", ALL),
                        host("localhost", ALL),
                        host("a".repeat(128), ALL),
                        host("a".repeat(127), ALL),
                        host("a", ALL.shard(1)),
                        host("a", ALL.where("shard", "1")),
                        host("a", ALL.where("b", "c=d")),
                        host("a", ALL.where("b=c", "d")),
                        host("a", ALL.where("b", "c\r\nHost: d"))))
                .doesNotHaveDuplicates()
                .allMatch(host -> host.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.[0-9a-f]{20}\\.invalid"));
    }

    @Test
    void theOrderOfConditionsDoesNotMatter() {
        assertThat(host("a", ALL.where("b", "1").where("c", "2")))
                .isEqualTo(host("a", ALL.where("c", "2").where("b", "1")));
    }

    private static String host(String service, Selection selection) {
        return ServiceHost.of(new HttpClientOptions(), service, selection).name();
    }
}
