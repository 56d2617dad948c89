/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SubscribeIT {
    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void subscribeOverridesProxiesAndDirectRoutes() {
        String listed = cluster.startProxy("listed").address();
        cluster.startProxy("other");
        String other = cluster.proxy("other").address();
        MessageNode a = cluster.start(
                "a", MessagingCluster.options().setProxies(List.of(other)).setSubscribe(List.of(listed)));
        MessageNode b = cluster.start("b", MessagingCluster.options().setProxies(List.of(listed)));
        b.incoming().handler(message -> {});
        cluster.awaitPeers(1);

        Waiting.result(a.direct("b", Buffer.buffer("over the listed one")));

        assertThat(cluster.proxy("listed").statistics().forwarded()).isPositive();
        assertThat(cluster.proxy("other").statistics().forwarded()).isZero();
    }
}
