/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.balancing;

import io.vertx.core.json.JsonObject;

/**
 * The results of the requests of one contestant in one row.
 *
 * @param failed includes those that hung
 * @param hung the requests that had not ended well after the load
 * @param p99Millis the 99th percentile of the successful requests
 * @param sharePercent how many of the requests in the last quarter of the load were answered by provider 0
 */
record Outcome(int requests, int failed, int hung, long p99Millis, int sharePercent) {
    static Outcome fromJson(JsonObject json) {
        return new Outcome(
                json.getInteger("requests"),
                json.getInteger("failed"),
                json.getInteger("hung"),
                json.getLong("p99"),
                json.getInteger("share"));
    }

    JsonObject toJson() {
        return JsonObject.of(
                "requests", requests, "failed", failed, "hung", hung, "p99", p99Millis, "share", sharePercent);
    }

    /** Adds another run, and keeps the higher latency and share. */
    Outcome plus(Outcome other) {
        return new Outcome(
                requests + other.requests,
                failed + other.failed,
                hung + other.hung,
                Math.max(p99Millis, other.p99Millis),
                Math.max(sharePercent, other.sharePercent));
    }
}
