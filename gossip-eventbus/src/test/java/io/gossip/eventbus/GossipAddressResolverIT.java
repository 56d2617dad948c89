/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.eventbus.resolver.GossipAddressResolver;
import io.gossip.eventbus.resolver.ServiceAddress;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests three providers with real HTTP servers, each of which responds with the name of its member. */
class GossipAddressResolverIT {
    private static final Duration SKIP_DURATION = Duration.ofDays(1);
    private static final RequestOptions STORAGE = new RequestOptions().setServer(new ServiceAddress("storage"));

    private final InMemoryCluster cluster = new InMemoryCluster();
    private final Vertx servers = Vertx.vertx(); // separate from the client's Vert.x instance
    private final Map<String, HttpServer> running = new HashMap<>();
    private final Map<String, String> deployed = new HashMap<>();
    private ServiceRegistry services;
    private HttpClient client;

    @BeforeEach
    void startThreeProviders() {
        for (String name : List.of("a", "b", "c")) {
            serve(name, FreePorts.next());
            GossipOptions options = InMemoryCluster.options(name, 7_001 + deployed.size())
                    .setService(new ServiceOffer("storage", deployed.size(), "127.0.0.1:" + port(name)));
            deployed.put(name, cluster.deploy(options));
        }
        services = ServiceRegistry.create(cluster.view("a"), cluster.service("a"));
        Waiting.result(services.awaitProviders("storage", 3, Duration.ofSeconds(Waiting.TIMEOUT_SECONDS - 1)));
        client = cluster.vertx
                .httpClientBuilder()
                .withAddressResolver(new GossipAddressResolver(services))
                .withLoadBalancer(GossipAddressResolver.passingOverFailed(SKIP_DURATION))
                .build();
    }

    @AfterEach
    void closeAll() {
        cluster.close();
        Waiting.result(servers.close());
    }

    private void serve(String name, int port) {
        HttpServer server = servers.createHttpServer().requestHandler(request -> {
            if (!request.path().equals("/slow")) {
                request.response().end(name);
            }
        });
        running.put(name, Waiting.result(server.listen(port, "127.0.0.1")));
    }

    private HttpServer running(String name) {
        return Objects.requireNonNull(running.get(name));
    }

    private int port(String name) {
        return running(name).actualPort();
    }

    private void kill(String name) {
        Waiting.result(running(name).close());
    }

    private static Future<String> ask(HttpClient client, RequestOptions options) {
        return client.request(options)
                .compose(request -> request.send().compose(HttpClientResponse::body))
                .map(body -> body.toString());
    }

    /** Sends requests one at a time, and returns the name of each responding member, or "failed". */
    private List<String> answers(int requests) {
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < requests; i++) {
            answers.add(Waiting.result(ask(client, STORAGE).otherwise("failed")));
        }
        return answers;
    }

    @Test
    void balancesRoundRobin() {
        assertThat(answers(9))
                .containsOnly("a", "b", "c")
                .satisfies(all -> assertThat(Collections.frequency(all, "b")).isEqualTo(3));
    }

    @Test
    void losesOneRequestWhenAProviderIsKilled() {
        answers(3); // opens connections
        kill("b");

        List<String> answers = answers(30);

        assertThat(Collections.frequency(answers, "failed"))
                .isLessThanOrEqualTo(2); // the old connection and one new one
        assertThat(answers.subList(10, 30)).containsOnly("a", "c");
    }

    @Test
    void losesNothingWhenAProviderIsUndeployedBeforeItsServerStops() {
        cluster.awaitAllLive("a", "b", "c");
        answers(3);
        Waiting.result(cluster.vertx.undeploy(deployed.get("b")));
        Views.until(cluster.view("a"), picture -> picture.providers("storage").size() == 2);
        kill("b");

        assertThat(answers(10)).containsOnly("a", "c");
    }

    @Test
    void findsRecoveredServerAfterAllFailed() {
        int port = port("b");
        running.keySet().forEach(this::kill);
        answers(6);
        serve("b", port);

        assertThat(answers(6)).contains("b").endsWith("b");
    }

    @Test
    void cancelledRequestsDoNotEjectProvidersThatRespond() {
        List<HttpClientRequest> slow = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            slow.add(Waiting.result(client.request(new RequestOptions(STORAGE).setURI("/slow"))
                    .compose(request -> request.end().map(request))));
        }
        answers(6);
        for (HttpClientRequest request : slow) {
            request.reset();
            Waiting.failure(request.response());
        }

        assertThat(answers(9)).containsOnly("a", "b", "c");
    }

    @Test
    void resolvesSingleShard() {
        RequestOptions one = new RequestOptions().setServer(new ServiceAddress("storage", 1L));

        assertThat(Waiting.result(ask(client, one))).isEqualTo("b");
        assertThat(Waiting.result(ask(client, one))).isEqualTo("b");
    }

    @Test
    void failsIfServiceHasNoProvider() {
        RequestOptions noProvider = new RequestOptions().setServer(new ServiceAddress("searcher"));

        assertThat(Waiting.failure(ask(client, noProvider)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("service searcher");
    }

    @Test
    void servesAWebClient() {
        Future<String> answer = WebClient.wrap(client).request(STORAGE).send().map(HttpResponse::bodyAsString);

        assertThat(Waiting.result(answer)).isIn("a", "b", "c");
    }

    @Test
    void rejectsNegativeSkipTime() {
        assertThatThrownBy(() -> GossipAddressResolver.passingOverFailed(Duration.ofSeconds(-1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("PT-1S");
    }
}
