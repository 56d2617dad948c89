/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.ClusterManager;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The program in a {@link MemberJvm}, into which a test plugs its set of commands. It executes one JSON command per line of its standard
 * input, and responds on its standard output. It depends only on Vert.x, so it runs on the jars of every release.
 */
public final class MemberProgram {
    /** The id of the response that reports readiness. */
    static final int READY = 0;

    private MemberProgram() {}

    /**
     * Halts the JVM after an exception in the calling thread, or when the parent process has ended. A member that is starting or is
     * blocked in a command would not notice the end of its input. Watching the parent takes one thread.
     */
    public static void haltOnFailure() {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        ProcessHandle.current().parent().ifPresent(parent -> {
            var _ = parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
        });
    }

    /** Joins with the default options of Vert.x. */
    public static Vertx join(ClusterManager manager) {
        return join(manager, new VertxOptions());
    }

    /** Calls {@link #haltOnFailure}, and starts a clustered Vert.x that leaves gracefully on SIGTERM. */
    public static Vertx join(ClusterManager manager, VertxOptions options) {
        haltOnFailure();
        Vertx vertx = Vertx.builder()
                .with(options)
                .withClusterManager(manager)
                .buildClustered()
                .await();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
        return vertx;
    }

    /** Reports readiness, and executes commands until the test's process ends. It then halts the JVM. */
    public static void serve(JsonObject readiness, Executor executor, Function<JsonObject, Future<JsonObject>> commands)
            throws IOException {
        print(READY, "result", readiness);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            JsonObject command = new JsonObject(line);
            int id = command.getInteger("id");
            executor.execute(() -> Future.succeededFuture(command)
                    .compose(commands)
                    .onSuccess(result -> print(id, "result", result))
                    .onFailure(failure -> print(id, "failure", encode(failure))));
        }
        Runtime.getRuntime().halt(1);
    }

    /** Reports the progress of a command that has not completed. */
    public static void reportProgress(JsonObject command, JsonObject progress) {
        print(command.getInteger("id"), "progress", progress);
    }

    /** Reports an event that belongs to no command. */
    public static void reportEvent(JsonObject event) {
        print(READY, "event", event);
    }

    private static JsonObject encode(Throwable failure) {
        return JsonObject.of("type", failure.getClass().getName(), "message", String.valueOf(failure.getMessage()));
    }

    private static void print(int id, String type, JsonObject body) {
        System.out.println(JsonObject.of("id", id, type, body).encode());
    }
}
