/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.examples.manual.ManualCluster.Setup;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The block of {@code operations/security.md}. {@code ProcessGuardsIT} runs it with TLS. */
@Tag("slow")
class SecurityTest {
    private static final String TOKEN = "a-token-from-the-operator";

    @ParameterizedTest
    @EnumSource
    void anOptionFromCodeAppliesBesideTheTokenFile(Setup setup, @TempDir Path directory) throws IOException {
        Path tokens = Files.writeString(directory.resolve("tokens"), TOKEN);
        ManualCluster.of(setup, "a", "b")
                .set("listen-addr", "0.0.0.0:" + ManualCluster.PORT)
                .set("read-token-file", tokens.toString())
                .deploy(1, app -> app.vertx().deployVerticle(web()))
                .check(cluster -> {
                    for (App app : cluster.apps()) {
                        assertThat(status(cluster, app, "shop.example", TOKEN)).isEqualTo(200);
                        assertThat(status(cluster, app, "shop.example", "wrong"))
                                .isEqualTo(401);
                        assertThat(status(cluster, app, "other.example", TOKEN)).isEqualTo(403);
                    }
                });
    }

    private static int status(ManualCluster cluster, App app, String host, String token) {
        return cluster.await(cluster.web()
                        .get(ManualCluster.PORT, app.address(), "/api/v1/members")
                        .virtualHost(host)
                        .bearerTokenAuthentication(token)
                        .send())
                .statusCode();
    }

    private static GossipWebVerticle web() {
        GossipWebOptions options = GossipWebOptions.ofProcess();
        options.getSecurity().setAllowedHosts(List.of("shop.example"));
        GossipWebVerticle web = new GossipWebVerticle(options);
        return web;
    }
}
