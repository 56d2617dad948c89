/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import io.gossip.common.internal.seeds.Presence;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Context;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the cluster manager's control keys, such as event bus registrations. If the gossip state has no capacity for
 * one, the member reports a problem until a retry succeeds.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class ControlKeyWriter {
    private static final long RETRY_MILLIS = 1_000;

    private final GossipNode node;
    private final Context context;
    /** The latest rejected value of each key, oldest first. */
    private final Map<String, String> rejected = new LinkedHashMap<>();

    private boolean isRetryScheduled;

    public ControlKeyWriter(GossipNode node, Context context) {
        this.node = node;
        this.context = context;
    }

    /**
     * Sets a key, or deletes it for an empty value.
     *
     * @return the version of the state that has the change
     * @throws RefusedWriteException if the gossip state rejects it
     */
    public long set(ClusterAccess access, String key, Optional<String> value) {
        try {
            long version = access.setReserved(key, value).version();
            rejected.remove(key);
            return version;
        } catch (RefusedWriteException rejection) {
            if (rejection.reason() == RefusedWriteException.Reason.STATE_FULL) {
                value.ifPresent(wanted -> rejected.put(key, wanted));
                scheduleRetry();
            }
            throw rejection;
        }
    }

    /** Sets a key after the current step of the node, during which no key may be written. */
    public void setLater(String key, Optional<String> value) {
        node.withState(access -> set(access, key, value));
    }

    private void scheduleRetry() {
        if (!isRetryScheduled) {
            isRetryScheduled = true;
            TimerHandleFactory.setTimer(context, RETRY_MILLIS, () -> node.withState(this::retry));
        }
    }

    /** Stops at the first key that is rejected again, which schedules the next retry. */
    private boolean retry(ClusterAccess access) {
        isRetryScheduled = false;
        new LinkedHashMap<>(rejected).forEach((key, value) -> set(access, key, Optional.of(value)));
        return true;
    }

    /** All members hold the same state, so a full one takes a member out of service only if no other may be running. */
    public Optional<Problem> problem() {
        if (rejected.isEmpty()) {
            return Optional.empty();
        }
        boolean isOnly = Presence.of(node).areOthersGone();
        return Optional.of(new Problem(
                isOnly ? Kind.CONTROL_KEYS_REJECTED : Kind.STATE_FULL,
                "The gossip state has no capacity for " + rejected.size() + " control keys of this member, such"
                        + " as event bus registrations, so other members cannot reach those consumers."
                        + " Raise max-state-bytes on every member, or register fewer addresses"));
    }
}
