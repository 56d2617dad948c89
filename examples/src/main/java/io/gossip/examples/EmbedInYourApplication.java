/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.transport.ShutdownHook;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.RequestOptions;
import io.vertx.ext.web.Router;

/** An application that offers and calls a service, prints membership changes, and serves the HTTP API. */
public final class EmbedInYourApplication extends VerticleBase {
    /** Runs until the process is stopped. */
    public static void main(String[] args) {
        Vertx vertx = Vertx.vertx(); // or use your application's instance
        ShutdownHook.install(vertx);
        try {
            vertx.deployVerticle(new EmbedInYourApplication()).await();
        } catch (Exception failure) {
            System.err.println(failure.getMessage());
            System.exit(1);
        }
    }

    @Override
    public Future<?> start() {
        vertx.eventBus().<MembersPublication>localConsumer("gossip.members", message -> {
            MembersPublication change = message.body();
            change.dead().forEach(member -> System.out.println("dead: " + member.nodeId()));
            change.left().forEach(member -> System.out.println("left: " + member.nodeId()));
            System.out.println("live: "
                    + change.liveNodes().stream().map(NodeIdentity::nodeId).toList());
        });
        GossipVerticle member = new GossipVerticle();
        ServiceRegistry services = ServiceRegistry.create(vertx);
        return vertx.deployVerticle(new GossipWebVerticle())
                .compose(deployed -> vertx.deployVerticle(member))
                .compose(deployed -> GossipService.create(vertx, "gossip").set("color", "red"))
                .compose(written -> serve(member.node().self()))
                .compose(server -> services.offer("greeter", server))
                .onSuccess(offer -> keepCalling(services.balancedClient("greeter")));
    }

    private Future<HttpServer> serve(NodeIdentity self) {
        Router router = Router.router(vertx);
        router.get("/hello").handler(request -> request.end("hello from " + self.nodeId()));
        return vertx.createHttpServer()
                .requestHandler(router)
                .listen(Integer.getInteger("port", 0), self.gossipAddress().host());
    }

    private void keepCalling(HttpClient greeter) {
        RequestOptions hello = new RequestOptions().setURI("/hello").setTimeout(5_000);
        vertx.setPeriodic(
                3_000,
                timer -> greeter.request(hello)
                        .compose(request -> request.send().compose(HttpClientResponse::body))
                        .onComplete(System.out::println, failure -> System.out.println("the call failed: " + failure)));
    }
}
