/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.gossip.benchmarks.Heap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.handler.SessionHandler;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A member: a web application with clustered sessions, on the cluster manager that is on the class path. {@code /visit} is the
 * measured route, and the others serve the benchmark. It needs only Vert.x, so that it runs on the class path of every side.
 *
 * <p>This class and those that it uses must stay within Java 17, for which the script compiles them for Infinispan.
 */
public final class SessionServer extends VerticleBase {
    static final String HOST = "127.0.0.1";

    static final int VALUE_BYTES = 1_000;
    private static final int CONCURRENT_OPERATIONS = 64;
    private static final String VISITS = "visits";

    private final int port;
    private final Random random;

    private Supplier<Future<JsonObject>> endProbe = () -> Future.failedFuture("no probe is running");
    private long pending;
    private long created;
    private long updated;
    private long longestFillNanos;

    private SessionServer(int port) {
        this.port = port;
        this.random = new Random(port);
    }

    /**
     * Joins the cluster and then opens the HTTP port. The member leaves gracefully on SIGTERM.
     *
     * @param args the HTTP port, followed by {@code browsing} if the member runs a {@code BrowsingServer} instead
     */
    public static void main(String[] args) {
        // Without this, the threads of Vert.x would keep a member alive that has failed to start.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            Runtime.getRuntime().halt(1);
        });
        VertxOptions options = new VertxOptions().setEventBusOptions(new EventBusOptions().setHost(HOST));
        Vertx vertx = Vertx.builder().with(options).buildClustered().await();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
        int port = Integer.parseInt(args[0]);
        vertx.deployVerticle(args.length > 1 ? new BrowsingServer(port) : new SessionServer(port))
                .await();
    }

    @Override
    public Future<?> start() {
        SessionStore store = ClusteredSessionStore.create(vertx);
        SessionHandler sessions = SessionHandler.create(store).setNagHttps(false);
        Router router = Router.router(vertx);
        router.get("/visit").handler(this::begin);
        router.get("/visit")
                .handler(sessions)
                .handler(request -> visit(request, sessions))
                .failureHandler(this::fail);
        router.get("/counters").respond(request -> Future.succeededFuture(counters()));
        router.post("/stored-visits")
                .respond(request -> request.request()
                        .body()
                        .compose(ids ->
                                storedVisits(store, ids.toString().lines().toList())));
        post(router, "/fill", count -> fill(Integer.parseInt(count)));
        post(router, "/maps", count -> createMaps(Integer.parseInt(count)));
        post(router, "/consumers", count -> registerConsumers(Integer.parseInt(count)));
        post(router, "/start-probe", readsStatus -> startProbe(Boolean.parseBoolean(readsStatus)));
        post(router, "/end-probe", empty -> endProbe.get());
        router.get("/size").respond(request -> sessionMap().compose(AsyncMap::size));
        router.get("/members")
                .respond(request -> Future.succeededFuture(
                        ((VertxInternal) vertx).clusterManager().getNodes().size()));
        router.get("/heap").respond(request -> vertx.executeBlocking(Heap::bytesAfterGc));
        router.get("/hazelcast-safe").respond(request -> vertx.executeBlocking(this::isHazelcastSafe));
        return vertx.createHttpServer().requestHandler(router).listen(port, HOST);
    }

    /** Asks whether all partitions and their backups are in place. The other sides lack these classes. */
    private Object isHazelcastSafe() throws ReflectiveOperationException {
        Object result = ((VertxInternal) vertx).clusterManager();
        for (String getter : List.of("getHazelcastInstance", "getPartitionService", "isClusterSafe")) {
            result = result.getClass().getMethod(getter).invoke(result);
        }
        return result;
    }

    private static <T> void post(Router router, String path, Function<String, Future<T>> action) {
        router.post(path).respond(request -> request.request().body().compose(body -> action.apply(body.toString())));
    }

    private void begin(RoutingContext request) {
        pending++;
        request.next();
    }

    /** Responds with the session's id. Without the flush, Vert.x would respond before the store has the change. */
    private void visit(RoutingContext request, SessionHandler sessions) {
        Session session = request.session();
        Integer visits = session.get(VISITS);
        if (visits == null) {
            session.put("cart", randomValue());
        }
        session.put(VISITS, visits == null ? 1 : visits + 1);
        sessions.flush(request).onFailure(request::fail).onSuccess(stored -> {
            pending--;
            if (visits == null) {
                created++;
            } else {
                updated++;
            }
            request.end(session.id());
        });
    }

    private void fail(RoutingContext request) {
        pending--;
        request.next();
    }

    private JsonObject counters() {
        return new JsonObject()
                .put("pending", pending)
                .put("created", created)
                .put("updated", updated)
                .put("longestFillNanos", longestFillNanos)
                .put("threadsStarted", ManagementFactory.getThreadMXBean().getTotalStartedThreadCount())
                .put("jitMillis", ManagementFactory.getCompilationMXBean().getTotalCompilationTime());
    }

    /** Adds up the visits that the store has recorded in these sessions. A missing session adds nothing. */
    private Future<Long> storedVisits(SessionStore store, List<String> ids) {
        long[] sum = {0};
        return repeat(
                        ids.size(),
                        i -> store.get(ids.get(i))
                                .map(session -> sum[0] += session == null ? 0 : session.<Integer>get(VISITS)))
                .map(done -> sum[0]);
    }

    /** Puts entries of a session's size and lifetime directly into the map, which is much faster than visits. */
    private Future<Integer> fill(int count) {
        return sessionMap()
                .compose(map -> repeat(count, i -> timedPut(map, port + "-" + i)))
                .map(count);
    }

    private Future<Void> timedPut(AsyncMap<String, Object> map, String key) {
        long startNanos = System.nanoTime();
        return map.put(key, randomValue(), SessionHandler.DEFAULT_SESSION_TIMEOUT)
                .andThen(done -> longestFillNanos = Math.max(longestFillNanos, System.nanoTime() - startNanos));
    }

    private Future<Integer> createMaps(int count) {
        return repeat(count, i -> vertx.sharedData().getAsyncMap(port + "-" + i).compose(map -> map.put("key", i)))
                .map(count);
    }

    private Future<Integer> registerConsumers(int count) {
        return repeat(
                        count,
                        i -> vertx.eventBus()
                                .consumer(port + "-" + i, message -> {})
                                .completion())
                .map(count);
    }

    private Future<Boolean> startProbe(boolean readsStatus) {
        return sessionMap().map(map -> {
            endProbe = new WriteProbe(
                            vertx,
                            () -> map.put(port + "-0", randomValue(), SessionHandler.DEFAULT_SESSION_TIMEOUT),
                            readsStatus)
                    .start()::end;
            return true;
        });
    }

    private Future<AsyncMap<String, Object>> sessionMap() {
        return vertx.sharedData().getAsyncMap(ClusteredSessionStore.DEFAULT_SESSION_MAP_NAME);
    }

    private Buffer randomValue() {
        byte[] bytes = new byte[VALUE_BYTES];
        random.nextBytes(bytes);
        return Buffer.buffer(bytes);
    }

    /** Runs the operation for each index below {@code count}, a fixed number of them at a time. */
    private Future<?> repeat(int count, IntFunction<Future<?>> operation) {
        return Future.all(IntStream.range(0, CONCURRENT_OPERATIONS)
                .mapToObj(first -> {
                    Promise<Void> done = Promise.promise();
                    continueFrom(first, count, operation, done);
                    return done.future();
                })
                .toList());
    }

    private void continueFrom(int index, int count, IntFunction<Future<?>> operation, Promise<Void> done) {
        if (index >= count) {
            done.complete();
            return;
        }
        operation
                .apply(index)
                .onFailure(done::fail)
                .onSuccess(result -> context.runOnContext(
                        next -> continueFrom(index + CONCURRENT_OPERATIONS, count, operation, done)));
    }
}
