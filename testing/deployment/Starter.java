/* SPDX-License-Identifier: Apache-2.0 */
import io.gossip.cluster.GossipClusterManager;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.Vertx;

/** An application whose probe is its own port. It logs its first lock, and uses only the API of the last release. */
public class Starter {
    public static void main(String[] arguments) {
        Vertx vertx = Vertx.builder()
                .withClusterManager(new GossipClusterManager())
                .buildClustered()
                .await();
        ShutdownHook.install(vertx);
        vertx.createHttpServer()
                .requestHandler(request -> request.response().end())
                .listen(8080, "0.0.0.0")
                .await();
        vertx.sharedData().getLockWithTimeout("first", 600_000).await().release();
        System.out.println("got a lock");
    }
}
