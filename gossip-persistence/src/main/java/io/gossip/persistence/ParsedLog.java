/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence;

import io.gossip.transport.store.MemberRecord;
import io.gossip.transport.store.MemoryImage;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * What can be read from a log, and what is wrong with it.
 *
 * @param image all records that are whole, in order
 * @param format whether the first line names a format that this version reads
 * @param damagedLines whole lines that hold no record
 * @param cutBytes bytes behind the last line feed that are no record: a write that was interrupted, so that nobody was told it was done
 */
record ParsedLog(MemoryImage image, Format format, long damagedLines, long cutBytes) {
    /** The first line of a log. */
    static final byte[] HEADER = "gossip-member 1\n".getBytes(StandardCharsets.US_ASCII);

    private static final String MAGIC = "gossip-member ";

    /** What some editors put in front of a text in UTF-8. */
    private static final String BYTE_ORDER_MARK = "\ufeff";

    private static final byte[] UTF_16_LITTLE = {(byte) 0xff, (byte) 0xfe};
    private static final byte[] UTF_16_BIG = {(byte) 0xfe, (byte) 0xff};

    /** An entry is far smaller; without a limit, a file without line feeds would fill the heap. */
    private static final int MAX_LINE_BYTES = 16 << 20;

    /** What the first line says. */
    enum Format {
        /** The present one. */
        KNOWN,
        /** One that a later version writes. */
        LATER,
        /** None. */
        UNREADABLE
    }

    static ParsedLog of(InputStream file) throws IOException {
        InputStream in = utf8(new BufferedInputStream(file, 1 << 16));
        MemoryImage image = new MemoryImage();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        nextLine(in, line);
        Format format = format(line.toString(StandardCharsets.UTF_8));
        if (format == Format.LATER) {
            return new ParsedLog(image, format, 0, 0);
        }
        long damaged = 0;
        long cut = 0;
        for (boolean whole = true; whole; ) {
            whole = nextLine(in, line);
            Optional<MemberRecord> record = RecordLineCodec.read(line.toByteArray());
            record.ifPresent(image::add); // with or without a line feed: an editor may have left out the last
            if (record.isEmpty() && whole) {
                damaged += line.size() > 0 ? 1 : 0;
            } else if (record.isEmpty()) {
                cut = line.size();
            }
        }
        return new ParsedLog(image, format, damaged, cut);
    }

    /** Some programs of Windows save text in UTF-16, and say so by its first two bytes. */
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

    /** Whether the file should be looked at by someone. */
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
     * Reads up to a line feed or carriage return, which is left out, as are blanks before it; false if the file ends before one.
     * Neither stands inside of JSON, and between the two of them is an empty line.
     */
    private static boolean nextLine(InputStream in, ByteArrayOutputStream line) throws IOException {
        line.reset();
        int blanks = 0;
        for (int b = in.read(); b >= 0; b = in.read()) {
            if (b == '\n' || b == '\r') {
                return true;
            }
            if (b == ' ') {
                blanks++;
                continue;
            }
            for (; blanks > 0 && line.size() < MAX_LINE_BYTES; blanks--) {
                line.write(' ');
            }
            blanks = 0;
            if (line.size() < MAX_LINE_BYTES) {
                line.write(b);
            }
        }
        return false;
    }
}
