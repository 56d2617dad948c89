/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import static io.gossip.testkit.Waiting.result;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.BackupDownload;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Offers a terabyte to a client that reads nothing. */
@Timeout(600)
class BackupSenderTest {
    private final Vertx vertx = Vertx.vertx();
    private final AtomicLong encodedBytes = new AtomicLong();
    private final Promise<@Nullable String> ended = Promise.promise();

    private final class Zeros implements BackupDownload {
        @Override
        public long length() {
            return 1L << 40;
        }

        @Override
        public byte[] next() {
            assertThat(Context.isOnEventLoopThread()).isFalse();
            encodedBytes.addAndGet(1 << 18);
            return new byte[1 << 18];
        }

        @Override
        public void end(@Nullable String failure) {
            ended.tryComplete(failure);
        }
    }

    @AfterEach
    void close() {
        result(vertx.close());
    }

    private Socket request(long stallMillis) throws IOException {
        int port = result(vertx.createHttpServer()
                        .requestHandler(request ->
                                new BackupSender(vertx, request.response(), new Zeros(), stallMillis).start())
                        .listen(0, "127.0.0.1"))
                .actualPort();
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.getOutputStream().write("POST / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
        return socket;
    }

    @Test
    void encodesOnlyWhatTheSocketsTakeAndThenGivesUp() throws IOException {
        try (Socket socket = request(500)) {
            assertThat(result(ended.future())).contains("has read too little");
            assertThat(encodedBytes.get()).isLessThan(64 << 20);
            assertThat(socket.getInputStream().readAllBytes().length).isLessThan(64 << 20);
        }
    }

    @Test
    void endsWhenTheClientVanishes() throws IOException {
        try (Socket socket = request(3_600_000)) {
            assertThat(socket.getInputStream().read()).isPositive();
        }
        assertThat(result(ended.future())).contains("the connection was closed");
    }
}
