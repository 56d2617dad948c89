/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tasks take no virtual time, so the cost of a burst is counted in the registrations that the bus has to read. */
@Tag("slow")
class ConsumerBurstTest {
    private static final int CONSUMERS = 5_000;

    @Test
    void aBurstOnOneAddressCausesLinearWorkAndEndsWithExactRoutes() {
        Simulation.run(1, simulation -> {
            Host seed = simulation.addHost("seed");
            GossipNodeOptions options = new GossipNodeOptions().addSeedNode(seed.gossipAddress());
            Member member = seed.start(options);
            simulation.await(member.ready());
            simulation.await(simulation.addHost("other").start(options).ready());
            List<Integer> sizes = new ArrayList<>();
            member.manager().registrationListener(new RegistrationListener() {
                @Override
                public void registrationsUpdated(RegistrationUpdateEvent event) {
                    sizes.add(event.registrations().size());
                }
            });

            List<MessageConsumer<Object>> consumers =
                    simulation.await(member.call(vertx -> Future.succeededFuture(IntStream.range(0, CONSUMERS)
                            .mapToObj(i -> vertx.eventBus().consumer("news", message -> {}))
                            .toList())));
            simulation.sleep(ofSeconds(1));
            assertThat(sizes).endsWith(CONSUMERS);
            simulation.await(member.call(vertx -> Future.all(
                    consumers.stream().map(MessageConsumer::unregister).toList())));

            assertThat(sizes).endsWith(0);
            assertThat(sizes.stream().mapToInt(size -> size).sum()).isLessThan(20 * CONSUMERS);
        });
    }
}
