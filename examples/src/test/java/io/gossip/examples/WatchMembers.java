/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ReadyPublication;
import io.gossip.transport.ShutdownHook;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;

class WatchMembers extends VerticleBase {
    static void main() {
        Vertx vertx = Vertx.vertx();
        ShutdownHook.install(vertx); // leaves the cluster at Ctrl-C
        vertx.deployVerticle(new WatchMembers()).onFailure(failure -> {
            failure.printStackTrace();
            System.exit(1);
        });
    }

    @Override
    public Future<?> start() {
        vertx.eventBus().<ReadyPublication>localConsumer("gossip.ready", event -> {
            event.body().removed().forEach(member -> IO.println("removed: " + member.identity()));
            event.body().added().forEach(member -> IO.println("added: " + member.identity()));
        });
        return vertx.deployVerticle(new GossipWebVerticle()).compose(_ -> vertx.deployVerticle(new GossipVerticle()));
    }
}
