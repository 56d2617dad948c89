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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SlowClientEvictingBodySenderTest {
    private static final int CHUNKS = 4_000; // 62.5 MiB, more than any socket buffer

    /** Two chunks of this size fill a write queue. */
    private static final int HALF = PerResponseWriteThrottle.MAX_QUEUED_BYTES / 2;

    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 5);
    private final Deque<Runnable> pauses = new ArrayDeque<>();
    private final SlowClientEvictingBodySender writers = writers(12L * HALF);

    private SlowClientEvictingBodySender writers(long maxBytes) {
        return new SlowClientEvictingBodySender(maxBytes, nanos::get, pauses::add);
    }

    private static SharedResponseChunks body(int chunks, int length) {
        return new SharedResponseChunks(IntStream.range(0, chunks)
                .mapToObj(i -> Buffer.buffer("c".repeat(length)))
                .toList());
    }

    private void advanceSeconds(long seconds) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        writers.check();
    }

    @Test
    void writesChunksOnlyWhileTheQueueIsWritable() {
        SharedResponseChunks body = body(5, HALF);
        ManualClient reader = new ManualClient();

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
        assertThat(writers.abortedCount()).isZero();
    }

    @Test
    void countsBytesAndNotChunks() {
        ManualClient reader = new ManualClient();
        SharedResponseChunks body = body(10, 10 * HALF);

        writers(Long.MAX_VALUE).write(reader.request(), body);

        assertThat(reader.written).hasSize(1);
        ManualClient ofLittle = new ManualClient();
        writers.write(ofLittle.request(), body(100, 1));
        assertThat(ofLittle.ended).isTrue();
    }

    @Test
    void pausesWhileWritingToAFastClient() {
        ManualClient reader = new ManualClient();
        reader.isFast = true;

        writers.write(reader.request(), body(20, HALF));

        assertThat(reader.written).hasSize(8);
        pauses.remove().run();
        assertThat(reader.written).hasSize(16);
        pauses.remove().run();
        assertThat(reader.ended).isTrue();
        assertThat(pauses).isEmpty();
    }

    @Test
    void stopsWhenTheClientHasDisconnected() {
        ManualClient reader = new ManualClient();
        reader.closed = true;

        writers.write(reader.request(), body(1, HALF));

        assertThat(reader.written).isEmpty();
        assertThat(reader.ended).isFalse();
        writers.check();
        assertThat(writers.size()).isZero();
    }

    @Test
    void disconnectsAStalledClient() {
        ManualClient reader = new ManualClient();
        writers.write(reader.request(), body(5, HALF));

        advanceSeconds(SlowClientEvictingBodySender.STALL_SECONDS);
        assertThat(reader.closed).isFalse();
        advanceSeconds(1);
        assertThat(reader.closed).isTrue();
        assertThat(writers.abortedCount()).isEqualTo(1);
        assertThat(writers.size()).isZero();
    }

    @Test
    void disconnectsAClientThatReadsTooSlowly() {
        ManualClient reader = new ManualClient();
        SharedResponseChunks body = body(100, SlowClientEvictingBodySender.MIN_BYTES_PER_SECOND / 10 + 1);
        writers.write(reader.request(), body);

        for (int i = 0; i < 3; i++) {
            advanceSeconds(20);
            reader.drain();
        }
        advanceSeconds(10);
        assertThat(reader.closed).as("60 s, and 10 s for its length").isFalse();
        advanceSeconds(1);
        assertThat(reader.closed).isTrue();
    }

    private ManualClient ask(Supplier<SharedResponseChunks> latest) {
        ManualClient client = new ManualClient();
        ask(client.request(), latest);
        return client;
    }

    private void ask(HttpServerRequest request, Supplier<SharedResponseChunks> latest) {
        SharedResponseChunks body = latest.get();
        if (writers.admit(request, body, () -> ask(request, latest))) {
            writers.write(request, body);
        }
    }

    private void read(ManualClient client) {
        client.drain();
        while (!pauses.isEmpty()) {
            pauses.remove().run();
        }
    }

    @Test
    void waitsForRoomAndThenSendsTheLatestDocumentToAll() {
        ManualClient reader = ask(() -> body(7, HALF));
        AtomicReference<SharedResponseChunks> latest = new AtomicReference<>(body(7, HALF));
        List<ManualClient> waiting = List.of(ask(latest::get), ask(latest::get));
        assertThat(waiting).allMatch(client -> client.written.isEmpty());

        SharedResponseChunks newer = body(8, HALF);
        latest.set(newer);
        IntStream.range(0, 3).forEach(i -> read(reader));

        assertThat(reader.ended).isTrue();
        assertThat(waiting)
                .allSatisfy(client -> assertThat(client.written.get(0))
                        .isSameAs(newer.buffers().get(0)));
    }

    @Test
    void disconnectsAStalledReaderForRoomOnlyAfterTenSeconds() {
        ManualClient active = ask(() -> body(5, HALF));
        ManualClient stalled = ask(() -> body(5, HALF));
        ManualClient waiting = ask(() -> body(5, HALF));

        advanceSeconds(9);
        read(active);
        assertThat(writers.abortedCount()).isZero();
        advanceSeconds(1);

        assertThat(List.of(active.closed, stalled.closed)).containsExactly(false, true);
        assertThat(waiting.written).isNotEmpty();
    }

    @Test
    void disconnectsNobodyForARequestThatHasGone() {
        ManualClient stalled = ask(() -> body(10, HALF));
        ask(() -> body(10, HALF)).closed = true;

        advanceSeconds(11);

        assertThat(stalled.closed).isFalse();
    }

    @Test
    void aSlowReaderFinishesAndDelaysOthersByTenSecondsOnly() {
        List<ManualClient> clients = new ArrayList<>();
        for (int second = 0; second < 70; second++) {
            if (second % 5 == 0) {
                clients.add(ask(() -> new SharedResponseChunks(IntStream.range(0, 120)
                        .mapToObj(i -> Buffer.buffer(new byte[HALF]))
                        .toList())));
            }
            clients.forEach(this::read);
            advanceSeconds(1);
            assertThat(writers.size()).as("documents in memory").isLessThanOrEqualTo(2);
            assertThat(clients.size() > 1 && !clients.get(1).written.isEmpty()).isEqualTo(second >= 14);
        }

        assertThat(clients.get(0).ended).isTrue();
        assertThat(clients.get(1).closed).isTrue();
    }

    @Test
    void steadyReadersAreSparedAndOnlySmallBodiesPassAnOverdueRequest() {
        SharedResponseChunks popular = body(5, HALF);
        List<ManualClient> steady = List.of(ask(() -> popular), ask(() -> body(7, HALF)));
        ManualClient overdue = ask(() -> body(10, HALF));
        advanceSeconds(9);
        steady.forEach(this::read);
        advanceSeconds(2);

        ManualClient late = ask(() -> popular);
        assertThat(ask(() -> body(2, HALF)).ended).isTrue();
        advanceSeconds(1);
        assertThat(late.written).isEmpty();
        assertThat(overdue.written).isEmpty();

        steady.forEach(this::read);
        assertThat(overdue.written).isNotEmpty();
        assertThat(writers.abortedCount()).isZero();
    }

    @Test
    void countsSharedChunksOnceEvenAboveTheLimit() {
        SharedResponseChunks large = body(5, 4 * HALF);
        List<Buffer> more = new ArrayList<>(large.buffers());
        more.add(Buffer.buffer("changed"));

        assertThat(List.of(ask(() -> large), ask(() -> large), ask(() -> new SharedResponseChunks(more))))
                .noneMatch(client -> client.written.isEmpty());
    }

    @Test
    void sendsOnlyQueuedBytesToADisconnectedClient() throws IOException {
        Vertx vertx = Vertx.vertx();
        try (Socket slow = new Socket()) {
            Promise<Void> gone = Promise.promise();
            Promise<Context> waiting = Promise.promise();
            SlowClientEvictingBodySender real = new SlowClientEvictingBodySender(
                    Long.MAX_VALUE, nanos::get, next -> vertx.setTimer(1, timer -> next.run()));
            int port = WebFixture.await(vertx.createHttpServer()
                            .requestHandler(request -> {
                                request.connection().closeHandler(gone::tryComplete);
                                SharedResponseChunks body = body(CHUNKS, ChunkedBodyBuilder.CHUNK_BYTES);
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

            slow.setSoTimeout(1_000 * WebFixture.TIMEOUT_SECONDS);
            assertThat(slow.getInputStream().transferTo(OutputStream.nullOutputStream()))
                    .as("what was under way, and then the end")
                    .isLessThan((long) CHUNKS * ChunkedBodyBuilder.CHUNK_BYTES);
            WebFixture.await(gone.future());
        } finally {
            WebFixture.await(vertx.close());
        }
    }

    /** Runs a task once nothing was written for 30 consecutive checks, 10 ms apart. */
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

    /** A client that consumes written data only when the test drains it. */
    private static final class ManualClient {
        final List<Buffer> written = new ArrayList<>();
        boolean closed;
        boolean ended;
        boolean isFast;
        private List<Promise<Void>> waiting = new ArrayList<>();

        HttpServerRequest request() {
            HttpServerResponse response = proxyOf(HttpServerResponse.class, this::response);
            HttpConnection connection = proxyOf(HttpConnection.class, (method, argument) -> {
                assertThat(method).isEqualTo("close");
                closed = true;
                return Future.succeededFuture();
            });
            return proxyOf(HttpServerRequest.class, (method, argument) -> switch (method) {
                case "response" -> response;
                case "hashCode" -> hashCode();
                default -> connection;
            });
        }

        private @Nullable Object response(String method, @Nullable Object argument) {
            switch (method) {
                case "closed" -> {
                    return closed;
                }
                case "ended" -> {
                    return ended;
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

        private static <T> T proxyOf(Class<T> type, BiFunction<String, @Nullable Object, @Nullable Object> answers) {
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
