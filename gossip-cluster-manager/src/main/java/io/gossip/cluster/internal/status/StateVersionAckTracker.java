/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import io.gossip.core.identity.NodeIdentity;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Waits until other members acknowledge a version of this member's gossip state, and tracks those that did not do so in
 * time.
 *
 * <p>The engine examines every open wait in each step, so their number is limited. A member that has a version also has
 * all earlier ones, so the writes that are made while the limit is reached share the next wait.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class StateVersionAckTracker {
    /** More than one, so that a write rarely has to queue behind another write's wait. */
    private static final int MAX_OPEN_WAITS = 8;

    private final BiFunction<Long, Set<NodeIdentity>, Future<Set<NodeIdentity>>> awaitKnown;
    private final Supplier<Set<NodeIdentity>> readers;
    private final Consumer<Set<NodeIdentity>> onTimeout;
    private final List<Promise<Void>> waiting = new ArrayList<>();
    private final Set<NodeIdentity> unconfirmed = new HashSet<>();
    private long greatestVersion;
    private int openWaits;
    private boolean isFollowingUp;

    /**
     * Creates a tracker.
     *
     * @param awaitKnown waits for a version and a non-empty set of members; returns those that did not acknowledge it
     *     in time
     * @param readers the members to wait for
     * @param onTimeout receives the members that missed a deadline, before the writes complete
     */
    public StateVersionAckTracker(
            BiFunction<Long, Set<NodeIdentity>, Future<Set<NodeIdentity>>> awaitKnown,
            Supplier<Set<NodeIdentity>> readers,
            Consumer<Set<NodeIdentity>> onTimeout) {
        this.awaitKnown = awaitKnown;
        this.readers = readers;
        this.onTimeout = onTimeout;
    }

    /**
     * {@return a future that completes when every reader has acknowledged a version or was reported to the timeout
     * handler}
     */
    public Future<Void> await(long version) {
        Promise<Void> known = Promise.promise();
        waiting.add(known);
        greatestVersion = Math.max(greatestVersion, version);
        startWait();
        return known.future();
    }

    /** {@return the live members that missed a deadline and have not caught up since; not to be modified} */
    public Set<NodeIdentity> unconfirmed() {
        return unconfirmed;
    }

    private void startWait() {
        if (waiting.isEmpty() || openWaits == MAX_OPEN_WAITS) {
            return;
        }
        List<Promise<Void>> sharing = List.copyOf(waiting);
        waiting.clear();
        openWaits++;
        awaitMembers(readers.get()).onSuccess(this::timedOut).<Void>mapEmpty().onComplete(outcome -> {
            openWaits--;
            startWait();
            sharing.forEach(known -> known.handle(outcome));
        });
    }

    private Future<Set<NodeIdentity>> awaitMembers(Set<NodeIdentity> members) {
        return members.isEmpty() ? Future.succeededFuture(Set.of()) : awaitKnown.apply(greatestVersion, members);
    }

    private void timedOut(Set<NodeIdentity> late) {
        if (!late.isEmpty()) {
            unconfirmed.addAll(late);
            onTimeout.accept(late);
            followUp();
        }
    }

    private void followUp() {
        if (isFollowingUp || unconfirmed.isEmpty()) {
            return;
        }
        isFollowingUp = true;
        Set<NodeIdentity> asked = Set.copyOf(unconfirmed);
        awaitMembers(asked).onSuccess(late -> {
            isFollowingUp = false;
            unconfirmed.removeIf(member -> asked.contains(member) && !late.contains(member));
            followUp();
        });
    }
}
