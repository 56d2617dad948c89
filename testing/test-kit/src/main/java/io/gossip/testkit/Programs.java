/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Runs programs that end by themselves, such as {@code ip} and {@code kill}. */
public final class Programs {
    /** The timeout of a program that does next to no work. */
    static final Duration SHORT = Duration.ofSeconds(Waiting.TIMEOUT_SECONDS);

    private Programs() {}

    /** Returns the standard output and error of a program. Throws an {@link AssertionError} unless it succeeds within an hour. */
    public static String run(List<String> command) {
        return run(command, Duration.ofHours(1));
    }

    /** Kills the program at the timeout, or when this thread is interrupted. */
    static String run(List<String> command, Duration timeout) {
        Process process = start(command);
        // Reading from a pipe has no timeout, and ignores interrupts.
        FutureTask<String> reading = new FutureTask<>(() -> {
            process.getOutputStream().close();
            byte[] bytes = process.getInputStream().readAllBytes();
            process.waitFor();
            return new String(bytes, StandardCharsets.UTF_8).strip();
        });
        Thread reader = new Thread(reading, command.get(0));
        reader.setDaemon(true);
        reader.start();
        try {
            String output = Waiting.result(timeout, command.toString(), reading);
            if (process.exitValue() != 0) {
                throw new AssertionError(command + " exited with status " + process.exitValue() + ": " + output);
            }
            return output;
        } finally {
            if (process.isAlive()) {
                List<ProcessHandle> descendants = process.descendants().toList();
                process.toHandle().destroyForcibly();
                descendants.forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    /** Returns whether a program is installed and succeeds. */
    static boolean succeeds(String... command) {
        try {
            run(List.of(command), SHORT);
            return true;
        } catch (AssertionError | UncheckedIOException e) {
            return false;
        }
    }

    static Process start(List<String> command) {
        try {
            return new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
