/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Member;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No real machine can reach a simulated member, so its HTTP server needs no tokens. */
@Tag("slow")
class SimulatedHttpTest {
    @Test
    void aSimulatedServerListensBeyondTheLoopbackWithoutTokens() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add(OfferCluster.Kind.MANAGER, node -> {});
            cluster.deploy(member, new GossipWebVerticle(new GossipWebOptions().setHost("0.0.0.0")));
            HttpClient client = cluster.call(member, vertx -> Future.succeededFuture(vertx.createHttpClient()));

            HttpClientResponse response = cluster.call(
                    member,
                    vertx -> client.request(
                                    HttpMethod.GET, 10_000, member.host().address(), "/api/v1/members")
                            .compose(HttpClientRequest::send));

            assertThat(response.statusCode()).isEqualTo(200);
        });
    }
}
