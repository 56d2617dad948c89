/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.status;

import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The two questions that the procedures for vertx-health-check ask {@link Health}. May be used on any thread, and never blocks. */
public enum HealthProbe {
    READINESS,
    LIVENESS;

    /** An answer, whose details have the {@code problems} of a running member, and a {@code cause} where those do not explain it. */
    public record Verdict(boolean up, JsonObject details) {
        /** {@return the data of the status} */
        public JsonObject data(boolean detailed) {
            return detailed ? details : new JsonObject();
        }

        /** {@return a verdict with the same problems that is down for another reason} */
        public Verdict downBecause(String cause) {
            return new Verdict(false, details.copy().put("cause", cause));
        }
    }

    /** {@return the verdict while no member runs, which is no reason to restart the process} */
    public Verdict withoutMember(String cause) {
        return new Verdict(this == LIVENESS, JsonObject.of("cause", cause));
    }

    /** {@return the verdict on the problems of a member} */
    public Future<Verdict> check(GossipNode node) {
        Future<List<Problem>> probed = Health.probe(node);
        // Liveness does not wait, because a pause during the wait would run into the timeout of HealthChecks.
        return (this == LIVENESS ? Future.succeededFuture(Health.problems(node)) : probed)
                .map(problems -> new Verdict(
                        this == LIVENESS ? Health.isAlive(problems) : Health.isReady(problems),
                        JsonObject.of("problems", ClusterManagerProblemsJson.problems(problems))));
    }
}
