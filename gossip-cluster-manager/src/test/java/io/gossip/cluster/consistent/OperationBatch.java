/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Runs many operations in a member's process with bounded concurrency, and counts their outcomes. Confined to one context. */
final class OperationBatch {
    /**
     * The outcomes of a batch.
     *
     * @param failures how many operations failed, by the class name of their exception
     * @param messages the first message for each of these classes
     */
    record Result(int succeeded, Map<String, Integer> failures, Map<String, Object> messages) {
        static Result decode(JsonObject json) {
            Map<String, Integer> failures = new TreeMap<>();
            json.getJsonObject("failures").forEach(entry -> failures.put(entry.getKey(), (Integer) entry.getValue()));
            return new Result(
                    json.getInteger("succeeded"),
                    failures,
                    json.getJsonObject("messages").getMap());
        }
    }

    private static final int PROGRESS_INTERVAL = 1_000;

    private final Context context;
    private final int count;
    private final IntFunction<Future<?>> operation;
    private final Runnable progress;
    private final Promise<JsonObject> result = Promise.promise();
    private final JsonObject failures = new JsonObject();
    private final JsonObject messages = new JsonObject();
    private int started;
    private int ended;
    private int succeeded;

    private OperationBatch(Context context, int count, IntFunction<Future<?>> operation, Runnable progress) {
        this.context = context;
        this.count = count;
        this.operation = operation;
        this.progress = progress;
    }

    static Future<JsonObject> run(
            Context context, int count, int concurrency, IntFunction<Future<?>> operation, Runnable progress) {
        OperationBatch batch = new OperationBatch(context, count, operation, progress);
        for (int i = 0; i < concurrency; i++) {
            batch.startNext();
        }
        return batch.result.future();
    }

    private void startNext() {
        if (started < count) {
            operation.apply(started++).onComplete(outcome -> context.runOnContext(now -> end(outcome.cause())));
        }
    }

    private void end(@Nullable Throwable failure) {
        if (failure == null) {
            succeeded++;
        } else {
            String type = failure.getClass().getName();
            failures.put(type, failures.getInteger(type, 0) + 1);
            messages.getMap().putIfAbsent(type, failure.getMessage());
        }
        if (++ended == count) {
            result.complete(JsonObject.of("succeeded", succeeded, "failures", failures, "messages", messages));
        } else if (ended % PROGRESS_INTERVAL == 0) {
            progress.run();
        }
        startNext();
    }
}
