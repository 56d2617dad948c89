/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.decode;

import io.gossip.cli.console.PipeAwareStandardOutput;
import io.gossip.cli.console.TextTable;
import io.gossip.config.internal.file.BomAwareTextDecoder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;

/**
 * Decodes one hexadecimal datagram per input line into one line of JSON. A line that cannot be decoded yields an error
 * object.
 */
final class HexLineToJsonDecoder {
    private static final String BAD_HEX = "BAD_HEX";

    private final BufferedReader lines;
    private final PrintStream out;

    HexLineToJsonDecoder(InputStream in, PrintStream out) throws IOException {
        this.lines = new BufferedReader(BomAwareTextDecoder.reader(in));
        this.out = out;
    }

    /** {@return the exit status, which is 0 even if lines are malformed} */
    int run() throws IOException {
        PipeAwareStandardOutput.exitWhenReaderCloses(out);
        StringBuilder pending = new StringBuilder();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            pending.append(TextTable.visibleJson(decode(line))).append('\n');
            // Flush when no input is pending, because the caller may wait for this result before it writes the next
            // line.
            if (pending.length() >= 1 << 16 || !lines.ready()) {
                out.print(pending);
                out.flush();
                pending.setLength(0);
            }
        }
        out.print(pending);
        out.flush();
        return 0;
    }

    private static String decode(String line) {
        try {
            return DatagramJsonConverter.toJson(DatagramJsonConverter.dissect(HexParser.parse(line)))
                    .toString();
        } catch (HexParser.NotHexException e) {
            return DatagramJsonConverter.error(BAD_HEX, e.offset(), String.valueOf(e.getMessage()))
                    .toString();
        }
    }
}
