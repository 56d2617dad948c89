/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.web.WebFixture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QueryDocumentCacheTest {
    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger made = new AtomicInteger();
    private final QueryDocumentCache<Integer, State> renderings =
            new QueryDocumentCache<>(vertx, State::version, question -> state -> document(question));

    /** A state that is compared by identity, like a cluster snapshot. */
    private static final class State {
        private final int version;

        State(int version) {
            this.version = version;
        }

        int version() {
            return version;
        }
    }

    @AfterEach
    void close() {
        WebFixture.await(vertx.close());
    }

    private RenderedJsonDocument document(int question) {
        if (question < 0) {
            throw new IllegalStateException("broken");
        }
        made.incrementAndGet();
        return new RenderedJsonDocument(
                new EntityTag("t" + question), new SharedResponseChunks(List.of(Buffer.buffer("x"))));
    }

    private void ask(int question, State state) {
        Promise<RenderedJsonDocument> response = Promise.promise();
        vertx.getOrCreateContext()
                .runOnContext(nothing -> renderings.of(question, state).onComplete(response));
        WebFixture.await(response.future().transform(done -> Future.succeededFuture()));
    }

    @Test
    void evictsFailedQueries() {
        IntStream.rangeClosed(1, 100).forEach(i -> ask(-i, new State(1)));

        assertThat(renderings.size()).isEqualTo(64);
    }

    @Test
    void comparesStatesByTheirIdentityFunction() {
        ask(1, new State(1));
        ask(1, new State(1));
        assertThat(made).hasValue(1);

        ask(1, new State(2));
        assertThat(made).hasValue(2);
    }
}
