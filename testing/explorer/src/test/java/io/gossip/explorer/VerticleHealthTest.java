/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.ClusterHealthCheck;
import io.gossip.eventbus.GossipHealthCheck;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.NodeStatus;
import io.gossip.explorer.OfferCluster.Kind;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.healthchecks.Status;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The procedures of {@link GossipHealthCheck}. */
@Tag("slow")
class VerticleHealthTest {
    @Test
    void aMemberIsReadyFromItsFirstPeerUntilItLeavesAndAlwaysAlive() {
        OfferCluster.run(cluster -> {
            Host seed = cluster.host();
            Member member = cluster.host().startVertx();
            cluster.simulation.await(member.ready());
            assertAliveButNotReady(cluster, member, "No member");

            cluster.start(member, cluster.options(member.host()));
            cluster.sleep(3_000);
            NodeStatus status =
                    cluster.call(member, vertx -> OfferCluster.service(member).status());
            assertAliveButNotReady(cluster, member, status.readiness().reason());

            Member peer = cluster.start(seed.startVertx(), cluster.options(seed));
            cluster.sleep(5_000);
            assertThat(ready(cluster, member).isOk()).isTrue();
            assertThat(ready(cluster, member).getData()).isEqualTo(JsonObject.of("problems", JsonArray.of()));

            peer.kill();
            cluster.sleep(30_000);
            assertThat(ready(cluster, member).isOk()).isTrue();

            cluster.call(member, vertx -> OfferCluster.service(member).leave());
            assertAliveButNotReady(cluster, member, "has left");
        });
    }

    @Test
    void aCheckHasItsOwnPrefixAndCanOmitItsData() {
        OfferCluster.run(cluster -> {
            Host host = cluster.host();
            GossipOptions options = cluster.options(host).setAddressPrefix("other");
            Member member = cluster.start(host.startVertx(), options);

            Status other = run(cluster, member, vertx -> GossipHealthCheck.createProcedure(vertx, "other", false));

            assertThat(other.isOk()).isTrue();
            assertThat(other.getData()).isEmpty();
            assertThat(ready(cluster, member).isOk()).isFalse();
        });
    }

    @Test
    void besideAClusterManagerItAgreesWithTheManagersCheckAlsoWhileTheNodeIsBlocked() {
        OfferCluster.run(cluster -> {
            Member member = cluster.add(Kind.MANAGER, node -> {});
            assertThat(ready(cluster, member).isOk()).isTrue();

            Fault blocked = member.stallNode();
            cluster.sleep(5_000);

            Status ready = ready(cluster, member);
            assertThat(ready.isOk()).isFalse();
            assertThat(ready.toJson())
                    .isEqualTo(run(cluster, member, ClusterHealthCheck::createProcedure)
                            .toJson());
            cluster.sleep(5_000);
            Status live = run(cluster, member, GossipHealthCheck::createLivenessProcedure);
            assertThat(live.isOk()).isFalse();
            assertThat(live.getData().encode()).contains("loop_stopped");
            blocked.end();
        });
    }

    private static void assertAliveButNotReady(OfferCluster cluster, Member member, String cause) {
        Status ready = ready(cluster, member);
        assertThat(ready.isOk()).isFalse();
        assertThat(ready.getData().getString("cause")).contains(cause);
        assertThat(run(cluster, member, GossipHealthCheck::createLivenessProcedure)
                        .isOk())
                .isTrue();
    }

    private static Status ready(OfferCluster cluster, Member member) {
        return run(cluster, member, GossipHealthCheck::createProcedure);
    }

    private static Status run(OfferCluster cluster, Member member, Function<Vertx, Handler<Promise<Status>>> check) {
        return cluster.call(member, vertx -> Future.future(check.apply(vertx)));
    }
}
