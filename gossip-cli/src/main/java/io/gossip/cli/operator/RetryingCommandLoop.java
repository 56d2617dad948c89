/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.PipeAwareStandardOutput;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Repeats an action until the thread is interrupted or the reader of standard output closes. After the first success,
 * temporary failures are retried, and only the first of consecutive failures is reported.
 */
final class RetryingCommandLoop {
    private final CommandStreams streams;
    private Duration pause = Duration.ofSeconds(1);

    RetryingCommandLoop(CommandStreams streams) {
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
        LockSupport.parkNanos(pause.toNanos());
    }

    /** Sets the retry delay. */
    void setDelay(Duration value) {
        pause = value;
    }
}
