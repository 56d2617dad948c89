/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.registry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the application of the manual logs while nothing is wrong. */
@Tag("slow")
class QuietLogTest {
    private static final String ROUTINE = "INFO (Member \\w+ of cluster .* started: .*|HTTP of \\w+ listens on .*"
            + "|This member (offers|has withdrawn an offer of) service 'orders' on port 8080"
            + "|\\w+: \\S+ (joined, is alive|left))";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHealthyStartAndStopLogOnlyWhatHasHappened(boolean isClustered) {
        OfferCluster.run(cluster -> {
            List<Member> members = startThree(cluster, isClustered);

            cluster.simulation.await(members.getFirst().stop());
            cluster.simulation.await(
                    Future.all(members.get(1).stop(), members.get(2).stop()));

            assertThat(log(cluster)).isNotEmpty().allMatch(line -> line.matches(ROUTINE));
        });
    }

    @Test
    void aStopThatWaitsForARequestSaysSo() {
        OfferCluster.run(cluster -> {
            Member provider = cluster.add();
            Member caller = cluster.add();
            Promise<Object> received = Promise.promise();
            cluster.deploy(
                    provider,
                    context -> context.owner()
                            .createHttpServer()
                            .requestHandler(received::complete)
                            .listen(8080)
                            .compose(server -> registry(provider).offer("orders", server)));
            HttpClient orders = cluster.call(
                    caller, vertx -> Future.succeededFuture(registry(caller).balancedClient("orders")));
            caller.call(vertx -> orders.request().compose(request -> request.send()));
            cluster.simulation.await(received.future());

            assertThat(cluster.millisUntil(provider.stop())).isGreaterThan(10_000);

            assertThat(log(cluster))
                    .filteredOn(line -> line.startsWith("INFO The stop waits for up to 10 s"))
                    .singleElement()
                    .asString()
                    .contains("port 8080");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberWithoutMapEntriesLogsMissingDataOnlyIfThatLasts(boolean hasEntry) {
        OfferCluster.run(cluster -> {
            List<Member> members = startThree(cluster, true);
            Member running = members.getFirst();
            if (hasEntry) {
                cluster.call(
                        running,
                        vertx -> vertx.sharedData().getAsyncMap("carts").compose(map -> map.put("7", "tea")));
            }

            List<Fault> stalls = members.stream().skip(1).map(Member::pause).toList();
            cluster.sleep(6_000);

            List<Problem> problems =
                    cluster.call(running, vertx -> OfferCluster.service(running).problems());
            assertThat(problems).extracting(Problem::kind).contains(Kind.MISSING_DATA);
            assertThat(missingData(cluster)).hasSize(hasEntry ? 1 : 0);
            cluster.sleep(9_000);
            assertThat(missingData(cluster)).hasSize(1);
            stalls.forEach(Fault::end);
        });
    }

    private static List<Member> startThree(OfferCluster cluster, boolean isClustered) {
        List<Member> members =
                Stream.generate(() -> start(cluster, isClustered)).limit(3).toList();
        cluster.sleep(3_000);
        return members;
    }

    private static Member start(OfferCluster cluster, boolean isClustered) {
        Host host = cluster.host();
        GossipOptions options = cluster.options(host);
        Member process = isClustered ? host.start(options.getNode()) : host.startVertx();
        cluster.simulation.await(process.ready());
        cluster.deploy(process, main(isClustered ? new GossipOptions().setUseManagerNode(true) : options));
        return process;
    }

    private static Deployable main(GossipOptions options) {
        return context -> {
            Vertx vertx = context.owner();
            return vertx.deployVerticle(new GossipWebVerticle(new GossipWebOptions()))
                    .compose(id -> vertx.deployVerticle(new GossipVerticle(options)))
                    .compose(id -> vertx.deployVerticle(orders -> vertx.createHttpServer()
                            .requestHandler(request -> request.response().end())
                            .listen(8080)
                            .compose(server -> ServiceRegistry.create(vertx).offer("orders", server))));
        };
    }

    private static Stream<String> missingData(OfferCluster cluster) {
        return log(cluster).stream().filter(line -> line.startsWith("WARNING MISSING_DATA"));
    }

    private static List<String> log(OfferCluster cluster) {
        return cluster.simulation.timeline().entries().stream()
                .filter(entry -> entry.member() != null)
                .map(entry -> entry.level() + " " + entry.text())
                .toList();
    }
}
