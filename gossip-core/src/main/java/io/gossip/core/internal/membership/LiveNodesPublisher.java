/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import io.gossip.core.engine.Effect;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.core.state.NodeState;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Publishes the states of the live nodes when the set changes or one of them has a new max version. The extra liveness
 * predicate only filters what is published.
 */
public final class LiveNodesPublisher {
    private final MemberLifecycleRegistry members;
    private final EffectBuffer effects;
    private Map<NodeState, Long> published = Map.of();
    private boolean watched;

    public LiveNodesPublisher(MemberLifecycleRegistry members, EffectBuffer effects) {
        this.members = members;
        this.effects = effects;
    }

    /** Starts publishing for a new subscriber, regardless of what was published before. */
    public void begin() {
        watched = true;
        published = Map.of();
        check();
    }

    /**
     * Publishes if anything has changed. This takes one pass over the members, and nothing while there is no
     * subscriber.
     */
    public void check() {
        if (!watched) {
            return;
        }
        Map<NodeState, Long> maxVersions = new LinkedHashMap<>();
        for (NodeState node : members.cluster.inOrder()) {
            TrackedMember member = members.find(node.identity());
            if (member == null || member.isLive()) {
                NodeState shown = member == null ? node : member.shown();
                maxVersions.put(shown, shown.maxVersion());
            }
        }
        if (!maxVersions.equals(published)) {
            published = maxVersions;
            effects.add(new Effect.LiveNodesChanged(maxVersions.keySet().stream()
                    .map(NodeState::snapshot)
                    .filter(this::passes)
                    .toList()));
        }
    }

    // The predicate is application code, and its exceptions must not abort the round.
    private boolean passes(NodeSnapshot snapshot) {
        Predicate<NodeSnapshot> predicate = members.config().livenessPredicate();
        try {
            return predicate == null || predicate.test(snapshot);
        } catch (RuntimeException e) {
            effects.notice(
                    Effect.Notice.Kind.PREDICATE_FAILED,
                    "the application's liveness predicate threw an exception for " + snapshot.identity()
                            + ", so that member is left out of the published live nodes. Fix the predicate: " + e);
            return false;
        }
    }
}
