/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.eventbus.GossipOptions;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests correct and incorrect use of a node and its incoming stream. */
class IncomingIT {
    private final MessagingCluster cluster = new MessagingCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void pauseInHandlerStopsDelivery() {
        MessageNode a = cluster.start("a");
        MessageNode b = cluster.start("b");
        cluster.awaitPeers(1);
        for (int i = 0; i < 100; i++) {
            a.direct("b", Buffer.buffer("" + i));
        }
        Waiting.until(() -> Waiting.result(b.statistics()).incoming() == 100, () -> "not all there");
        List<String> delivered = Collections.synchronizedList(new ArrayList<>());

        b.incoming().handler(message -> {
            b.incoming().pause();
            delivered.add(message.payload().toString());
        });

        Waiting.until(() -> !delivered.isEmpty(), () -> "nothing delivered");
        assertThat(Waiting.result(b.statistics()).incoming()).isEqualTo(99);
        assertThat(delivered).containsExactly("0");
    }

    /** The member opens these connections itself, and Vert.x runs them on a duplicated context. */
    @Test
    void pauseInHandlerStopsDeliveryThroughProxy() {
        String proxy = cluster.startProxy("p").address();
        MessageNode a = cluster.start("a", MessagingCluster.options().setProxies(List.of(proxy)));
        MessageNode b = cluster.start("b", MessagingCluster.longTimeoutOptions());
        cluster.awaitPeers(1);
        List<String> delivered = Collections.synchronizedList(new ArrayList<>());
        b.incoming().handler(message -> {
            b.incoming().pause();
            delivered.add(message.payload().toString());
        });

        for (int i = 0; i < 100; i++) {
            a.direct("b", Buffer.buffer("" + i));
        }

        Waiting.until(
                () -> Waiting.result(b.statistics()).incoming() == 99,
                () -> "delivered " + delivered.size() + " while paused");
        assertThat(delivered).containsExactly("0");
    }

    @Test
    void rejectsPortUsedByAnotherMemberInSameVertx() {
        MessagingOptions sameAddress = MessagingCluster.options().setListenAddress("127.0.0.1:" + FreePorts.next());
        cluster.start("a", sameAddress);
        cluster.gossip("b");

        assertThat(Waiting.failure(MessageNode.join(cluster.vertx, "b", sameAddress)))
                .hasMessageContaining("the direct-message server of 'b' cannot listen at "
                        + sameAddress.getListenAddress() + ": the direct-message server of 'a' already uses this port");
        cluster.stop("a");
        Waiting.result(MessageNode.join(cluster.vertx, "b", sameAddress));
    }

    @Test
    void acknowledgesMessageWhenHandlerThrows() {
        MessageNode a = cluster.start("a");
        MessageNode b = cluster.start("b");
        cluster.awaitPeers(1);
        List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
        b.incoming().exceptionHandler(failures::add).handler(message -> {
            throw new AssertionError("a mistake of the application");
        });

        Waiting.result(Future.join(a.direct("b", Buffer.buffer("1")), a.direct("b", Buffer.buffer("2"))));

        Waiting.until(() -> failures.size() == 2, () -> "" + failures);
    }

    @Test
    void callsEndHandlerSetAfterClose() {
        MessageNode a = cluster.start("a");
        Waiting.result(a.close());
        Promise<Void> ended = Promise.promise();

        a.incoming().endHandler(ended::complete);

        Waiting.result(ended.future());
    }

    @Test
    void rejectsInvalidTimeoutAndWildcardAddress() {
        MessageNode a = cluster.start("a");

        assertThatThrownBy(() -> a.request("b", Buffer.buffer(), Duration.ofSeconds(Long.MAX_VALUE)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("timeout");
        assertThat(Waiting.failure(a.update(new MessageNodeOptions(
                        new GossipOptions(), MessagingCluster.options().setAdvertiseAddress("0.0.0.0:0")))))
                .hasMessageContaining("set advertiseAddress");
    }

    @Test
    void failsPendingRequestOnClose() {
        MessageNode a = cluster.start("a");
        MessageNode b = cluster.start("b");
        cluster.awaitPeers(1);
        Promise<Void> asked = Promise.promise();
        b.incoming().handler(message -> asked.complete());
        Future<Buffer> reply = a.request("b", Buffer.buffer("?"), Duration.ofMinutes(1));
        Waiting.result(asked.future());

        Waiting.result(a.close());

        assertThat(Waiting.failure(reply))
                .isInstanceOfSatisfying(
                        DeliveryException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(DeliveryException.Reason.CLOSED));
    }
}
