/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.web.WebFixture;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BodyWritersTest {
    private static final int CHUNKS = 4_000; // 62.5 MiB, more than any socket buffer

    /** A reader has room for two of these at a time. */
    private static final int HALF = ResponseWriteQueue.MOST_BYTES / 2;

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
    private final Deque<Runnable> breaks = new ArrayDeque<>();
    private final BodyWriters writers = writers(12L * HALF);

    private BodyWriters writers(long mostBytes) {
        return new BodyWriters(mostBytes, nanos::get, breaks::add);
    }

    private static ChunkedBody body(int chunks, int length) {
        return new ChunkedBody(IntStream.range(0, chunks)
                .mapToObj(i -> Buffer.buffer("c".repeat(length)))
                .toList());
    }

    private void pass(long seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        writers.check();
    }

    @Test
    void handsOutChunksOnlyWhileTheReaderHasRoom() {
        ChunkedBody body = body(5, HALF);
        PickyReader reader = new PickyReader();

        writers.write(reader.request(), body);

        assertThat(reader.written).hasSize(2);
        reader.drain();
        assertThat(reader.written).hasSize(4);
        assertThat(reader.ended).isFalse();
        reader.drain();
        assertThat(reader.written).isEqualTo(body.buffers());
        assertThat(reader.ended).isTrue();
        writers.check();
        assertThat(writers.size()).isZero();
        assertThat(writers.cut()).isZero();
    }

    @Test
    void countsBytesAndNotChunks() {
        PickyReader reader = new PickyReader();
        ChunkedBody body = body(10, 10 * HALF);

        writers(Long.MAX_VALUE).write(reader.request(), body);

        assertThat(reader.written).hasSize(1);
        PickyReader ofLittle = new PickyReader();
        writers.write(ofLittle.request(), body(100, 1));
        assertThat(ofLittle.ended).isTrue();
    }

    @Test
    void aReaderWhoTakesAllAtOnceHasBreaks() {
        PickyReader reader = new PickyReader();
        reader.isFast = true;

        writers.write(reader.request(), body(20, HALF));

        assertThat(reader.written).hasSize(8);
        breaks.remove().run();
        assertThat(reader.written).hasSize(16);
        breaks.remove().run();
        assertThat(reader.ended).isTrue();
        assertThat(breaks).isEmpty();
    }

    @Test
    void stopsWhenTheReaderIsGone() {
        PickyReader reader = new PickyReader();
        reader.closed = true;

        writers.write(reader.request(), body(1, HALF));

        assertThat(reader.written).isEmpty();
        assertThat(reader.ended).isFalse();
        writers.check();
        assertThat(writers.size()).isZero();
    }

    @Test
    void cutsAReaderThatTakesNothing() {
        PickyReader reader = new PickyReader();
        writers.write(reader.request(), body(5, HALF));

        pass(BodyWriters.STANDSTILL_SECONDS);
        assertThat(reader.closed).isFalse();
        pass(1);
        assertThat(reader.closed).isTrue();
        assertThat(writers.cut()).isEqualTo(1);
        assertThat(writers.size()).isZero();
    }

    @Test
    void cutsAReaderThatTakesALittleForTooLong() {
        PickyReader reader = new PickyReader();
        ChunkedBody body = body(100, BodyWriters.SLOWEST_BYTES / 10 + 1);
        writers.write(reader.request(), body);

        for (int i = 0; i < 3; i++) {
            pass(20);
            reader.drain();
        }
        pass(10);
        assertThat(reader.closed).as("60 s, and 10 s for its length").isFalse();
        pass(1);
        assertThat(reader.closed).isTrue();
    }

    @Test
    void cutsWhoTookNothingForLongestWhenAllTogetherTakeTooMuch() {
        PickyReader first = new PickyReader();
        PickyReader second = new PickyReader();
        PickyReader third = new PickyReader();
        writers.write(first.request(), body(5, HALF));
        nanos.incrementAndGet();
        writers.write(second.request(), body(5, HALF));
        nanos.incrementAndGet();
        first.drain();

        writers.write(third.request(), body(5, HALF));

        assertThat(List.of(first.closed, second.closed, third.closed)).containsExactly(false, true, false);
    }

    @Test
    void whatDocumentsShareCountsOnceAndTheNewestIsLetBe() {
        ChunkedBody large = body(5, 4 * HALF);
        List<Buffer> more = new ArrayList<>(large.buffers());
        more.add(Buffer.buffer("changed"));
        PickyReader first = new PickyReader();
        PickyReader second = new PickyReader();
        BodyWriters roomy = writers(21L * HALF);
        roomy.write(first.request(), large);
        roomy.write(second.request(), new ChunkedBody(more));
        assertThat(roomy.cut()).isZero();

        writers.write(first.request(), large);
        assertThat(writers.cut()).as("more than all may take together").isZero();
        writers.write(second.request(), large);
        assertThat(writers.cut()).isZero();
    }

    @Test
    void whoIsCutGetsNoMoreThanWasUnderWay() throws IOException {
        Vertx vertx = Vertx.vertx();
        try (Socket slow = new Socket()) {
            Promise<Void> gone = Promise.promise();
            Promise<Context> waiting = Promise.promise();
            BodyWriters real =
                    new BodyWriters(Long.MAX_VALUE, nanos::get, next -> vertx.setTimer(1, timer -> next.run()));
            int port = WebFixture.await(vertx.createHttpServer()
                            .requestHandler(request -> {
                                request.connection().closeHandler(gone::tryComplete);
                                ChunkedBody body = body(CHUNKS, ChunkedBodyBuilder.CHUNK);
                                request.response().putHeader("Content-Length", Long.toString(body.length()));
                                real.write(request, body);
                                Context context = vertx.getOrCreateContext();
                                whenStuck(vertx, request.response(), () -> waiting.tryComplete(context));
                            })
                            .listen(0, "127.0.0.1"))
                    .actualPort();
            slow.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            slow.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));

            Promise<Void> cut = Promise.promise();
            WebFixture.await(waiting.future()).runOnContext(nothing -> {
                nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
                real.check();
                cut.complete();
            });
            WebFixture.await(cut.future());

            slow.setSoTimeout(1_000 * WebFixture.BOUND_SECONDS);
            assertThat(slow.getInputStream().transferTo(OutputStream.nullOutputStream()))
                    .as("what was under way, and then the end")
                    .isLessThan((long) CHUNKS * ChunkedBodyBuilder.CHUNK);
            WebFixture.await(gone.future());
        } finally {
            WebFixture.await(vertx.close());
        }
    }

    /** Once nothing was written for 30 looks, 10 ms apart. */
    private static void whenStuck(Vertx vertx, HttpServerResponse response, Runnable then) {
        AtomicLong written = new AtomicLong(-1);
        AtomicLong same = new AtomicLong();
        vertx.setPeriodic(10, timer -> {
            long now = response.bytesWritten();
            same.set(written.getAndSet(now) == now ? same.get() + 1 : 0);
            if (same.get() == 30) {
                vertx.cancelTimer(timer);
                then.run();
            }
        });
    }

    /** A reader that takes what was written only when it is told to. */
    private static final class PickyReader {
        final List<Buffer> written = new ArrayList<>();
        boolean closed;
        boolean ended;
        boolean isFast;
        private List<Promise<Void>> waiting = new ArrayList<>();

        HttpServerRequest request() {
            HttpServerResponse response = played(HttpServerResponse.class, this::response);
            HttpConnection connection = played(HttpConnection.class, (method, argument) -> {
                assertThat(method).isEqualTo("close");
                closed = true;
                return Future.succeededFuture();
            });
            return played(
                    HttpServerRequest.class, (method, argument) -> method.equals("response") ? response : connection);
        }

        private @Nullable Object response(String method, @Nullable Object argument) {
            switch (method) {
                case "closed" -> {
                    return closed;
                }
                case "write" -> {
                    written.add((Buffer) argument);
                    if (isFast) {
                        return Future.succeededFuture();
                    }
                    Promise<Void> taken = Promise.promise();
                    waiting.add(taken);
                    return taken.future();
                }
                case "end" -> ended = true;
                default -> throw new AssertionError("unexpected call: " + method);
            }
            return null;
        }

        private static <T> T played(Class<T> type, BiFunction<String, @Nullable Object, @Nullable Object> answers) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(),
                    new Class<?>[] {type},
                    (proxy, method, arguments) ->
                            answers.apply(method.getName(), arguments == null ? null : arguments[0])));
        }

        void drain() {
            List<Promise<Void>> taken = waiting;
            waiting = new ArrayList<>();
            taken.forEach(Promise::complete);
        }
    }
}
