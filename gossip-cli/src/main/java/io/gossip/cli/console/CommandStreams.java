/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * The input and output streams of a command.
 *
 * @param in standard input
 * @param out standard output, for results
 * @param err standard error, for errors and notices
 */
public record CommandStreams(InputStream in, PrintStream out, PrintStream err) {
    /** {@return the streams of this process, which write UTF-8 regardless of the locale} */
    public static CommandStreams ofProcess() {
        return new CommandStreams(
                System.in,
                PipeAwareStandardOutput.ofProcess(),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    }

    /** Prints text that includes its final newline. */
    public void print(String text) {
        out.print(text);
        out.flush();
    }

    /** Prints one line. */
    public void line(String text) {
        print(text + "\n");
    }

    /** Prints a JSON document without characters that a terminal would interpret. */
    public void json(String document) {
        line(TextTable.visibleJson(document));
    }

    /** Prints an error or a notice on standard error, as one line and with credentials redacted. */
    public void printError(String line) {
        err.print("gossip: " + FailureMessageFormatter.brief(ErrorMessageSecretRedactor.of(line)) + "\n");
        err.flush();
    }
}
