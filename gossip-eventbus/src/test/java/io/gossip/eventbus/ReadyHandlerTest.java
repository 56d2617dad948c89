/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static io.gossip.eventbus.Samples.A;
import static io.gossip.eventbus.Samples.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** How a view calls the handlers of the ready members. */
class ReadyHandlerTest {
    @Test
    void aFirstCallThatAwaitsOnAVirtualThreadHoldsUpTheOtherCalls() {
        try (ScriptedNode node = new ScriptedNode()) {
            List<String> calls = new CopyOnWriteArrayList<>();
            Promise<Context> suspended = Promise.promise();
            Promise<Void> resumed = Promise.promise();
            Promise<Void> updated = Promise.promise();
            Waiting.result(node.vertx.deployVerticle(
                    context -> ClusterView.follow(node.vertx).onSuccess(view -> {
                        view.onPublication(publication -> calls.add("publication"));
                        view.onReady(change -> {
                            if (suspended.tryComplete(context)) {
                                resumed.future().await();
                            }
                            change.added().forEach(member -> calls.add("added " + member.values("")));
                            change.updated().forEach(member -> calls.add("updated " + member.values("")));
                            if (!change.updated().isEmpty()) {
                                updated.complete();
                            }
                        });
                    }),
                    new DeploymentOptions().setThreadingModel(ThreadingModel.VIRTUAL_THREAD)));
            Context context = Waiting.result(suspended.future());

            node.publish(Samples.keys(1, A, set("k", "w", 2)));
            context.runOnContext(afterThePublication -> resumed.complete());
            Waiting.result(updated.future());

            assertThat(calls).containsExactly("added {k=v}", "publication", "updated {k=w}");
        }
    }
}
