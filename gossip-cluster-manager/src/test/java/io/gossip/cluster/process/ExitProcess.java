/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.process;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.consistent.ConsistentData;
import io.gossip.testkit.MemberProgram;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** The application of {@link ExitHandoverIT}. It does not close Vert.x unless it is told to install a hook of its own. */
public final class ExitProcess {
    private final Vertx vertx = Vertx.builder()
            .withClusterManager(new GossipClusterManager())
            .buildClustered()
            .await();
    private final Counter counter = vertx.sharedData().getCounter("rounds").await();
    private final AsyncMap<Long, String> sessions =
            vertx.sharedData().<Long, String>getAsyncMap("vertx-web.sessions").await();

    private ExitProcess() {}

    /** Takes its settings from system properties. */
    public static void main(String[] args) throws IOException {
        MemberProgram.haltOnFailure();
        ExitProcess process = new ExitProcess();
        process.counter.get().await();
        MemberProgram.serve(new JsonObject(), Runnable::run, process::execute);
    }

    private Future<JsonObject> execute(JsonObject command) {
        switch (command.getString("command")) {
            case "hook" -> {
                Lock held = vertx.sharedData().getLock("job").await();
                Runtime.getRuntime().addShutdownHook(new Thread(() -> drain(held, command.getInteger("seconds"))));
            }
            case "exit" -> vertx.runOnContext(now -> System.exit(7));
            default -> {
                return counter.get()
                        .compose(rounds ->
                                sessions.size().map(size -> JsonObject.of("rounds", rounds, "sessions", size)));
            }
        }
        return Future.succeededFuture(new JsonObject());
    }

    private void drain(Lock held, int seconds) {
        while (ConsistentData.of(vertx).status().await().isVoter()) {
            work();
        }
        long startNanos = System.nanoTime();
        do {
            work();
        } while (System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(seconds));
        held.release();
        vertx.close().await();
        System.err.println("The application has drained");
    }

    private void work() {
        Lock lock = vertx.sharedData().getLockWithTimeout("round", 60_000).await();
        sessions.put(counter.incrementAndGet().await(), "logged in").await();
        lock.release();
        vertx.timer(100).await();
    }
}
