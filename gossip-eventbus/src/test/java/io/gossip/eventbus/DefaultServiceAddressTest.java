/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.gossip.transport.HostPort;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DefaultServiceAddressTest {
    private static final String GOSSIP = "127.0.0.1:7001";
    private static final HttpAddress HTTP = new HttpAddress(new HostPort("node_1.shop", 8443), true);

    private final InMemoryCluster cluster = new InMemoryCluster();
    private final GossipService service = cluster.service("a");

    @AfterEach
    void close() {
        cluster.close();
    }

    private GossipVerticle start(@Nullable ServiceOffer offer) {
        GossipVerticle verticle =
                new GossipVerticle(InMemoryCluster.options("a", 7_001).setService(offer), cluster.network.transport());
        Waiting.result(cluster.vertx.deployVerticle(verticle));
        return verticle;
    }

    private String host() {
        return ServiceInfo.parse(Waiting.result(service.get(ServiceInfo.KEY)).value())
                .orElseThrow()
                .host();
    }

    @Test
    void followsHttpAddress() {
        start(new ServiceOffer("storage", 1, null));
        assertThat(host()).isEqualTo(GOSSIP);

        Waiting.result(service.serveHttp(HTTP));
        assertThat(host()).isEqualTo("node_1.shop:8443");
        Waiting.result(service.setService("storage", 2, null));
        assertThat(host()).isEqualTo("node_1.shop:8443");

        Waiting.result(service.serveHttp(null));
        assertThat(host()).isEqualTo(GOSSIP);
    }

    @Test
    void appliesToServiceOfferedLater() {
        start(null);
        Waiting.result(service.serveHttp(HTTP));

        Waiting.result(service.setService("storage", 1, null));

        assertThat(host()).isEqualTo("node_1.shop:8443");
    }

    @Test
    void keepsExplicitHost() {
        start(new ServiceOffer("storage", 1, "db_1.shop:9042"));
        Waiting.result(service.serveHttp(HTTP));
        assertThat(host()).isEqualTo("db_1.shop:9042");

        Waiting.result(service.setService("storage", 1, GOSSIP));
        Waiting.result(service.serveHttp(null));
        Waiting.result(service.serveHttp(HTTP));
        assertThat(host()).isEqualTo(GOSSIP);
    }

    @Test
    void followsTheConfiguration() {
        GossipVerticle verticle = start(new ServiceOffer("storage", 1, "db_1.shop:9042"));
        Waiting.result(service.serveHttp(HTTP));

        Waiting.result(verticle.reconfigure(verticle.options().setService(new ServiceOffer("storage", 1, null))));
        assertThat(host()).isEqualTo("node_1.shop:8443");

        Waiting.result(verticle.reconfigure(verticle.options().setService(new ServiceOffer("storage", 1, "[::1]:80"))));
        Waiting.result(service.serveHttp(null));
        assertThat(host()).isEqualTo("[::1]:80");
    }
}
