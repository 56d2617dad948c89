/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.cli.console.OutputWriteError;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs members in the foreground until a signal ends the process. */
final class ForegroundRunner {
    private static final long MAX_STOP_SECONDS = 5;

    private ForegroundRunner() {}

    /**
     * Starts members, prints their startup lines and blocks.
     *
     * @param starter starts the members and returns the lines to print
     * @return never
     * @throws IllegalArgumentException if a member rejects its options
     * @throws CommandException if a member cannot start; all members have been stopped by then
     */
    static int run(CommandStreams streams, Function<InProcessMemberRunner, Future<List<String>>> starter) {
        JvmDnsCacheTtlOverride.shorten();
        InProcessMemberRunner runner = new InProcessMemberRunner();
        ShutdownHook hook = ShutdownHook.install(() -> runner.stop().toCompletionStage());
        try {
            announce(await(starter.apply(runner)), streams);
        } catch (ExecutionException e) {
            stop(runner);
            hook.remove();
            throw toCommandFailure(e.getCause() == null ? e : e.getCause());
        } catch (RuntimeException | Error e) {
            // Otherwise the hook would end the process with status 0.
            stop(runner);
            hook.remove();
            throw e;
        }
        return ShutdownHook.awaitHalt();
    }

    private static void announce(List<String> lines, CommandStreams streams) {
        try {
            streams.out().print(String.join("\n", lines) + "\n");
        } catch (OutputWriteError lost) {
            // A closed standard output must not stop a member that others rely on.
            streams.printError(lost.reason() + ". Only the startup summary was lost, and the member keeps running");
        }
    }

    static RuntimeException toCommandFailure(Throwable failure) {
        for (@Nullable Throwable cause = failure; cause != null; cause = cause.getCause()) {
            // An invalid option that only the start reveals, such as an advertised name that resolves to a wildcard.
            if (cause instanceof IllegalArgumentException invalid) {
                return new IllegalArgumentException(withFlagNames(String.valueOf(invalid.getMessage())), invalid);
            }
        }
        return new CommandException(withFlagNames(FailureMessageFormatter.reason(failure)), failure);
    }

    /** Replaces the Java option names in a library's message with the program's flags. */
    private static String withFlagNames(String message) {
        return message.replaceAll("\\blistenAddress\\b", "--gossip-addr")
                .replaceAll("\\badvertiseAddress\\b", "--advertise-addr")
                .replaceAll("\\bmaxDatagramBytes\\b", "--max-datagram")
                .replaceAll("(set|set another) (gossip-addr|peer-port) ", "$1 --$2 ")
                .replace("set another host or port", "set another --listen-addr");
    }

    private static void stop(InProcessMemberRunner runner) {
        CompletableFuture<Void> stopped = runner.stop().toCompletionStage().toCompletableFuture();
        try {
            stopped.get(MAX_STOP_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            System.getLogger(ForegroundRunner.class.getName())
                    .log(System.Logger.Level.DEBUG, "Cleanup after a failed start did not complete", e);
        }
    }

    private static <T> T await(Future<T> future) throws ExecutionException {
        try {
            return future.toCompletionStage().toCompletableFuture().get();
        } catch (InterruptedException e) {
            throw new CommandException("the command was interrupted before the member had started. Run it again", e);
        }
    }
}
