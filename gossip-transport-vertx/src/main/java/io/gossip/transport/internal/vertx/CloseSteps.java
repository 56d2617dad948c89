/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;

/** The library's unfinished steps of a close, such as a leave, for which a {@link BlockedClose} waits. Thread-safe. */
public final class CloseSteps {
    private record Step(Context context, Future<?> end) {}

    private final List<Step> steps = new ArrayList<>();

    private CloseSteps() {}

    static CloseSteps of(Vertx vertx) {
        return PerVertx.get(vertx, CloseSteps.class.getName(), CloseSteps.class, CloseSteps::new);
    }

    /** Records a step that has begun, and needs no other context than this one to end. Returns {@code end}. */
    public static <T> Future<T> track(Context context, Future<T> end) {
        of(context.owner()).add(new Step(context, end));
        return end;
    }

    private synchronized void add(Step step) {
        steps.add(step);
        forgetEnded();
    }

    /** {@return the contexts of the unfinished steps} */
    synchronized List<Context> contexts() {
        forgetEnded();
        return steps.stream().map(Step::context).toList();
    }

    /** A listener could not do this, because it may belong to a blocked event loop. */
    private void forgetEnded() {
        steps.removeIf(step -> step.end().isComplete());
    }
}
