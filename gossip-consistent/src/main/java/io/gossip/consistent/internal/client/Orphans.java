/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.client;

import java.util.ArrayList;
import java.util.List;

/**
 * The writes with {@link WaitLimit#FULL} that were in flight when their session expired. Not thread-safe.
 *
 * <p>An orphan is repeated in that session until the leader reports its original response, or proves that it was never applied. Only
 * with that proof does it move to the next session; any other answer fails it. The queue waits for all orphans, which keeps the
 * writes in order.
 */
final class Orphans {
    private final CallWindow window;

    /** In the order of their numbers. They stay in flight, so the window bounds them. */
    private final List<Call<?>> calls = new ArrayList<>();

    Orphans(CallWindow window) {
        this.window = window;
    }

    void adopt(long endedSession) {
        for (Call<?> call :
                window.calls(call -> call.session() == endedSession && call.deadline.limit() == WaitLimit.FULL)) {
            call.becomeOrphaned();
            calls.add(call);
        }
    }

    boolean awaitsOutcome(Call<?> call) {
        return call.state() == Call.State.ORPHANED && calls.contains(call);
    }

    /** {@return whether the queue may proceed} If all orphans are settled, those that were never applied return to its head. */
    boolean requeueIfSettled() {
        for (Call<?> call : calls) {
            if (call.state() == Call.State.ORPHANED && !call.response.isDone()) {
                return false;
            }
        }
        while (!calls.isEmpty()) {
            Call<?> call = calls.removeLast();
            if (!call.response.isDone()) {
                window.requeue(call);
            }
        }
        return true;
    }

    /** {@return all orphans, which the caller must fail} */
    List<Call<?>> abandon() {
        List<Call<?>> abandoned = List.copyOf(calls);
        calls.clear();
        return abandoned;
    }
}
