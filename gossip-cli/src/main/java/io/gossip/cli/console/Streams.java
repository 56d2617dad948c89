/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import io.gossip.config.internal.text.Redaction;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Where a command reads and writes.
 *
 * @param in standard input
 * @param out what was asked for
 * @param err complaints
 */
public record Streams(InputStream in, PrintStream out, PrintStream err) {
    /** {@return those of the process, writing UTF-8 whatever the locale says} */
    public static Streams ofProcess() {
        return new Streams(
                System.in,
                StandardOutput.ofProcess(),
                new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8));
    }

    /** Prints text that ends with a line end. */
    public void print(String text) {
        out.print(text);
        out.flush();
    }

    /** Prints one line. */
    public void line(String text) {
        print(text + "\n");
    }

    /** Tells people something on standard error, in one line and without credentials. */
    public void remark(String line) {
        err.print("gossip: " + Failures.brief(Redaction.of(line)) + "\n");
        err.flush();
    }
}
