/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Reads the lines of an event stream on a dedicated thread. A blocking read from the connection supports neither
 * interrupts nor a timeout, so a member that disappears silently would otherwise block the command forever.
 */
public final class BackgroundLineReader implements AutoCloseable {
    private static final int MAX_QUEUED_LINES = 256;
    private static final long IDLE_TIMEOUT_SECONDS = 60; // members send a comment at least every 15 s
    private static final Optional<String> END = Optional.empty();

    private final InputStream stream;
    private final BlockingQueue<Optional<String>> lines = new ArrayBlockingQueue<>(MAX_QUEUED_LINES);
    private final Thread reader = new Thread(this::read, "event-stream");

    public BackgroundLineReader(InputStream stream) {
        this.stream = stream;
        reader.setDaemon(true);
        reader.start();
    }

    /**
     * Waits for the next line. Returns empty if the stream has ended or is idle for too long, or if the thread is
     * interrupted.
     */
    public Optional<String> next() {
        try {
            Optional<String> line = lines.poll(IDLE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return line == null ? END : line;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return END;
        }
    }

    @Override
    public void close() {
        reader.interrupt(); // it may be blocked on a full queue
        try {
            stream.close();
        } catch (IOException alreadyBroken) {
            // The connection is already broken, so there is nothing to close.
        }
    }

    private void read() {
        try (BufferedReader text = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = text.readLine(); line != null; line = text.readLine()) {
                lines.put(Optional.of(line));
            }
        } catch (IOException broken) {
            // A broken connection is treated like the end of the stream.
        } catch (InterruptedException closed) {
            return;
        }
        try {
            lines.put(END);
        } catch (InterruptedException closed) {
            // The consumer has closed this reader and no longer waits.
        }
    }
}
