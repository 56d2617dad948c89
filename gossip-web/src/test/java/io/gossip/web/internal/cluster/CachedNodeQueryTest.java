/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.event.MemberState;
import io.gossip.eventbus.GossipService;
import io.gossip.web.FakeNode;
import io.gossip.web.WebFixture;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CachedNodeQueryTest {
    private final Vertx vertx = Vertx.vertx();
    private final FakeNode node = new FakeNode(vertx).with(member(SELF, MemberState.LIVE, 1));
    private final AtomicLong nanos = new AtomicLong();
    private final GossipService service = GossipService.create(vertx, "gossip");
    private final CachedNodeQuery<HeartbeatSnapshot> heartbeats = new CachedNodeQuery<>(
            () -> service.snapshot().map(HeartbeatSnapshot::new), Duration.ofNanos(10), nanos::get);

    @AfterEach
    void close() {
        WebFixture.await(vertx.close());
    }

    @Test
    void reusesAResultUntilItExpires() {
        WebFixture.await(node.serve());
        HeartbeatSnapshot first = WebFixture.await(heartbeats.get());
        nanos.set(9);
        assertThat(WebFixture.await(heartbeats.get())).isSameAs(first);
        nanos.set(10);
        assertThat(WebFixture.await(heartbeats.get())).isNotSameAs(first);
        assertThat(node.snapshots).hasValue(2);
    }

    @Test
    void sharesAQueryInFlightUntilItTimesOut() {
        Queue<Promise<String>> asked = new ArrayDeque<>();
        CachedNodeQuery<String> response = new CachedNodeQuery<>(
                () -> {
                    asked.add(Promise.promise());
                    return asked.element().future();
                },
                Duration.ofNanos(10),
                nanos::get);
        Future<String> first = response.get();
        nanos.set(CachedNodeQuery.IN_FLIGHT_TIMEOUT_NANOS - 1);
        assertThat(response.get()).isSameAs(first);

        nanos.set(CachedNodeQuery.IN_FLIGHT_TIMEOUT_NANOS);
        assertThat(response.get()).isNotNull();
        assertThat(asked).hasSize(2);
    }

    @Test
    void doesNotCacheFailures() {
        assertThatThrownBy(() -> WebFixture.await(heartbeats.get())).hasMessageContaining("gossip.service");
        WebFixture.await(node.serve());

        WebFixture.await(heartbeats.get());

        assertThat(node.snapshots).hasValue(1);
    }
}
