/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import io.gossip.core.identity.NodeIdentity;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Waits until other members acknowledge a version of this member's gossip state, and tracks those that did not do so in
 * time.
 *
 * <p>The engine examines every open wait in each step, so their number is limited. A member that has a version also has
 * all earlier ones, so the writes that are made while the limit is reached share the next wait.
 *
 * <p>A member that has missed a deadline is followed up until it has caught up or is no longer live. The tracker can
 * {@linkplain #skipping skip} it until it responds, so that it delays the writes only once.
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

    /** The late members, each with the last version that has completed without it. */
    private final Map<NodeIdentity, Long> unconfirmed = new HashMap<>();

    /** The late members that have acknowledged nothing since. */
    private final Set<NodeIdentity> unresponsive = new HashSet<>();

    private Predicate<NodeIdentity> isSkipped = member -> false;
    private long greatestVersion;
    private int openWaits;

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
        return unconfirmed.keySet();
    }

    /** {@return whether a member has missed a deadline, and has acknowledged nothing since} */
    public boolean isUnresponsive(NodeIdentity member) {
        return unresponsive.contains(member);
    }

    /** Sets the readers that writes do not wait for. They are {@link #unconfirmed} until they have those writes. */
    public void skipping(Predicate<NodeIdentity> members) {
        isSkipped = members;
    }

    private void startWait() {
        if (waiting.isEmpty() || openWaits == MAX_OPEN_WAITS) {
            return;
        }
        List<Promise<Void>> sharing = List.copyOf(waiting);
        waiting.clear();
        openWaits++;
        long version = greatestVersion;
        Set<NodeIdentity> awaited = new HashSet<>(readers.get());
        for (NodeIdentity skipped : awaited.stream().filter(isSkipped).sorted().toList()) {
            awaited.remove(skipped);
            missed(skipped, version);
        }
        awaitMembers(awaited)
                .onSuccess(late -> timedOut(late, version))
                .<Void>mapEmpty()
                .onComplete(outcome -> {
                    openWaits--;
                    startWait();
                    sharing.forEach(known -> known.handle(outcome));
                });
    }

    private Future<Set<NodeIdentity>> awaitMembers(Set<NodeIdentity> members) {
        return members.isEmpty() ? Future.succeededFuture(Set.of()) : awaitKnown.apply(greatestVersion, members);
    }

    private void timedOut(Set<NodeIdentity> late, long version) {
        if (!late.isEmpty()) {
            unresponsive.addAll(late);
            late.stream().sorted().forEach(member -> missed(member, version));
            onTimeout.accept(late);
        }
    }

    private void missed(NodeIdentity member, long version) {
        boolean isFollowedUp = unconfirmed.containsKey(member);
        unconfirmed.merge(member, version, Math::max);
        if (!isFollowedUp) {
            followUp(member);
        }
    }

    /** Each member has its own wait, so that one that stays silent does not hide the response of another. */
    private void followUp(NodeIdentity member) {
        long asked = greatestVersion;
        awaitMembers(Set.of(member)).onSuccess(late -> {
            if (late.isEmpty()) {
                unresponsive.remove(member);
                unconfirmed.computeIfPresent(member, (same, missed) -> missed > asked ? missed : null);
            }
            if (unconfirmed.containsKey(member)) {
                followUp(member);
            }
        });
    }
}
