/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requirements of RFC 9110 and RFC 9112 on raw requests and responses. */
class HttpMessageTest {
    private static final String HOST = "Host: localhost\r\n";

    private final WebFixture web = new WebFixture();
    private final NetClient client = web.vertx.createNetClient();

    @BeforeEach
    void start() {
        web.node.with(member(SELF, MemberState.LIVE, 1));
        web.start();
    }

    @AfterEach
    void close() {
        web.close();
    }

    private String send(String lines) {
        Promise<String> response = Promise.promise();
        Buffer received = Buffer.buffer();
        client.connect(web.port(), "127.0.0.1").onFailure(response::fail).onSuccess(socket -> {
            socket.handler(received::appendBuffer).closeHandler(end -> response.complete(received.toString()));
            socket.write(lines + "Connection: close\r\n\r\n");
        });
        return WebFixture.await(response.future());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /members HTTP/1.1\r\n" + HOST,
                "HEAD / HTTP/1.1\r\n" + HOST,
                "GET /members HTTP/1.1\r\nIf-None-Match: *\r\n" + HOST,
                "OPTIONS / HTTP/1.1\r\n" + HOST,
                "OPTIONS * HTTP/1.1\r\n" + HOST,
                "GET /dashboard HTTP/1.1\r\n" + HOST,
                "GET /nothing HTTP/1.1\r\n" + HOST,
                "PATCH / HTTP/1.1\r\n" + HOST,
                "GET / HTTP/1.1\r\n",
                "GET / HTTP/1.0\r\n",
                "GET / HTTP/1.1\r\nnonsense\r\n" + HOST
            })
    void everyResponseHasADate(String request) {
        String response = send(request);

        assertThat(response).startsWith("HTTP/1.").containsOnlyOnce("\r\nDate: ");
        String date = response.split("\r\nDate: ", 2)[1].split("\r\n", 2)[0];
        assertThat(date).matches("[A-Z][a-z]{2}, [0-9]{2} [A-Z][a-z]{2} [0-9]{4} [0-9:]{8} GMT");
        assertThat(ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME)
                        .toInstant())
                .isBetween(Instant.now().minus(Duration.ofMinutes(10)), Instant.now());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                HOST + HOST,
                HOST + "host: evil.example\r\n",
                "Host: a b\r\n",
                "Host: localhost:99999\r\n",
                "Host: me@localhost\r\n"
            })
    void requiresExactlyOneValidHost(String host) {
        for (String path : new String[] {"/members", "/health/live", "/nothing"}) {
            assertThat(send("GET " + path + " HTTP/1.1\r\n" + host))
                    .startsWith("HTTP/1.1 400 Bad Request")
                    .contains("exactly one valid Host header");
        }
    }

    @Test
    void usesCurrentReasonPhrases() {
        assertThat(send("GET /" + "x".repeat(132_000) + " HTTP/1.1\r\n" + HOST)).contains(" 414 URI Too Long\r\n");
    }

    @Test
    void anErrorNeverRepeatsAHugeInput() {
        String response = send("GET /update_service?shard=" + "x".repeat(100_000) + " HTTP/1.1\r\n" + HOST);

        assertThat(response.length()).isLessThan(5_000);
        assertThat(response).contains("Invalid shard 'xxx", "allowed: 0 and above");
    }

    @Test
    void handlesExpectContinue() {
        String asking = " HTTP/1.1\r\n" + HOST + "Expect: 100-continue\r\nContent-Length: 0\r\n";

        assertThat(send("PUT /api/v1/keys/k" + asking)).startsWith("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 400 ");
        assertThat(send("PUT /members" + asking)).startsWith("HTTP/1.1 405 ");
    }
}
