/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A verticle that is deployed again on a cluster manager's node keeps its generation, but counts its publications from 1 again. */
@Tag("slow")
class RedeployedVerticleTest {
    @Test
    void honoursNoTagOrEventIdOfItsPredecessor() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add(OfferCluster.Kind.MANAGER, node -> {});
            cluster.deploy(member, new GossipWebVerticle(new GossipWebOptions().setPort(10_000)));
            HttpClient client = cluster.call(member, vertx -> Future.succeededFuture(vertx.createHttpClient()));
            Function<String, Future<HttpClientResponse>> get =
                    path -> client.request(HttpMethod.GET, 10_000, "127.0.0.1", "/api/v1/" + path)
                            .compose(HttpClientRequest::send);
            List<String> tags = new ArrayList<>();
            for (int write = 0; write < 20; write++) {
                if (write == 10) {
                    cluster.simulation.await(cluster.undeployMember(member));
                    cluster.start(member, new GossipOptions().setUseManagerNode(true));
                }
                cluster.call(member, vertx -> OfferCluster.service(member).set("k", "v" + tags.size()));
                cluster.sleep(100);
                tags.add(cluster.call(member, vertx -> get.apply("keys")).getHeader("ETag"));
            }
            StringBuilder events = new StringBuilder();
            String formerId = tags.get(0).replaceAll("W/.([0-9]+-[0-9]+).*", "$1");
            cluster.call(
                    member,
                    vertx -> get.apply("events?last_event_id=" + formerId)
                            .onSuccess(response -> response.handler(events::append)));
            cluster.sleep(100);

            assertThat(tags).doesNotHaveDuplicates();
            assertThat(events).contains("event: reset");
        });
    }
}
