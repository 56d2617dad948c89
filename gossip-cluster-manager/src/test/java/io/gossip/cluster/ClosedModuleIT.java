/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static io.gossip.testkit.Waiting.failure;
import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.vertx.BusHooks;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import org.junit.jupiter.api.Test;

/**
 * Members that cannot read the options of their event bus, as on the module path without {@code --add-opens}. They know only the host
 * that Vert.x announces, so a public host stands for one on the network, and only the loopback is bound.
 */
class ClosedModuleIT {
    private static final String NETWORK = "192.0.2.1";

    private final GossipNodeOptions node = new GossipNodeOptions().setListenAddress("127.0.0.1:" + FreePorts.next());

    @Test
    void aBusBeyondTheLoopbackStartsOnlyInAnOpenClusterAndOtherwiseFreesItsPorts() {
        EventBusOptions bus = new EventBusOptions()
                .setHost("127.0.0.1")
                .setPort(FreePorts.next())
                .setClusterPublicHost(NETWORK);

        assertThat(failure(startAndClose(bus)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("The event bus", NETWORK, "without a secret");

        node.setPlain(PlainDatagrams.SEND);
        result(startAndClose(bus));
    }

    @Test
    void aBusOnTheLoopbackNeedsNoSecret() {
        result(startAndClose(new EventBusOptions().setHost("127.0.0.1")));
    }

    @Test
    void aBusThatFollowsGossipOnTheLoopbackMayAnnounceAProxy() {
        result(startAndClose(new EventBusOptions().setClusterPublicHost(NETWORK)));
    }

    private Future<Void> startAndClose(EventBusOptions bus) {
        GossipClusterManager manager = new GossipClusterManager(node) {
            @Override
            BusHooks newBusHooks(Vertx vertx) {
                return new BusHooks(vertx, new Closed());
            }
        };
        return Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(bus))
                .withClusterManager(manager)
                .buildClustered()
                .compose(Vertx::close);
    }

    private static final class Closed implements BusHooks.FieldAccess {
        @Override
        public void write(Field field, Object owner, Object value) {
            throw new InaccessibleObjectException(field.toString());
        }

        @Override
        public Object read(Field field, Object owner) {
            throw new InaccessibleObjectException(field.toString());
        }
    }
}
