/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The JSON form of a member's problems, which is the same in the health check and in the HTTP API. */
public final class ClusterManagerProblemsJson {
    private ClusterManagerProblemsJson() {}

    /** {@return one object per problem, with the fields {@code kind}, {@code down} and {@code message}} */
    public static JsonArray problems(List<Problem> found) {
        JsonArray problems = new JsonArray();
        found.forEach(problem -> problems.add(new JsonObject()
                .put("kind", problem.kind().label())
                .put("down", problem.kind().isDown())
                .put("message", problem.message())));
        return problems;
    }
}
