/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs programs that end by themselves, such as {@code ip} and {@code kill}. */
public final class Programs {
    private Programs() {}

    /** Returns the standard output and error of a program. Throws an {@link AssertionError} with them unless it succeeds. */
    public static String run(List<String> command) {
        Process process = start(command);
        try {
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            int status = process.onExit().join().exitValue();
            if (status != 0) {
                throw new AssertionError(command + " exited with status " + status + ": " + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether a program is installed and succeeds. */
    static boolean succeeds(String... command) {
        try {
            run(List.of(command));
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
