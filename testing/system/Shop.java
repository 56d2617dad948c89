/* SPDX-License-Identifier: Apache-2.0 */
import io.gossip.cluster.ClusterHealthCheck;
import io.gossip.cluster.GossipClusterManager;
import io.gossip.cluster.GossipSessionStore;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import io.vertx.ext.healthchecks.HealthChecks;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.healthchecks.HealthCheckHandler;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The application of {@code testing/system/checklist}, which follows the manual of the previous release and is compiled against it.
 *
 * <p>{@code POST /buy} calls the service "stock", takes an order number from a counter, appends to a ledger under a lock, and counts the
 * purchase in the session. It responds with that count, the order number and the provider's address. {@code GET /ledger} lists the order
 * numbers, {@code GET /purchases} only reads the session, and {@code GET /library} tells where the cluster manager was loaded from.
 *
 * <p>Each member also publishes a catalog by gossip. {@code GET /catalogs} lists the edition that this member has of each live member's
 * catalog, and {@code GET /malformed} counts the datagrams that it could not decode, by their error.
 */
public final class Shop {
    private Shop() {}

    public static void main(String[] arguments) {
        Vertx.builder()
                .withClusterManager(new GossipClusterManager())
                .buildClustered()
                .onSuccess(ShutdownHook::install)
                .compose(vertx -> vertx.deployVerticle(new GossipVerticle(GossipOptions.ofProcess()))
                        .compose(id -> vertx.deployVerticle(context -> offerStock(vertx)))
                        .compose(id -> vertx.deployVerticle(context -> serve(vertx))))
                .onFailure(failure -> {
                    failure.printStackTrace();
                    System.exit(1);
                });
    }

    /** A response takes 50 ms, so some requests are open at each SIGTERM. */
    private static Future<?> offerStock(Vertx vertx) {
        return vertx.createHttpServer()
                .requestHandler(request -> vertx.setTimer(50, timer -> request.response().end(request.localAddress().host())))
                .listen(8081)
                .compose(server -> ServiceRegistry.create(vertx).offer("stock", server));
    }

    private static Future<?> serve(Vertx vertx) {
        SharedData data = vertx.sharedData();
        HttpClient stock = ServiceRegistry.create(vertx).balancedClient("stock");
        SessionHandler sessions = SessionHandler.create(GossipSessionStore.create(vertx));
        HealthChecks ready = HealthChecks.create(vertx).register("cluster-health", ClusterHealthCheck.createProcedure(vertx));

        GossipService gossip = GossipService.create(vertx, "gossip");
        vertx.setPeriodic(250, timer -> gossip.set("catalog", catalog(System.currentTimeMillis()))
                .onFailure(failure -> System.out.println("the catalog was not published: " + failure)));

        Router router = Router.router(vertx);
        router.get("/readiness").handler(HealthCheckHandler.createWithHealthChecks(ready));
        router.get("/ledger").handler(request -> respond(request, readLedger(data)));
        router.get("/catalogs").handler(request -> respond(request, readEditions(gossip)));
        router.get("/malformed").handler(request -> respond(request, gossip.status().map(status -> status.stats().refused().toString())));
        router.get("/library").handler(request -> request.end(
                GossipClusterManager.class.getProtectionDomain().getCodeSource().getLocation().getPath()));
        router.get("/purchases").handler(sessions).handler(request -> request.end("" + request.session().<Integer>get("purchases")));
        router.post("/buy").handler(sessions).handler(request -> respond(request, reserve(stock)
                .compose(provider -> data.getCounter("orders")
                        .compose(Counter::incrementAndGet)
                        .compose(order -> data.withLock("ledger", () -> append(data, order))
                                .compose(appended -> countPurchase(request, sessions))
                                .map(purchases -> purchases + " " + order + " " + provider)))));
        return vertx.createHttpServer().requestHandler(router).listen(8080);
    }

    /** Returns about 6 kB of text that compresses well, and whose first line is the edition. */
    private static String catalog(long edition) {
        return IntStream.range(100, 300)
                .mapToObj(article -> "article " + article + " costs " + edition * article % 9_973 + " cents")
                .collect(Collectors.joining("\n", edition + "\n", ""));
    }

    private static Future<String> readEditions(GossipService gossip) {
        return gossip.snapshot().map(picture -> picture.liveMembers().stream()
                .flatMap(member -> member.value("catalog").stream())
                .map(Shop::editionOf)
                .collect(Collectors.joining("\n")));
    }

    private static String editionOf(String catalog) {
        String edition = catalog.lines().findFirst().orElseThrow();
        if (!catalog.equals(catalog(Long.parseLong(edition)))) {
            throw new IllegalStateException("The catalog of edition " + edition + " is damaged");
        }
        return edition;
    }

    private static Future<?> reserve(HttpClient stock) {
        return stock.request(new RequestOptions().setMethod(HttpMethod.POST).setURI("/reserve").setTimeout(30_000))
                .compose(request -> request.send("").expecting(HttpResponseExpectation.SC_OK).compose(response -> response.body()));
    }

    /** Two holders of the lock would write the same line, so one order would be missing. */
    private static Future<Void> append(SharedData data, long order) {
        return data.<Integer, Long>getAsyncMap("ledger").compose(ledger -> ledger.size().compose(line -> ledger.put(line, order)));
    }

    private static Future<String> readLedger(SharedData data) {
        return data.<Integer, Long>getAsyncMap("ledger")
                .compose(ledger -> ledger.values())
                .map(orders -> orders.stream().map(String::valueOf).collect(Collectors.joining("\n")));
    }

    private static Future<Integer> countPurchase(RoutingContext request, SessionHandler sessions) {
        Integer former = request.session().get("purchases");
        int purchases = former == null ? 1 : former + 1;
        request.session().put("purchases", purchases);
        return sessions.flush(request).map(purchases);
    }

    private static void respond(RoutingContext request, Future<String> body) {
        body.onComplete(request::end, failure -> request.response().setStatusCode(500).end(failure.toString()));
    }
}
