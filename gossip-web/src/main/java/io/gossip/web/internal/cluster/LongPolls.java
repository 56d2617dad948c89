/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.VertxTimers;
import io.gossip.web.internal.routing.ProblemException;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Requests that wait for something to change. There are never more than a limit of them, and one whose client goes away is
 * forgotten at once.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class LongPolls implements SnapshotListener {
    private final Vertx vertx;
    private int limit;
    private final Set<Held> held = new LinkedHashSet<>();

    public LongPolls(Vertx vertx, int limit) {
        this.vertx = vertx;
        this.limit = limit;
    }

    /** Holds at most so many from now on; what is held beyond a lower limit stays until it is over. */
    public void limit(int most) {
        limit = most;
    }

    /**
     * Holds a request; not one whose client is gone already, of which nobody would hear any more.
     *
     * @param millis how long at most, above 0
     * @param isStill whether all that the request is about is as it was; asked when something has changed
     * @param goOn answers it; called once, when that is not so or the time is over, unless the client goes away
     * @throws ProblemException 503 if too many are held already
     */
    void hold(RoutingContext context, long millis, BooleanSupplier isStill, Runnable goOn) {
        if (context.response().closed()) {
            return;
        }
        if (held.size() >= limit) {
            throw new ProblemException(503, "as many answers are held as may be, " + limit + ": ask without 'wait'");
        }
        Held one = new Held(isStill, goOn);
        held.add(one);
        one.timer = VertxTimers.setTimer(vertx, millis, () -> {
            one.isOver = true;
            one.look();
        });
        context.response().exceptionHandler(broken -> one.forget()).closeHandler(gone -> one.forget());
    }

    /** Lets all go on for which something has changed. */
    public void release() {
        List.copyOf(held).forEach(Held::look);
    }

    @Override
    public void started(ClusterPicture picture) {
        release();
    }

    @Override
    public void changed(ClusterPublication publication) {
        release();
    }

    @Override
    public void settled() {
        release();
    }

    @Override
    public void lost(String reason) {
        release();
    }

    /** How many are held now. */
    public int size() {
        return held.size();
    }

    private final class Held {
        private final BooleanSupplier isStill;
        private final Runnable goOn;
        private TimerHandle timer = TimerHandle.NONE;
        private boolean isOver;

        Held(BooleanSupplier isStill, Runnable goOn) {
            this.isStill = isStill;
            this.goOn = goOn;
        }

        void look() {
            if ((isOver || !isStill.getAsBoolean()) && forget()) {
                goOn.run();
            }
        }

        boolean forget() {
            timer.cancel();
            return held.remove(this);
        }
    }
}
