/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Vertx;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Closes Vert.x when the JVM shuts down, as on SIGTERM, so that its members leave the cluster gracefully. If the application has
 * already begun to close Vert.x, the hook waits for that. It waits only 1 s if the application then calls {@link System#exit} in a
 * verticle or on an event loop, because that call blocks the close.
 *
 * <p>The hook has a time limit, because Vert.x cannot close while an event loop is blocked. A verticle that calls {@link System#exit}
 * blocks its loop until the hooks have ended, so a hook without a limit would keep the process running for ever. At the limit, the hook
 * logs a warning and lets the process end, which the other members treat as a crash.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class ShutdownHook {
    private static final Logger LOG = VertxAwareLoggerFactory.of(ShutdownHook.class);

    private static final long MAX_LOG_MILLIS = 1_000;

    /** The time that the other threads get for their part of a close that cannot end. */
    private static final long BLOCKED_CLOSE_MILLIS = 1_000;

    private ShutdownHook() {}

    /**
     * Installs a hook with a time limit of 70 s. That covers a graceful leave beside silent members: 5 s for the consumers, 10 s for
     * the singletons, 10 s for unsent messages, and 30 s for the Raft vote and the map entries.
     *
     * @param vertx the instance to close; not null
     * @throws IllegalStateException if the JVM is already shutting down
     */
    public static void install(Vertx vertx) {
        install(vertx, Duration.ofSeconds(70));
    }

    /**
     * Installs a hook.
     *
     * @param vertx the instance to close; not null
     * @param limit how long the JVM waits for {@link Vertx#close()}; 1 ms to 1 day
     * @throws IllegalArgumentException if the limit is out of range
     * @throws IllegalStateException if the JVM is already shutting down
     */
    public static void install(Vertx vertx, Duration limit) {
        Objects.requireNonNull(vertx, "vertx");
        if (limit.compareTo(Duration.ofMillis(1)) < 0 || limit.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(
                    "The time limit of the shutdown hook must be between 1 ms and 1 day, but is " + limit);
        }
        // A second close() succeeds at once, so only the end of the event loops shows that the members have left.
        CompletableFuture<Void> ended = new CompletableFuture<>();
        PerVertx.onEnd(vertx, () -> ended.complete(null));
        Runtime.getRuntime().addShutdownHook(new Thread("gossip-shutdown") {
            private boolean exitBlocksClose;

            /** The JVM starts its hooks on the thread that has called exit. */
            @Override
            public synchronized void start() {
                exitBlocksClose = PerVertx.isCloseWaitingForCaller(vertx);
                super.start();
            }

            @Override
            public void run() {
                if (exitBlocksClose) {
                    close(
                            vertx,
                            ended,
                            Math.min(limit.toMillis(), BLOCKED_CLOSE_MILLIS),
                            "System.exit blocks a thread of Vert.x, so call it when the future of close() has completed");
                } else {
                    close(
                            vertx,
                            ended,
                            limit.toMillis(),
                            "Check for a blocked event loop or a slow stop(), or raise the limit of ShutdownHook.install");
                }
            }
        });
    }

    private static void close(Vertx vertx, CompletableFuture<Void> ended, long limitMillis, String remedy) {
        try {
            // close() runs some close hooks on the calling thread, and they can block too.
            CompletableFuture.supplyAsync(vertx::close, task -> new Thread(task, "gossip-close").start())
                    .thenCompose(closing -> closing.toCompletionStage())
                    .thenCompose(closed -> ended)
                    .get(limitMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            String text = "Vert.x did not close within " + limitMillis + " ms. The process ends anyway, so data that"
                    + " only this member has may be lost. " + remedy;
            logBriefly(() -> LOG.log(Level.WARNING, text));
        } catch (ExecutionException e) {
            logBriefly(() -> LOG.log(Level.WARNING, "Vert.x failed to close. The process ends anyway", e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Logging can block for ever too, on a full pipe or on the lock of an appender. */
    private static void logBriefly(Runnable logging) {
        Thread thread = new Thread(logging, "gossip-shutdown-log");
        thread.setDaemon(true);
        thread.start();
        try {
            thread.join(MAX_LOG_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
