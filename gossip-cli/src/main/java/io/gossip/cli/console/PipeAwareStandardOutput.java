/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * The standard output of the process, encoded as UTF-8 regardless of the locale.
 *
 * <p>The JVM ignores SIGPIPE, and {@link PrintStream} swallows all errors. This class restores the behaviour that a
 * shell expects. If the disk is full, the command ends with an {@link OutputWriteError}. If the reader closes the pipe, a
 * finite command runs to completion and keeps its exit status, and a streaming command exits.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class PipeAwareStandardOutput extends PrintStream {
    private final RawOutput bytes;

    private PipeAwareStandardOutput(RawOutput bytes) {
        super(bytes, true, StandardCharsets.UTF_8);
        this.bytes = bytes;
    }

    /** {@return the standard output of this process; call this only once} */
    public static PipeAwareStandardOutput ofProcess() {
        return new PipeAwareStandardOutput(new RawOutput());
    }

    /**
     * Marks the command as streaming. The process exits with status 0 as soon as the reader closes, even while the
     * command has nothing to print.
     *
     * @param out the command's output; the call has no effect unless it is standard output
     */
    public static void exitWhenReaderCloses(PrintStream out) {
        if (out instanceof PipeAwareStandardOutput standard && !standard.bytes.streaming) {
            standard.bytes.streaming = true;
            Thread watch = new Thread(PipeAwareStandardOutput::exitWithoutReader, "output-reader");
            watch.setDaemon(true);
            watch.start();
        }
    }

    private static void exitWithoutReader() {
        if (ClosedPipeDetector.awaitReaderClosed()) {
            System.exit(0);
        }
    }

    private static final class RawOutput extends OutputStream {
        private final FileOutputStream file = new FileOutputStream(FileDescriptor.out);
        private volatile boolean streaming;
        private volatile boolean readerClosed;

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] from, int offset, int length) {
            if (readerClosed) {
                return;
            }
            try {
                file.write(from, offset, length);
            } catch (IOException failure) {
                readerClosed = ClosedPipeDetector.isReaderClosed(failure);
                if (streaming || !readerClosed) {
                    throw new OutputWriteError(failure, readerClosed);
                }
            }
        }
    }
}
