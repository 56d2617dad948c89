/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.messages;

import io.gossip.benchmarks.HazelcastOnTcp;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The Vert.x event bus, clustered with Hazelcast. A direct message is a request with an empty reply, because a plain
 * send is not acknowledged. A broadcast is a publication, which is never acknowledged.
 */
final class HazelcastEventBus implements MessagingSystem {
    private final List<Vertx> instances = new ArrayList<>();

    HazelcastEventBus(int count) {
        for (int i = 0; i < count; i++) {
            instances.add(Blocking.result(Vertx.builder()
                    .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                    .withClusterManager(HazelcastOnTcp.manager("127.0.0.1", "127.0.0.1"))
                    .buildClustered()));
        }
    }

    @Override
    public String name() {
        return "event bus on Hazelcast";
    }

    @Override
    public void onReceive(Consumer<Buffer> reader) {
        for (int i = 1; i < instances.size(); i++) {
            Vertx vertx = instances.get(i);
            Blocking.result(vertx.eventBus()
                    .<Buffer>consumer("node-" + i, message -> {
                        reader.accept(message.body());
                        message.reply(Buffer.buffer());
                    })
                    .completion());
            Blocking.result(vertx.eventBus()
                    .<Buffer>consumer("all", message -> reader.accept(message.body()))
                    .completion());
        }
    }

    @Override
    public Future<?> direct(int receiver, Buffer payload) {
        return instances.get(0).eventBus().request("node-" + receiver, payload);
    }

    @Override
    public Future<?> broadcast(Buffer payload) {
        instances.get(0).eventBus().publish("all", payload);
        return Future.succeededFuture();
    }

    @Override
    public void close() {
        instances.forEach(vertx -> Blocking.result(vertx.close()));
    }
}
