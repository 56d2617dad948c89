/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import io.gossip.cli.console.CommandStreams;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** A streaming command that runs on a background thread until it is closed. */
final class BackgroundCommand implements AutoCloseable {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Thread thread;

    BackgroundCommand(String... arguments) {
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        CommandStreams streams = new CommandStreams(InputStream.nullInputStream(), out, out);
        thread = new Thread(() -> CommandTreeBuilder.execute(streams, arguments), "following");
        thread.start();
    }

    /** Waits until the output contains the text. */
    void await(String text) {
        LocalNode.await("'" + text + "' in " + this, () -> toString().contains(text));
    }

    /** Waits until the last line starts with the text. */
    void awaitLast(String text) {
        LocalNode.await(
                "last '" + text + "' in " + this,
                () -> toString()
                        .substring(toString().stripTrailing().lastIndexOf('\n') + 1)
                        .startsWith(text));
    }

    /**
     * Repeats an action until the output contains the text, because the test cannot know when the command has
     * subscribed.
     */
    void awaitAfter(Runnable cause, String text) {
        LocalNode.await("'" + text + "' in " + this, () -> {
            cause.run();
            return toString().contains(text);
        });
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            thread.join(60_000);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        if (thread.isAlive()) {
            throw new AssertionError("still following after an interrupt, printed: " + this);
        }
    }

    @Override
    public String toString() {
        return printed.toString(StandardCharsets.UTF_8);
    }
}
