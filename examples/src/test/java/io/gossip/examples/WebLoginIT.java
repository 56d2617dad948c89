/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class WebLoginIT {
    private final HttpClient browser = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .cookieHandler(new CookieManager())
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();

    @Test
    void logsInWithADoubleClickAndLogsOut() throws Exception {
        AtomicInteger clicks = new AtomicInteger();
        Promise<Void> bothArrived = Promise.promise();
        GossipClusterManager manager =
                new GossipClusterManager(new GossipNodeOptions().setListenAddress("127.0.0.1:0"));
        Vertx vertx =
                Vertx.builder().withClusterManager(manager).buildClustered().await();
        try {
            HttpServer server = vertx.createHttpServer()
                    .requestHandler(WebLogin.routes(vertx, "the secret of this test", () -> {
                        if (clicks.incrementAndGet() == 2) {
                            bothArrived.complete();
                        }
                        return bothArrived.future();
                    }))
                    .listen(0, "127.0.0.1")
                    .await();
            URI site = URI.create("http://127.0.0.1:" + server.actualPort() + "/");

            HttpRequest.Builder login = form(get(site), site.resolve("login"));
            var firstClick = browser.sendAsync(login.build(), HttpResponse.BodyHandlers.ofString());
            assertThat(send(login)).contains("Log out");
            assertThat(firstClick.get().body()).contains("Log out");
            assertThat(get(site.resolve("user"))).isEqualTo("Hello, ada");
            assertThat(send(form(get(site), site.resolve("logout")))).contains("Log in");
            assertThat(get(site.resolve("user"))).isEqualTo("Not logged in");
        } finally {
            vertx.close().await();
        }
    }

    private static HttpRequest.Builder form(String page, URI action) {
        String token = page.replaceFirst("(?s).*TOKEN. value=.([^>]*).>.*", "$1");
        return HttpRequest.newBuilder(action)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "name=ada&X-XSRF-TOKEN=" + URLEncoder.encode(token, StandardCharsets.UTF_8)));
    }

    private String get(URI uri) throws Exception {
        return send(HttpRequest.newBuilder(uri));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        return browser.send(request.build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
