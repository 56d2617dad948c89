/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.junit.ClusterTest;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;

class HttpFailoverTest {
    /** Counts the visits at all members. */
    static class Shop extends VerticleBase {
        @Override
        public Future<?> start() {
            Router router = Router.router(vertx);
            router.get("/visits")
                    .respond(request -> vertx.sharedData()
                            .getCounter("visits")
                            .compose(counter -> counter.incrementAndGet())
                            .map(visits -> Buffer.buffer(visits.toString())));
            return vertx.createHttpServer().requestHandler(router).listen(8080);
        }
    }

    @ClusterTest(failOnUnhandled = true)
    void aRollingRestartLosesNoVisit(TestCluster cluster) {
        cluster.start();
        cluster.deploy(member -> new Shop());
        HttpClient http = cluster.client().createHttpClient();

        int visits = 0;
        for (TestMember member : cluster.members()) {
            cluster.await(member.restart());
            Buffer body = cluster.await(http.request(HttpMethod.GET, 8080, member.address(), "/visits")
                    .compose(HttpClientRequest::send)
                    .compose(HttpClientResponse::body));
            assertEquals(String.valueOf(++visits), body.toString());
        }
    }
}
