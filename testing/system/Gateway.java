/* SPDX-License-Identifier: Apache-2.0 */
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeListener;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The application of {@code testing/system/drop-in}, which knows only Vert.x. It uses a map as it starts and exits if that fails, takes
 * {@code nodeLeft} as final, and never closes Vert.x.
 */
public final class Gateway {
    public static void main(String[] args) {
        Vertx.builder()
                .buildClustered()
                .compose(vertx -> vertx.sharedData()
                        .<String, String>getAsyncMap("roster")
                        .compose(roster -> enrol(vertx, roster, args[0]).compose(listed -> serve(vertx, roster)))
                        .onSuccess(serving -> exchangeTicks(vertx, args[0])))
                .onSuccess(started -> System.out.println("ready"))
                .onFailure(failure -> {
                    failure.printStackTrace();
                    System.exit(1);
                });
    }

    private static Future<Void> enrol(Vertx vertx, AsyncMap<String, String> roster, String name) {
        ClusterManager manager = ((VertxInternal) vertx).clusterManager();
        manager.nodeListener(new NodeListener() {
            @Override
            public void nodeAdded(String nodeId) {}

            @Override
            public void nodeLeft(String nodeId) {
                roster.remove(nodeId).onFailure(Throwable::printStackTrace);
            }
        });
        System.out.println("enrolling");
        return roster.put(manager.getNodeId(), name);
    }

    private static Future<?> serve(Vertx vertx, AsyncMap<String, String> roster) {
        return vertx.createHttpServer()
                .requestHandler(request -> {
                    Future<String> body = request.path().equals("/roster")
                            ? roster.values().map(names -> String.join(" ", new TreeSet<>(names)))
                            : vertx.sharedData()
                                    .getCounter("calls")
                                    .compose(Counter::incrementAndGet)
                                    .map(Object::toString);
                    body.otherwise(Throwable::toString).onSuccess(request.response()::end);
                })
                .listen(8080, "127.0.0.1");
    }

    private static void exchangeTicks(Vertx vertx, String name) {
        Map<String, Long> latest = new HashMap<>();
        vertx.eventBus().<JsonArray>consumer("ticks", message -> {
            String sender = message.body().getString(0);
            long tick = message.body().getLong(1);
            Long former = latest.put(sender, tick);
            System.out.println((former == null || tick == former + 1 ? "tick " : "gap ") + sender + " " + tick);
        });
        AtomicLong ticks = new AtomicLong();
        vertx.setPeriodic(500, timer -> vertx.eventBus().publish("ticks", JsonArray.of(name, ticks.incrementAndGet())));
    }
}
