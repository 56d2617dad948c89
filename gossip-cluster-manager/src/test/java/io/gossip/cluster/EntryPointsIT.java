/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.gossip.consistent.ConsistentData;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Vertx;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** The failures of the methods that start from a {@link Vertx}. {@code VertxVersionsIT} has their main path. */
class EntryPointsIT {
    @Test
    void anInstanceThatIsNotClusteredIsRejectedWithAdvice() {
        Vertx vertx = Vertx.vertx();
        try {
            List<ThrowingCallable> calls = List.of(
                    () -> GossipClusterManager.of(vertx),
                    () -> KeyedBus.create(vertx, "orders"),
                    () -> ConsistentData.of(vertx));

            calls.forEach(call -> assertThatIllegalStateException()
                    .isThrownBy(call)
                    .withMessageContainingAll("is not clustered", "-cluster", "buildClustered()"));
        } finally {
            result(vertx.close());
        }
    }

    @Test
    void consistentDataNeedsItsSettingAndAMemberThatHasNotLeft() {
        Vertx vertx = result(Vertx.builder()
                .withClusterManager(new GossipClusterManager(new GossipNodeOptions().setListenAddress("127.0.0.1:0")))
                .buildClustered());
        try {
            assertThatIllegalStateException()
                    .isThrownBy(() -> ConsistentData.of(vertx))
                    .withMessageContaining("expected-members");
        } finally {
            result(vertx.close());
        }

        assertThat(GossipClusterManager.of(vertx).node()).isNull();
        assertThatIllegalStateException()
                .isThrownBy(() -> ConsistentData.of(vertx))
                .withMessageContaining("has left");
    }
}
