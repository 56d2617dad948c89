/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.net.ConnectException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the timeouts of {@code balancedClient} in both ways in which Vert.x follows redirects. */
@Tag("slow")
class RedirectTest {
    private static final int PORT = 8080;

    enum Caller {
        WEB_CLIENT,
        WEB_CLIENT_HTTP_2,
        REQUEST,
        REQUEST_HTTP_2
    }

    /**
     * A path lists what happens to a call, one step for each request. A step takes a second, and redirects to the rest of the path at the
     * service ({@code here}) or at another site ({@code away}), or ends it.
     */
    private static final class Site {
        final Simulation simulation;
        final Caller way;
        final Member caller;
        final Member provider;
        final HttpClient client;

        Site(Simulation simulation, Caller way) {
            this.simulation = simulation;
            this.way = way;
            Host seed = simulation.addHost("caller");
            caller = start(simulation, seed, seed);
            provider = start(simulation, simulation.addHost("provider"), seed);
            simulation.await(provider.call(vertx -> vertx.createHttpServer()
                    .requestHandler(request -> vertx.setTimer(1_000, due -> respond(vertx, request)))
                    .listen(PORT)
                    .compose(server -> ServiceRegistry.create(vertx).offer("orders", PORT))));
            simulation.sleep(ofSeconds(3));
            HttpClientOptions options = new HttpClientOptions()
                    .setProtocolVersion(way.name().endsWith("2") ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1_1)
                    .setHttp2ClearTextUpgrade(false);
            client = simulation.await(caller.call(vertx ->
                    Future.succeededFuture(ServiceRegistry.create(vertx).balancedClient("orders", options))));
        }

        private static Member start(Simulation simulation, Host host, Host seed) {
            Member member = host.startVertx();
            simulation.await(member.ready());
            GossipNodeOptions node = new GossipNodeOptions()
                    .setListenAddress(host.gossipAddress())
                    .addSeedNode(seed.gossipAddress());
            simulation.await(
                    member.call(vertx -> vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(node)))));
            return member;
        }

        private void respond(Vertx vertx, HttpServerRequest request) {
            String[] steps = request.path().split("/", 3);
            switch (steps[1]) {
                case "here" -> redirect(request, "orders", steps[2]);
                case "away" -> redirect(request, provider.host().address() + ":" + PORT, steps[2]);
                case "done" -> request.response().end("done");
                case "slow-body" -> {
                    request.response().setChunked(true).write("do");
                    vertx.setTimer(10_000, due -> request.response().end("ne"));
                }
                case "endless-redirect" ->
                    request.response()
                            .setStatusCode(303)
                            .putHeader("Location", "/hang")
                            .setChunked(true)
                            .write("See");
                default -> {}
            }
        }

        private static void redirect(HttpServerRequest request, String authority, String path) {
            request.response()
                    .setStatusCode(303)
                    .putHeader("Location", "http://" + authority + "/" + path)
                    .end();
        }

        Future<String> call(String path, RequestOptions timeouts) {
            return caller.call(vertx -> send(path, timeouts).map(Buffer::toString));
        }

        private Future<Buffer> send(String path, RequestOptions timeouts) {
            return switch (way) {
                case WEB_CLIENT, WEB_CLIENT_HTTP_2 ->
                    WebClient.wrap(client)
                            .get(path)
                            .timeout(timeouts.getTimeout())
                            .idleTimeout(timeouts.getIdleTimeout())
                            .send()
                            .map(HttpResponse::body);
                case REQUEST, REQUEST_HTTP_2 ->
                    client.request(timeouts.setURI(path).setFollowRedirects(true))
                            .compose(request -> request.send().compose(HttpClientResponse::body));
            };
        }

        void assertTimesOut(String path, RequestOptions timeouts, long millis) {
            Future<String> call = call(path, timeouts);
            simulation.sleep(ofMillis(millis - 200));
            assertThat(call.isComplete()).as("%s: %s", path, call).isFalse();
            simulation.sleep(ofMillis(400));
            assertThat(call.cause()).as("%s: %s", path, call).isInstanceOf(TimeoutException.class);
        }
    }

    private static void run(Caller way, Consumer<Site> test) {
        Simulation.run(1, simulation -> test.accept(new Site(simulation, way)));
    }

    private static RequestOptions deadline() {
        return new RequestOptions().setTimeout(4_500);
    }

    @ParameterizedTest
    @EnumSource
    void oneTimeoutCoversAllRedirects(Caller way) {
        run(way, site -> {
            site.assertTimesOut("/here/hang", deadline(), 4_500);
            site.assertTimesOut("/here/here/here/here/here/done", deadline(), 4_500);
            site.assertTimesOut("/away/away/hang", deadline(), 4_500);
            site.assertTimesOut("/away/here/hang", deadline(), 4_500);
            site.assertTimesOut("/endless-redirect", deadline(), 4_500);
        });
    }

    @ParameterizedTest
    @EnumSource
    void theTimeoutEndsWithTheHeadersOfTheLastResponse(Caller way) {
        run(
                way,
                site -> assertThat(site.simulation.await(site.call("/here/away/here/slow-body", deadline())))
                        .isEqualTo("done"));
    }

    @ParameterizedTest
    @EnumSource
    void anIdleTimeoutAppliesToEachRequest(Caller way) {
        run(
                way,
                site -> site.assertTimesOut("/here/away/here/hang", new RequestOptions().setIdleTimeout(2_000), 5_000));
    }

    @ParameterizedTest
    @EnumSource
    void aRedirectDuringAShutdownEndsTheCall(Caller way) {
        run(way, site -> {
            Future<String> here = site.call("/here/done", deadline());
            Future<String> away = site.call("/away/done", deadline());
            site.simulation.sleep(ofMillis(500));

            site.caller.call(vertx -> site.client.shutdown());

            site.simulation.sleep(ofSeconds(1));
            assertThat(here.cause()).isInstanceOf(ConnectException.class);
            assertThat(away.cause()).isInstanceOf(IllegalStateException.class);
        });
    }
}
