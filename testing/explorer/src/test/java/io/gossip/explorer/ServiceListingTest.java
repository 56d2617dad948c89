/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HTTP listing of a service while its providers and the polled member start, hang and end. */
@Tag("slow")
class ServiceListingTest {
    private static final String NONE = "{\"name\":\"storage\",\"providers\":[]}";

    private record Response(int status, String tag, String body) {}

    @Test
    void listsAReleasedOfferOnlyWhenItsMemberIsReadyAndNeverAtAWildcard() {
        Simulation.run(1, simulation -> {
            Site site = new Site(simulation, List.of("warm"));
            simulation.await(
                    site.provider.call(vertx -> ServiceRegistry.create(vertx).register("storage", 0, "0.0.0.0:8080")));
            site.sleep(5);
            assertThat(site.list(site.seed).body()).isEqualTo(NONE);

            simulation.await(site.provider.call(
                    vertx -> GossipService.create(vertx, "gossip").set("warm", "yes")));
            site.sleep(1);

            assertThat(site.list(site.seed).body()).contains(site.address());
        });
    }

    @Test
    void aSilentProviderGives503ForAMinuteAndThenAnEmptyList() {
        run(site -> {
            site.offer("10m");
            var pause = site.provider.pause();
            site.sleep(10);
            assertThat(site.list(site.seed).status()).isEqualTo(503);
            assertThat(site.get(site.seed, "/storage?where=version:2").body()).isEqualTo(NONE);
            assertThat(site.get(site.seed, "").body()).isEqualTo("{\"services\":[]}");
            site.sleep(40);
            assertThat(site.list(site.seed).status()).isEqualTo(503);
            site.sleep(20);
            assertThat(site.list(site.seed).body()).isEqualTo(NONE);

            pause.end();
            site.sleep(10);
            assertThat(site.list(site.seed).body()).contains(site.address());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServiceIsUnservedFromTheLossOfItsProviderUntilTheNextOffer(boolean wasRegistered) {
        run(site -> {
            site.simulation.await(site.provider.call(vertx -> wasRegistered
                    ? ServiceRegistry.create(vertx)
                            .register("storage", 1, site.address())
                            .mapEmpty()
                    : offerShard(vertx)));
            site.sleep(1);
            site.provider.kill();
            site.sleep(60);
            assertThat(site.findings()).contains("no live member provides storage/1");

            Member next = site.start(site.simulation.addHost("next"));
            site.simulation.await(next.call(ServiceListingTest::offerShard));
            site.sleep(5);
            assertThat(site.findings()).doesNotContain("service_unserved");
        });
    }

    private static Future<Void> offerShard(Vertx vertx) {
        return ServiceRegistry.create(vertx)
                .offer("storage", 8080, new OfferOptions().setShard(1L))
                .mapEmpty();
    }

    @Test
    void aKilledProviderEndsALongPollWithAnEmptyList() {
        run(site -> {
            site.offer("10m");
            Future<Response> poll = site.poll(site.list(site.seed));
            site.sleep(1);

            site.provider.kill();

            assertThat(site.simulation.await(poll).body()).isEqualTo(NONE);
        });
    }

    @Test
    void aLongPollSeesAnOfferAndItsExpiryButNeitherRenewalsNorOtherServices() {
        run(site -> {
            Future<Response> first = site.poll(site.list(site.seed));
            site.sleep(1);
            site.offer("6s");
            assertThat(first.result().body()).contains(site.address());

            Future<Response> second = site.poll(site.list(site.provider)); // with the tag of another member
            for (int i = 1; i <= 8; i++) {
                site.simulation.await(site.send(site.provider, HttpMethod.PUT, "/other/" + i + "?expires=1s", ""));
                site.offer("6s");
                site.sleep(4);
            }
            assertThat(second.isComplete()).isFalse();

            site.sleep(2);
            assertThat(second.result().body()).isEqualTo(NONE);
        });
    }

    @Test
    void aWithdrawalNamesALiveMemberThatDidNotConfirm() {
        run(site -> {
            site.offer("10m");
            site.simulation.network().cut(site.provider.host(), site.seed.host());

            Response response = site.simulation.await(site.send(site.provider, HttpMethod.DELETE, "/storage/8080", ""));

            assertThat(response.body()).contains(site.seed.host().gossipAddress());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartingMemberNeverSendsAnIncompleteList(boolean isSeed) {
        run(site -> {
            Member old = isSeed ? site.seed : site.start(site.simulation.addHost("monitor"));
            site.offer("10m");
            site.simulation.await(old.stop());
            site.simulation.network().delay(old.host(), Duration.ofMillis(50));
            Member restarted = site.start(old.host());

            List<Future<Response>> responses = new ArrayList<>();
            // The only seed node waits up to 3 s for a first contact, and 3 s after it.
            for (int i = 0; i < 310; i++) {
                responses.add(site.send(restarted, HttpMethod.GET, "?format=prometheus", ""));
                site.simulation.sleep(Duration.ofMillis(20));
            }

            assertThat(responses.stream().map(site.simulation::await))
                    .anyMatch(response -> response.status() == 503)
                    .filteredOn(response -> response.status() != 503)
                    .isNotEmpty()
                    .allMatch(response -> response.body().contains(site.address()));
        });
    }

    private static void run(Consumer<Site> test) {
        Simulation.run(1, simulation -> test.accept(new Site(simulation, List.of())));
    }

    private static final class Site {
        final Simulation simulation;
        final Member seed;
        final Member provider;
        private final List<String> requiredKeys;
        private final Host seedHost;

        Site(Simulation simulation, List<String> requiredKeys) {
            this.simulation = simulation;
            this.requiredKeys = requiredKeys;
            seedHost = simulation.addHost("seed");
            seed = start(seedHost);
            provider = start(simulation.addHost("provider"));
            sleep(15);
        }

        Member start(Host host) {
            GossipNodeOptions node = new GossipNodeOptions()
                    .setListenAddress(host.gossipAddress())
                    .addSeedNode(seedHost.gossipAddress());
            GossipOptions options = new GossipOptions().setNode(node).setRequiredKeys(requiredKeys);
            Member member = host.startVertx();
            simulation.await(member.ready());
            simulation.await(member.call(
                    vertx -> vertx.deployVerticle(new GossipWebVerticle(new GossipWebOptions().setPort(10_000)))
                            .compose(web -> vertx.deployVerticle(new GossipVerticle(options)))));
            return member;
        }

        String address() {
            return provider.host().address() + ":8080";
        }

        /** Offers the service, and gives that a second to spread. */
        void offer(String expires) {
            assertThat(simulation
                            .await(send(provider, HttpMethod.PUT, "/storage/8080?expires=" + expires, ""))
                            .status())
                    .isEqualTo(204);
            sleep(1);
        }

        Response list(Member member) {
            return get(member, "/storage");
        }

        Response get(Member member, String path) {
            return simulation.await(send(member, HttpMethod.GET, path, ""));
        }

        Future<Response> poll(Response last) {
            return send(seed, HttpMethod.GET, "/storage?wait=60s", last.tag());
        }

        /** Asks a new web verticle of the seed node, because each one caches its findings in real time. */
        String findings() {
            GossipWebVerticle web = new GossipWebVerticle(new GossipWebOptions().setPort(0));
            simulation.await(seed.call(vertx -> vertx.deployVerticle(web)));
            Response response = simulation.await(send(seed, HttpMethod.GET, web.actualPort(), "/api/v1/findings", ""));
            assertThat(response.status()).isEqualTo(200);
            return response.body();
        }

        Future<Response> send(Member member, HttpMethod method, String path, String tag) {
            return send(member, method, 10_000, "/api/v1/services" + path, tag);
        }

        Future<Response> send(Member member, HttpMethod method, int port, String uri, String tag) {
            return member.call(vertx -> {
                HttpClient client = vertx.createHttpClient();
                return client.request(method, port, "127.0.0.1", uri)
                        .compose(request ->
                                request.putHeader("If-None-Match", tag).send())
                        .compose(response -> response.body()
                                .map(body -> new Response(
                                        response.statusCode(), response.getHeader("ETag"), body.toString())))
                        .eventually(client::close);
            });
        }

        void sleep(int seconds) {
            simulation.sleep(Duration.ofSeconds(seconds));
        }
    }
}
