/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import io.gossip.cli.console.CommandStreams;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * The result of running a command.
 *
 * @param status the exit status
 * @param out standard output
 * @param err standard error
 */
public record CommandResult(int status, String out, String err) {
    /** Ends the lines with a line feed on every platform. */
    public CommandResult {
        out = out.replace(System.lineSeparator(), "\n");
        err = err.replace(System.lineSeparator(), "\n");
    }

    /** Runs a command in this JVM. */
    public static CommandResult of(byte[] input, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        CommandStreams streams = new CommandStreams(new ByteArrayInputStream(input), print(out), print(err));
        int status = CommandTreeBuilder.execute(streams, args);
        return new CommandResult(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Runs a command in this JVM without input. */
    public static CommandResult of(String... args) {
        return of(new byte[0], args);
    }

    private static PrintStream print(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }
}
