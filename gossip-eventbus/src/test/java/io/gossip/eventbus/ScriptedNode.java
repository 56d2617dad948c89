/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.internal.table.Copy;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.InProcessSnapshotPublisher;
import io.gossip.eventbus.internal.inprocess.LocalMemberRegistryEntry;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry.Claim;
import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import java.util.Random;

/** A member whose publications the test supplies. */
final class ScriptedNode implements AutoCloseable {
    private static final GossipAddresses GOSSIP = new GossipAddresses("gossip");

    final Vertx vertx = Vertx.vertx();
    private Claim claim;
    private InProcessSnapshotPublisher snapshots;
    private boolean missed;
    ClusterPicture actual = Samples.alone(0);

    ScriptedNode() {
        GossipCodecs.register(vertx);
        start();
    }

    private void start() {
        claim = VertxLocalMemberRegistry.claim(vertx, GOSSIP, 1);
        snapshots =
                new InProcessSnapshotPublisher(vertx, GOSSIP, member -> Copy.WHOLE, picture -> picture, update -> {});
        claim.register(new LocalMemberRegistryEntry(snapshots, null, null, null));
        snapshots.reset(actual);
    }

    @Override
    public void close() {
        Waiting.result(vertx.close());
    }

    ClusterView follow() {
        return Waiting.result(ClusterView.follow(vertx, "gossip"));
    }

    void publish(ClusterPublication publication) {
        actual = actual.after(publication);
        if (missed) {
            missed = false;
            snapshots.reset(actual);
        } else {
            snapshots.apply(publication);
        }
    }

    /** Applies a publication without notifying the views. */
    void miss(ClusterPublication publication) {
        actual = actual.after(publication);
        missed = true;
    }

    /** Applies random publications, a tenth of which the views miss. */
    void publishAtRandom(Random random, int publications) {
        for (int i = 0; i < publications; i++) {
            ClusterPublication next = Samples.random(actual.sequence() + 1, random);
            if (random.nextInt(10) == 0) {
                miss(next);
            } else {
                publish(next);
            }
        }
        publish(Samples.keys(actual.sequence() + 1, Samples.A, Samples.set("last", "", 1)));
    }

    InProcessSnapshotPublisher publisher() {
        return snapshots;
    }

    /** Replaces the member with a new one at the same prefix. */
    void restart(ClusterPicture first) {
        claim.release();
        actual = first;
        start();
    }

    void assertCatchesUp(ClusterView view) {
        ClusterPicture reached = Views.until(view, picture -> picture.sequence() == actual.sequence());
        assertThat(Samples.describe(reached)).isEqualTo(Samples.describe(actual));
    }
}
