/* SPDX-License-Identifier: Apache-2.0 */
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.Vertx;

/**
 * A member that offers the service "reports" to {@link ServiceLoad}, on the port in its argument. A response takes 200 ms, so some
 * requests are open at each SIGTERM. It also compiles against the previous release.
 */
public class ServiceProvider {
    public static void main(String[] arguments) {
        Vertx vertx = Vertx.vertx();
        ShutdownHook.install(vertx);
        vertx.deployVerticle(new GossipVerticle(GossipOptions.ofProcess())).await();
        vertx.deployVerticle(context -> vertx.createHttpServer()
                        .requestHandler(request -> vertx.setTimer(200, timer -> request.response().end("done")))
                        .listen(Integer.parseInt(arguments[0]), "127.0.0.1")
                        .compose(server -> ServiceRegistry.create(vertx).offer("reports", server)))
                .await();
    }
}
