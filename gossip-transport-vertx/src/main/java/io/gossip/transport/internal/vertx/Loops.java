/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.vertx;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Asynchronous loops of any length. A method that calls itself in {@code compose} builds a chain of futures, whose completion
 * overflows the stack after about a thousand turns, and then never reaches the caller.
 */
public final class Loops {
    private Loops() {}

    /** Runs a step, which gets its number from 0, until it has a result or fails. The loop completes on the first step's context. */
    public static <T> Future<T> until(LongFunction<Future<Optional<T>>> step) {
        return step.apply(0).compose(first -> {
            if (first.isPresent()) {
                return Future.succeededFuture(first.get());
            }
            Promise<T> result = Promise.promise();
            resume(step, 1, result);
            return result.future();
        });
    }

    /** Runs a step, which gets its number from 0, for as long as it gives true. */
    public static Future<Void> repeat(LongFunction<Future<Boolean>> step) {
        return until(turn -> step.apply(turn).map(goesOn -> goesOn ? Optional.empty() : Optional.of(turn)))
                .mapEmpty();
    }

    private static <T> void resume(LongFunction<Future<Optional<T>>> step, long firstTurn, Promise<T> result) {
        long turn = firstTurn;
        Future<Optional<T>> last = run(step, turn);
        while (last.succeeded() && last.result().isEmpty()) {
            last = run(step, ++turn);
        }
        long nextTurn = turn + 1;
        last.onFailure(result::fail)
                .onSuccess(value -> value.ifPresentOrElse(result::complete, () -> resume(step, nextTurn, result)));
    }

    /** An exception fails the step. */
    private static <T> Future<T> run(LongFunction<Future<T>> step, long turn) {
        return Future.succeededFuture(turn).compose(step::apply);
    }
}
