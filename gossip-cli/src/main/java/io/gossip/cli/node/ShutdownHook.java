/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.cli.log.LogConfigurator;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Shuts the process down gracefully on SIGINT and SIGTERM. It exits with status 0 if the members have stopped, and
 * with 4 if that has failed or timed out.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class ShutdownHook {
    /** Covers the rest of a slow start, the leave and a hung disk, within the 25 s that our packages give a stop. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /** Not 1, so that a supervisor need not restart a member that was told to leave. */
    private static final int STOP_FAILED = 4;

    private final Thread thread;

    private ShutdownHook(Supplier<? extends CompletionStage<?>> stop) {
        this.thread = new Thread(() -> stopAndHalt(stop), "gossip-shutdown");
    }

    /**
     * Installs the hook.
     *
     * @param stop starts to stop the members; called at most once
     */
    static ShutdownHook install(Supplier<? extends CompletionStage<?>> stop) {
        ShutdownHook hook = new ShutdownHook(stop);
        Runtime.getRuntime().addShutdownHook(hook.thread);
        return hook;
    }

    /**
     * Removes the hook, so that the process can exit with another status. If the shutdown has already begun, this never
     * returns.
     */
    void remove() {
        try {
            Runtime.getRuntime().removeShutdownHook(thread);
        } catch (IllegalStateException alreadyStopping) {
            awaitHalt();
        }
    }

    /**
     * Ends the process as a signal would. It does not block, because the caller may be an event loop that the shutdown
     * needs.
     */
    static void endProcess() {
        new Thread(() -> System.exit(0), "end-process").start();
    }

    /** Blocks until the process is halted, and so never returns. */
    static int awaitHalt() {
        while (true) {
            try {
                Thread.currentThread().join();
            } catch (InterruptedException e) {
                // Only a signal ends the process, so keep waiting.
            }
        }
    }

    private static void stopAndHalt(Supplier<? extends CompletionStage<?>> stop) {
        int status = STOP_FAILED;
        try {
            status = awaitStop(stop, STOP_TIMEOUT);
        } finally {
            System.out.flush();
            LogConfigurator.flushAndStop();
            // Otherwise the JVM would exit with 128 plus the signal number.
            Runtime.getRuntime().halt(status);
        }
    }

    /** Stops the members, and returns the exit status. */
    static int awaitStop(Supplier<? extends CompletionStage<?>> stop, Duration timeout) {
        try {
            stop.get().toCompletableFuture().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return 0;
        } catch (TimeoutException e) {
            log("Graceful shutdown timed out after " + timeout.toSeconds() + " s", e);
        } catch (ExecutionException | InterruptedException | RuntimeException e) {
            log("Graceful shutdown failed: " + FailureMessageFormatter.reason(e), e);
        }
        return STOP_FAILED;
    }

    private static void log(String text, Exception e) {
        System.getLogger(ShutdownHook.class.getName())
                .log(
                        System.Logger.Level.WARNING,
                        text
                                + ". The process exits anyway, and peers may list the member as dead instead of left."
                                + " No action is needed unless this recurs",
                        e);
    }
}
