/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.PipeAwareStandardOutput;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Repeats a command's action, and retries temporary failures once the action has succeeded. Only the first of
 * consecutive failures is reported. The loop ends when the thread is interrupted or the reader of standard output closes.
 */
final class WatchModeRetryLoop {
    private final CommandStreams streams;
    private Duration retryDelay = Duration.ofSeconds(1);

    WatchModeRetryLoop(CommandStreams streams) {
        this.streams = streams;
    }

    /**
     * Runs the loop.
     *
     * @return the exit status, once the thread is interrupted
     * @throws CommandException if the action fails before its first success, or fails permanently
     */
    int run(Runnable attempt) {
        PipeAwareStandardOutput.exitWhenReaderCloses(streams.out());
        boolean hasSucceeded = false;
        boolean failing = false;
        while (!Thread.currentThread().isInterrupted()) {
            try {
                attempt.run();
                hasSucceeded = true;
                failing = false;
            } catch (CommandException failure) {
                if (Thread.currentThread().isInterrupted()) {
                    break;
                }
                if (!hasSucceeded || !failure.isRetryable()) {
                    throw failure;
                }
                if (!failing) {
                    streams.printError(failure.getMessage() + " (retrying)");
                }
                failing = true;
                pause();
            }
        }
        return AbstractHttpApiCommand.DONE;
    }

    /** Waits for the retry delay, or until the thread is interrupted. */
    void pause() {
        LockSupport.parkNanos(retryDelay.toNanos());
    }

    /** Sets the retry delay. */
    void setDelay(Duration value) {
        retryDelay = value;
    }
}
