/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import static io.gossip.web.WebFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the bound on the sum of request lines and headers, with room for two large heads. */
class RequestHeadBudgetTest {
    private static final String REST = " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final String SMALL = "GET /" + REST;
    private static final String LONG_LINE = "GET /" + "a".repeat(120_000);

    private final Vertx vertx = Vertx.vertx();
    private final NetClient client = vertx.createNetClient();
    private final AtomicInteger closed = new AtomicInteger();
    private final RequestHeadBudget budget = new RequestHeadBudget(16 * 256 * 1024);
    private final int port = await(vertx.createHttpServer(new HttpServerOptions()
                            .setMaxInitialLineLength(128 * 1024)
                            .setHttp2ClearTextEnabled(false))
                    .connectionHandler(budget::watch)
                    .requestHandler(request ->
                            request.end().onSuccess(read -> request.response().end()))
                    .listen(0, "127.0.0.1"))
            .actualPort();

    enum Head {
        UNFINISHED_LINE,
        FINISHED_LINE,
        SHORT_HEADERS,
        SHORT_HEADERS_AFTER_A_REQUEST;

        String text() {
            String headers = "GET / HTTP/1.1\r\n" + "a:\r\n".repeat(900);
            return switch (this) {
                case UNFINISHED_LINE -> LONG_LINE;
                case FINISHED_LINE -> LONG_LINE + REST;
                case SHORT_HEADERS -> headers;
                case SHORT_HEADERS_AFTER_A_REQUEST -> SMALL + headers;
            };
        }
    }

    @AfterEach
    void close() {
        await(vertx.close());
    }

    @ParameterizedTest
    @EnumSource
    void largeHeadsCloseOnlyOtherLargeOnes(Head head) {
        Caller ordinary = connect();
        ordinary.ask(SMALL);

        for (int i = 0; i < 10; i++) {
            connect().socket().write(head.text());
        }

        await("only two are left", () -> closed.get() >= 8);
        ordinary.ask(SMALL);
    }

    @Test
    void aLongLineIsServedWhenTheBudgetIsFull() {
        connect().ask(LONG_LINE + REST);
        connect().ask(LONG_LINE + REST);

        connect().ask(LONG_LINE + REST);

        await("another connection has made room", () -> closed.get() == 1);
    }

    @Test
    void bodiesAndSuccessiveRequestsAreNotCharged() {
        List<Caller> callers = Stream.generate(this::connect).limit(5).toList();
        String upload = "PUT / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 200000\r\n\r\n" + "a\n".repeat(100_000);
        String withCookie = "GET / HTTP/1.1\r\nCookie: " + "a".repeat(3_000) + "\r\n\r\n";

        for (Caller caller : callers) {
            caller.ask(upload);
            for (int i = 0; i < 30; i++) {
                caller.ask(withCookie);
            }
        }

        callers.forEach(caller -> caller.ask(SMALL));
        assertThat(closed).hasValue(0);
    }

    private Caller connect() {
        return await(client.connect(port, "127.0.0.1").map(socket -> {
            AtomicInteger responses = new AtomicInteger();
            socket.handler(response -> responses.incrementAndGet())
                    .exceptionHandler(reset -> {})
                    .closeHandler(end -> closed.incrementAndGet());
            return new Caller(socket, responses);
        }));
    }

    private record Caller(NetSocket socket, AtomicInteger responses) {
        void ask(String request) {
            int before = responses.get();
            socket.write(request);
            await("the request is answered", () -> responses.get() > before);
        }
    }
}
