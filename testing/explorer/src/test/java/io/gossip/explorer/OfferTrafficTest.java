/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the idle traffic of 100 members with and without offers. */
@Tag("slow")
@Tag("long")
class OfferTrafficTest {
    @Test
    void aThousandCheckedOffersAddAtMostFivePercent() {
        long without = idleBytes(0);
        long with = idleBytes(10);
        System.out.println("Bytes in an idle minute: " + without + " without offers, " + with + " with 1,000");
        assertThat((double) with / without).isLessThanOrEqualTo(1.05);
    }

    private static long idleBytes(int offersPerMember) {
        return Simulation.call(1, simulation -> {
            OfferCluster cluster = new OfferCluster(simulation);
            List<Member> members = Stream.generate(cluster::host)
                    .limit(100)
                    .map(host -> cluster.start(host.startVertx(), cluster.options(host)))
                    .toList();
            cluster.sleep(10_000);
            OfferOptions options =
                    new OfferOptions().putMetadata("version", "2").setCheck(Future::succeededFuture);
            for (Member member : members) {
                IntStream.range(0, offersPerMember)
                        .forEach(i -> member.call(
                                vertx -> ServiceRegistry.create(vertx).offer("service-" + i, 8_000 + i, options)));
            }
            cluster.sleep(30_000);
            assertThat(members)
                    .allMatch(member -> OfferCluster.discovery(member).index().size() == 100 * offersPerMember);
            long before = simulation.network().sentBytes();
            cluster.sleep(60_000);
            return simulation.network().sentBytes() - before;
        });
    }
}
