/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.internal.inprocess.LocalMember;
import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import java.util.Random;

/** Plays the member behind a view: its publications are made by hand. */
final class ScriptedNode implements AutoCloseable {
    private static final GossipAddresses GOSSIP = new GossipAddresses("gossip");

    final Vertx vertx = Vertx.vertx();
    private LocalMember member;
    private boolean missed;
    ClusterPicture truth = Samples.alone(0);

    ScriptedNode() {
        GossipCodecs.register(vertx);
        member = LocalMember.claim(vertx, GOSSIP);
        member.reset(truth);
    }

    @Override
    public void close() {
        Waiting.result(vertx.close());
    }

    ClusterView follow() {
        return Waiting.result(ClusterView.follow(vertx, "gossip"));
    }

    void publish(ClusterPublication publication) {
        truth = truth.after(publication);
        if (missed) {
            missed = false;
            member.reset(truth);
        } else {
            member.apply(publication);
        }
    }

    /** It happened, but no view hears of it. */
    void miss(ClusterPublication publication) {
        truth = truth.after(publication);
        missed = true;
    }

    /** Publishes at random, and has the views miss a tenth of it. */
    void publishAtRandom(Random random, int publications) {
        for (int i = 0; i < publications; i++) {
            ClusterPublication next = Samples.random(truth.sequence() + 1, random);
            if (random.nextInt(10) == 0) {
                miss(next);
            } else {
                publish(next);
            }
        }
        publish(Samples.keys(truth.sequence() + 1, Samples.A, Samples.set("last", "", 1)));
    }

    /** Another member takes the place of this one. */
    void restart(ClusterPicture first) {
        member.release();
        member = LocalMember.claim(vertx, GOSSIP);
        truth = first;
        member.reset(first);
    }

    void assertReachesTheTruth(ClusterView view) {
        ClusterPicture reached = Views.until(view, picture -> picture.sequence() == truth.sequence());
        assertThat(Samples.told(reached)).isEqualTo(Samples.told(truth));
    }
}
