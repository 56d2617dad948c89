/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.persistence.internal.LogLineReader.Line;
import io.gossip.transport.internal.persistence.MemoryImage;
import io.gossip.transport.store.MemberRecord;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The records that could be read from a log, and the damage that was found.
 *
 * <p>A crash can tear only the last write, which was not acknowledged. It cuts that write short, or leaves some of its sectors
 * unwritten, which then read as zeros. Any other invalid line is damaged, and may have held an acknowledged change.
 *
 * @param image the state that results from all intact records
 * @param format the format that the first line declares
 * @param damagedLines the number of damaged lines, including an invalid header
 * @param firstDamagedLine the number of the first one as an editor shows it, from 1; 0 if there is none
 * @param unwrittenLines the number of lines with unwritten sectors that further lines follow
 * @param truncatedBytes the length of an incomplete last line
 */
record ParsedStateLog(
        MemoryImage image,
        Format format,
        long damagedLines,
        long firstDamagedLine,
        long unwrittenLines,
        long truncatedBytes) {
    /** The first line of a log. */
    static final byte[] HEADER = "gossip-member 1\n".getBytes(StandardCharsets.US_ASCII);

    private static final String MAGIC = "gossip-member ";

    /** The mark that some editors put at the start of a UTF-8 file. */
    private static final String BYTE_ORDER_MARK = "\ufeff";

    private static final byte[] UTF_16_LITTLE = {(byte) 0xff, (byte) 0xfe};
    private static final byte[] UTF_16_BIG = {(byte) 0xfe, (byte) 0xff};

    /** The format that the first line of a log declares. */
    enum Format {
        /** The format of this release. */
        KNOWN,
        /** The format of a later release. */
        LATER,
        /** The file is empty, or its first line is not a valid header. */
        UNREADABLE
    }

    static ParsedStateLog of(InputStream file) throws IOException {
        LogLineReader lines = new LogLineReader(utf8(new BufferedInputStream(file, 1 << 16)));
        MemoryImage image = new MemoryImage();
        Line header = lines.next();
        Format format = header == null ? Format.UNREADABLE : format(new String(header.bytes(), StandardCharsets.UTF_8));
        if (header == null || format == Format.LATER) {
            return new ParsedStateLog(image, format, 0, 0, 0, 0);
        }
        long damaged = format == Format.KNOWN ? 0 : 1;
        long firstDamaged = format == Format.KNOWN ? 0 : header.number();
        long unwritten = 0;
        long truncated = 0;
        boolean isAppended = false; // a compaction is atomic, and ends with the peers
        Line line = lines.next();
        while (line != null) {
            Line next = lines.next();
            Optional<MemberRecord> record = RecordLineCodec.read(line.bytes());
            if (record.isPresent()) { // also without a line feed, which an editor may have removed
                image.add(record.get());
                isAppended |= record.get() instanceof MemberRecord.PeersKnown;
            } else if (next == null && isIncomplete(line)) {
                truncated = line.bytes().length;
            } else if (isAppended && line.hasUnwrittenSector()) {
                unwritten++;
            } else if (damaged++ == 0) {
                firstDamaged = line.number();
            }
            line = next;
        }
        return new ParsedStateLog(image, format, damaged, firstDamaged, unwritten, truncated);
    }

    /** An editor may have added a line feed to an incomplete line, so the end of the JSON counts too. */
    private static boolean isIncomplete(Line line) {
        return (!line.isTerminated() || line.bytes()[line.bytes().length - 1] != '}') && !hasChangedEnd(line.bytes());
    }

    /** {@return whether the checksum proves that the record is whole, and that its brace or line feed has become another byte} */
    private static boolean hasChangedEnd(byte[] line) {
        int last = line.length - 1;
        byte[] withBrace = line.clone();
        withBrace[last] = '}';
        return line[last] != 0 // an unwritten sector may begin there
                && (RecordLineCodec.read(withBrace).isPresent()
                        || RecordLineCodec.read(Arrays.copyOf(line, last)).isPresent());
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

    /** Returns whether the log has damage that no crash explains. */
    boolean isDamaged() {
        return damagedLines > 0;
    }

    private static Format format(String firstLine) {
        String text = firstLine.startsWith(BYTE_ORDER_MARK) ? firstLine.substring(1) : firstLine;
        if (text.equals(MAGIC + 1)) {
            return Format.KNOWN;
        }
        return text.matches(MAGIC + "[1-9][0-9]{0,8}") ? Format.LATER : Format.UNREADABLE;
    }
}
