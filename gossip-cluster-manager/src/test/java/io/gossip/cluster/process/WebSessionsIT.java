/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Cluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Sessions of vertx-web in a cluster whose members have fixed node ids. */
class WebSessionsIT {
    private static final List<String> NODE_IDS = List.of("a", "b", "c");
    private static final int SESSIONS = Integer.getInteger("gossip.sessions", 1_000);

    /** A member that is declared dead during a stall of the machine would miss writes. */
    private static final double PHI_THRESHOLD = 1_000;

    private final Vertx vertx = Vertx.vertx();
    private final HttpClient browser = vertx.createHttpClient();
    private final List<BusProcessHandle> members = new ArrayList<>();
    private final Cluster<BusProcessHandle> cluster = new Cluster<>("process", "web-sessions");
    private final UdpRelay relay;

    WebSessionsIT() throws IOException {
        relay = new UdpRelay(NODE_IDS);
    }

    @AfterEach
    void stopAll() throws IOException {
        cluster.close();
        relay.close();
        vertx.close().await();
    }

    private <T> Future<T> get(int member, String path, String cookie, Function<HttpClientResponse, Future<T>> reader) {
        int port = members.get(member % members.size()).httpPort();
        return browser.request(HttpMethod.GET, port, "127.0.0.1", path)
                .compose(request -> request.putHeader("Cookie", cookie).send().compose(reader));
    }

    private static <T> List<T> all(IntFunction<Future<T>> request) throws Exception {
        return Future.all(IntStream.range(0, SESSIONS).mapToObj(request).toList())
                .map(responses -> responses.<T>list())
                .await(120, TimeUnit.SECONDS);
    }

    /** Reads the user of each session. The offset selects another member than the one that created the session. */
    private List<String> users(List<String> cookies, int offset) throws Exception {
        return all(i ->
                get(i + offset, "/", cookies.get(i), response -> response.body().map(Buffer::toString)));
    }

    @Test
    void sessionsSurviveARollingRestart() throws Exception {
        for (String nodeId : NODE_IDS) {
            members.add(BusProcessHandle.start(cluster, nodeId, relay, PHI_THRESHOLD));
        }
        List<String> cookies = all(i -> get(
                i,
                "/put/user" + i,
                "none=",
                response -> response.end().map(response.cookies().get(0).split(";", 2)[0])));
        List<String> users =
                IntStream.range(0, SESSIONS).mapToObj(i -> "user" + i).toList();
        assertThat(users(cookies, 1)).isEqualTo(users);

        for (int i = 0; i < members.size(); i++) {
            if (i == 1) {
                members.get(i).kill();
            } else {
                members.get(i).leave();
            }
            members.set(i, BusProcessHandle.start(cluster, NODE_IDS.get(i), relay, PHI_THRESHOLD));
        }

        assertThat(users(cookies, 2)).isEqualTo(users);
    }
}
