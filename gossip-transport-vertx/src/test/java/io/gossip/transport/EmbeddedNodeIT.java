/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import java.security.Security;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node shares Vert.x and the JVM with an application, and must not change the application's timers or settings. */
@Tag("smoke")
class EmbeddedNodeIT {
    private final Vertx application = Vertx.vertx();
    private final Vertx elsewhere = Vertx.vertx();

    @AfterEach
    void close() {
        Waiting.result(application.close());
        Waiting.result(elsewhere.close());
    }

    @Test
    void keepsTheFirstTimerOfTheApplicationWhenMembersJoinAndLeave() {
        long timer = application.setPeriodic(TimeUnit.HOURS.toMillis(1), id -> {});
        assertThat(timer).as("the id that an unassigned field holds").isZero();
        GossipNode node = Waiting.result(GossipNode.start(application, options()));
        GossipNode neighbour = Waiting.result(GossipNode.start(
                elsewhere, options().addSeedNode(node.listenAddress().toString())));
        awaitLiveMembers(node, 2);

        Waiting.result(neighbour.close());
        awaitLiveMembers(node, 1);
        Waiting.result(node.close());

        assertThat(application.cancelTimer(timer)).as("the timer still exists").isTrue();
    }

    @Test
    void keepsTheDnsCacheSettingsOfTheJvm() {
        Waiting.result(GossipNode.start(application, options()));

        // These are the JDK's defaults. Comparing with earlier values would miss a change by the node of another test.
        assertThat(Security.getProperty("networkaddress.cache.ttl")).isNull();
        assertThat(Security.getProperty("networkaddress.cache.negative.ttl")).isEqualTo("10");
    }

    private static GossipNodeOptions options() {
        return new GossipNodeOptions().setListenAddress("127.0.0.1:0");
    }

    private void awaitLiveMembers(GossipNode node, int count) {
        Waiting.until(elsewhere, () -> node.liveNodes().map(live -> live.size() == count));
    }
}
