/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The event bus queues the messages of all senders behind the lookup of an address, which completes on the context that began it. */
class LookupOrderIT {
    private final Vertx vertx = result(Vertx.builder()
            .withClusterManager(new GossipClusterManager(new GossipNodeOptions().setListenAddress("127.0.0.1:0")))
            .buildClustered());
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

    @AfterEach
    void close() {
        resumed.complete(true);
        result(vertx.close());
    }

    @Test
    void aSenderKeepsItsOrderIfTheConsumerIsReplacedDuringTheLookupOfABusyContext() {
        EventBus bus = vertx.eventBus();
        Context busy = worker();
        Context sender = worker();
        MessageConsumer<String> former = bus.consumer("orders", message -> {});
        result(former.completion());
        result(bus.consumer("echo", message -> message.reply("")).completion());
        Promise<Void> lookingUp = Promise.promise();
        busy.runOnContext(ignored -> {
            bus.send("orders", "other");
            lookingUp.complete();
            resumed.join();
        });
        result(lookingUp.future());

        sendAndSettle(sender, "first");
        result(former.unregister());
        List<String> received = new CopyOnWriteArrayList<>();
        Promise<Void> allReceived = Promise.promise();
        MessageConsumer<String> latter = bus.consumer("orders", message -> {
            received.add(message.body());
            if (received.size() == 3) {
                allReceived.complete();
            }
        });
        result(latter.completion());
        sendAndSettle(sender, "second");
        resumed.complete(true);
        result(allReceived.future());

        assertThat(received).containsSubsequence("first", "second");
    }

    /** The round trip to another address gives the message time to overtake. */
    private void sendAndSettle(Context sender, String body) {
        Promise<Void> settled = Promise.promise();
        sender.runOnContext(ignored -> {
            vertx.eventBus().send("orders", body);
            vertx.eventBus().request("echo", "").<Void>mapEmpty().onComplete(settled);
        });
        result(settled.future());
    }

    private Context worker() {
        Promise<Context> deployed = Promise.promise();
        result(vertx.deployVerticle(
                context -> {
                    deployed.complete(context);
                    return Future.succeededFuture();
                },
                new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
        return result(deployed.future());
    }
}
