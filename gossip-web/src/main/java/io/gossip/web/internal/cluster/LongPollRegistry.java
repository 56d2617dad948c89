/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.internal.index.ProviderIndex;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.gossip.web.internal.routing.CallerContext;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The pending long polls: requests that wait for a change. Their number is limited, and a poll is dropped as soon as
 * its client disconnects.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class LongPollRegistry implements LocalNodeViewListener {
    private final Vertx vertx;
    private int limit;
    private final Set<Poll> pending = new LinkedHashSet<>();
    private final LocalNodeViewTracker cluster;
    private final InterestTable<Poll> interests;
    private Runnable onHold = () -> {};

    public LongPollRegistry(Vertx vertx, int limit, LocalNodeViewTracker cluster, Supplier<ProviderIndex> ownIndex) {
        this.cluster = cluster;
        interests = new InterestTable<>(ownIndex);
        this.vertx = vertx;
        this.limit = limit;
    }

    /** Sets an action that runs whenever a poll begins to wait. */
    public void onHold(Runnable action) {
        onHold = action;
    }

    /** Sets the maximum number of pending polls. Lowering it does not end existing polls. */
    public void limit(int max) {
        limit = max;
    }

    ProviderIndex ownIndex() {
        return interests.ownIndex();
    }

    /**
     * Suspends a request. Does nothing if the client has already disconnected, because no close event would follow.
     *
     * @param millis the maximum wait time, which must be positive
     * @param isUnchanged whether the requested data is still the same; evaluated after each change that the interest covers
     * @param respond sends the response; called once after a change or the timeout, unless the client disconnects
     * @return a task that evaluates {@code isUnchanged} again
     * @throws HttpProblemException 503 if the limit has been reached
     */
    Runnable hold(
            RoutingContext context, long millis, Interest interest, BooleanSupplier isUnchanged, Runnable respond) {
        if (context.response().closed()) {
            return () -> {};
        }
        if (pending.size() >= limit) {
            throw new HttpProblemException(
                    503,
                    "the limit of " + limit
                            + " pending long polls is reached; retry later, omit 'wait', or raise"
                            + " max-held-answers (maxHeldAnswers), which is capped at a quarter of ulimit -n");
        }
        Poll poll = new Poll(interest, isUnchanged, respond);
        interests.add(poll, interest, cluster.current());
        pending.add(poll);
        onHold.run();
        poll.timer = TimerHandleFactory.setTimer(vertx, millis, () -> {
            poll.timedOut = true;
            poll.completeIfDue();
        });
        CallerContext.onDisconnect(context.response(), poll::cancel);
        return poll::completeIfDue;
    }

    /** Responds to all polls whose data has changed. */
    public void completeChanged() {
        List.copyOf(pending).forEach(Poll::completeIfDue);
    }

    @Override
    public void onSnapshot(ClusterPicture picture) {
        interests.skipTo(picture);
        completeChanged();
    }

    @Override
    public void onPublication(ClusterPublication publication) {
        if (pending.isEmpty()) {
            return;
        }
        ClusterPicture view;
        try {
            view = cluster.current();
        } catch (HttpProblemException unavailable) { // the responses will report it
            completeChanged();
            return;
        }
        interests.concernedBy(publication, view).forEach(Poll::completeIfDue);
    }

    @Override
    public void onKeysSettled() {
        interests.concernedByReadiness().forEach(Poll::completeIfDue);
    }

    @Override
    public void onSettingsChanged() {
        completeChanged();
    }

    @Override
    public void onNodeLost(String reason) {
        completeChanged();
    }

    /** Returns the number of pending polls. */
    public int size() {
        return pending.size();
    }

    private final class Poll {
        private final Interest interest;
        private final BooleanSupplier isUnchanged;
        private final Runnable respond;
        private TimerHandle timer = TimerHandle.NONE;
        private boolean timedOut;

        Poll(Interest interest, BooleanSupplier isUnchanged, Runnable respond) {
            this.interest = interest;
            this.isUnchanged = isUnchanged;
            this.respond = respond;
        }

        void completeIfDue() {
            if (pending.contains(this) && (timedOut || !isUnchanged.getAsBoolean()) && cancel()) {
                respond.run();
            }
        }

        boolean cancel() {
            timer.cancel();
            interests.remove(this, interest);
            return pending.remove(this);
        }
    }
}
