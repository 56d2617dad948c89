/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.testkit.Waiting;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Waits for cluster views from a test's thread. */
final class Views {
    private Views() {}

    /** Returns the live members, kept up to date from the three lists that the guide's example uses. */
    static Set<NodeIdentity> liveByEvents(ClusterView view) {
        Set<NodeIdentity> live = ConcurrentHashMap.newKeySet();
        until(
                view,
                first -> { // on the view's context, so that no change is missed
                    first.liveMembers().forEach(member -> live.add(member.identity()));
                    view.onMembers(change -> {
                        live.addAll(change.alive());
                        change.dead().forEach(live::remove);
                        change.left().forEach(live::remove);
                    });
                    return true;
                });
        return live;
    }

    /** Returns the first snapshot that meets the condition. */
    static ClusterPicture until(ClusterView view, Predicate<ClusterPicture> condition) {
        return Waiting.result(view.await(condition, Duration.ofSeconds(Waiting.TIMEOUT_SECONDS - 1)));
    }
}
