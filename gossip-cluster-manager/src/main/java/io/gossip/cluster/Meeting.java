/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A newcomer's wait until it knows who is on the bus and what they have: until all have written it a {@link Welcome}.
 *
 * <p>Time is counted in looks, so that a process which stands still, as young ones do, does not take that for the silence of others.
 * Confined to the context of the node.
 */
final class Meeting {
    private static final long LOOK_MILLIS = 10;
    /** For a seed node that is silent while others answer: it may start just now, and know more members. */
    private static final int LOOKS_FOR_SEED_NODES = 20;
    /** For a member of the bus, where those who answer are none. */
    private static final int LOOKS_FOR_THE_BUS = 100;
    /** For anything at all. */
    private static final int LOOKS_WITHOUT_PROGRESS = 300;

    private static final int MOST_LOOKS = 6_000;
    private static final int LOOKS_BETWEEN_QUESTIONS = 10;
    private static final int MOST_ASKED = 8;

    private final Vertx vertx;
    private final GossipNode node;
    private final BusMembers members;
    private final Promise<Void> over = Promise.promise();
    private int looks;
    private int looksInCompany;
    private int lastLookWithProgress;

    private Meeting(Vertx vertx, GossipNode node, BusMembers members) {
        this.vertx = vertx;
        this.node = node;
        this.members = members;
    }

    /** {@return completes when all is known, or no more is to be expected} */
    static Future<Void> hold(Vertx vertx, GossipNode node, BusMembers members) {
        Meeting meeting = new Meeting(vertx, node, members);
        meeting.look();
        return meeting.over.future();
    }

    private void look() {
        node.withState(this::isOver).onFailure(over::fail).onSuccess(isOver -> {
            if (isOver) {
                over.complete();
            } else {
                vertx.setTimer(LOOK_MILLIS, timer -> look());
            }
        });
    }

    private boolean isOver(ClusterAccess access) {
        List<NodeIdentity> live = access.liveNodes();
        Set<GossipAddress> silent = new LinkedHashSet<>(access.seedAddresses());
        live.forEach(member -> silent.remove(member.gossipAddress()));
        if (looks % LOOKS_BETWEEN_QUESTIONS == 0) {
            // A round asks one seed node: of four that start together, two pairs might each think that they are all.
            silent.stream().limit(MOST_ASKED).forEach(node::gossip);
        }
        looks++;
        looksInCompany += live.size() > 1 ? 1 : 0;
        if (members.takeProgress()) {
            lastLookWithProgress = looks;
        }
        boolean knowsAll = members.present().size() > 1
                ? members.isWelcomed() && (silent.isEmpty() || looks > LOOKS_FOR_SEED_NODES)
                : looksInCompany > LOOKS_FOR_THE_BUS;
        return knowsAll || looks - lastLookWithProgress > LOOKS_WITHOUT_PROGRESS || looks > MOST_LOOKS;
    }
}
