/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.transport.internal.persistence.MemoryImage;
import io.gossip.transport.store.MemberRecord;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The records that could be read from a log, and the damage that was found.
 *
 * @param image the state that results from all intact records
 * @param format the format that the first line declares
 * @param damagedLines the number of complete lines that hold no valid record
 * @param truncatedBytes the length of an invalid last line without a line feed, which an interrupted and therefore
 *     unacknowledged write leaves
 */
record ParsedStateLog(MemoryImage image, Format format, long damagedLines, long truncatedBytes) {
    /** The first line of a log. */
    static final byte[] HEADER = "gossip-member 1\n".getBytes(StandardCharsets.US_ASCII);

    private static final String MAGIC = "gossip-member ";

    /** The mark that some editors put at the start of a UTF-8 file. */
    private static final String BYTE_ORDER_MARK = "\ufeff";

    private static final byte[] UTF_16_LITTLE = {(byte) 0xff, (byte) 0xfe};
    private static final byte[] UTF_16_BIG = {(byte) 0xfe, (byte) 0xff};

    /** The maximum line length, far above any record. Without it, a file without line feeds could fill the heap. */
    private static final int MAX_LINE_BYTES = 16 << 20;

    /** The format that the first line of a log declares. */
    enum Format {
        /** The format of this release. */
        KNOWN,
        /** The format of a later release. */
        LATER,
        /** The first line is not a valid header. */
        UNREADABLE
    }

    static ParsedStateLog of(InputStream file) throws IOException {
        InputStream in = utf8(new BufferedInputStream(file, 1 << 16));
        MemoryImage image = new MemoryImage();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        nextLine(in, line);
        Format format = format(line.toString(StandardCharsets.UTF_8));
        if (format == Format.LATER) {
            return new ParsedStateLog(image, format, 0, 0);
        }
        long damaged = 0;
        long truncated = 0;
        for (boolean isTerminated = true; isTerminated; ) {
            isTerminated = nextLine(in, line);
            Optional<MemberRecord> record = RecordLineCodec.read(line.toByteArray());
            record.ifPresent(image::add); // also without a line feed, which an editor may have removed
            if (record.isEmpty() && isTerminated) {
                damaged += line.size() > 0 ? 1 : 0;
            } else if (record.isEmpty()) {
                truncated = line.size();
            }
        }
        return new ParsedStateLog(image, format, damaged, truncated);
    }

    /** Converts the input to UTF-8 if it starts with a UTF-16 byte order mark, as some Windows editors save it. */
    private static InputStream utf8(InputStream in) throws IOException {
        in.mark(2);
        byte[] start = in.readNBytes(2);
        in.reset();
        boolean utf16 = Arrays.equals(start, UTF_16_LITTLE) || Arrays.equals(start, UTF_16_BIG);
        return utf16
                ? new ByteArrayInputStream(
                        new String(in.readAllBytes(), StandardCharsets.UTF_16).getBytes(StandardCharsets.UTF_8))
                : in;
    }

    /** Returns whether the log has damage that an operator should inspect. */
    boolean isDamaged() {
        return format == Format.UNREADABLE || damagedLines > 0;
    }

    private static Format format(String firstLine) {
        String text = firstLine.startsWith(BYTE_ORDER_MARK) ? firstLine.substring(1) : firstLine;
        if (text.equals(MAGIC + 1)) {
            return Format.KNOWN;
        }
        return text.matches(MAGIC + "[1-9][0-9]{0,8}") ? Format.LATER : Format.UNREADABLE;
    }

    /**
     * Reads a line without its terminator and trailing spaces, and returns {@code false} if the file ends before a
     * terminator. A line feed and a carriage return both end a line: neither occurs inside the JSON, and CRLF merely
     * yields an empty line.
     */
    private static boolean nextLine(InputStream in, ByteArrayOutputStream line) throws IOException {
        line.reset();
        int pendingSpaces = 0;
        for (int b = in.read(); b >= 0; b = in.read()) {
            if (b == '\n' || b == '\r') {
                return true;
            }
            if (b == ' ') {
                pendingSpaces++;
                continue;
            }
            for (; pendingSpaces > 0 && line.size() < MAX_LINE_BYTES; pendingSpaces--) {
                line.write(' ');
            }
            pendingSpaces = 0;
            if (line.size() < MAX_LINE_BYTES) {
                line.write(b);
            }
        }
        return false;
    }
}
