/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.web.WebFixture;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.web.Router;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HttpConnectionLimiterTest {
    private static final int DESCRIPTOR_LIMIT = 3;

    private final Vertx vertx = Vertx.vertx();
    private final NetClient client = vertx.createNetClient();
    private final Queue<HttpServerResponse> unanswered = new ConcurrentLinkedQueue<>();
    private final Queue<NetSocket> closed = new ConcurrentLinkedQueue<>();
    private final HttpServer server = start(new HttpConnectionLimiter(1_000, DESCRIPTOR_LIMIT));

    private HttpServer start(HttpConnectionLimiter limit) {
        Router router = Router.router(vertx);
        router.route().handler(limit::handle);
        router.get("/slow").handler(request -> unanswered.add(request.response()));
        router.get("/").handler(request -> request.response().end("here"));
        return WebFixture.await(vertx.createHttpServer()
                .connectionHandler(limit::opened)
                .requestHandler(router)
                .listen(0, "127.0.0.1"));
    }

    @AfterEach
    void close() {
        WebFixture.await(vertx.close());
    }

    private record Caller(NetSocket socket, Buffer received) {
        void ask(String path) {
            socket.write("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
        }

        boolean hasReceived(String text) {
            return received.toString().contains(text);
        }
    }

    private Caller connect() {
        return WebFixture.await(client.connect(server.actualPort(), "127.0.0.1").map(socket -> {
            Buffer received = Buffer.buffer();
            socket.handler(received::appendBuffer).closeHandler(end -> closed.add(socket));
            return new Caller(socket, received);
        }));
    }

    @Test
    void closesIdleConnectionsToAdmitNewOnes() {
        List<Caller> idle = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            Caller caller = connect();
            idle.add(caller);
            caller.ask("/");
            WebFixture.await("caller " + i + " is answered", () -> caller.hasReceived("here"));
        }

        WebFixture.await("the others are closed", () -> closed.size() == idle.size() - DESCRIPTOR_LIMIT);
        assertThat(closed)
                .containsExactlyInAnyOrderElementsOf(
                        idle.subList(0, 7).stream().map(Caller::socket).toList());
    }

    @Test
    void keepsConnectionsWithPendingRequests() {
        Caller waiting = connect();
        waiting.ask("/slow");
        WebFixture.await("the request is there", () -> !unanswered.isEmpty());
        for (int i = 0; i < 10; i++) {
            Caller caller = connect();
            caller.ask("/");
            WebFixture.await("caller " + i + " is answered", () -> caller.hasReceived("here"));
        }

        unanswered.element().end("at last");

        WebFixture.await("it is answered", () -> waiting.hasReceived("at last"));
    }
}
