/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Splits a log into lines. A line feed and a carriage return both end a line, because neither occurs inside the JSON. */
final class LogLineReader {
    /** The unit that a disk writes as a whole. Larger sectors are multiples of it. */
    static final int SECTOR_BYTES = 512;

    /** The maximum line length, far above any record. Without it, a file without line feeds could fill the heap. */
    private static final int MAX_LINE_BYTES = 16 << 20;

    private final InputStream in;
    private long position;
    private long number = 1;
    private int previous;

    /**
     * A line that is not blank.
     *
     * @param number counts from 1, with the blank lines
     * @param bytes without the terminator and trailing spaces
     * @param isTerminated false if the file ends before a terminator
     * @param hasUnwrittenSector whether zeros fill a sector, or its rest from the start of the line, where a write may have begun
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Line(long number, byte[] bytes, boolean isTerminated, boolean hasUnwrittenSector) {}

    LogLineReader(InputStream in) {
        this.in = in;
    }

    /** {@return the next line that is not blank; null at the end of the file} */
    @Nullable
    Line next() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int pendingSpaces = 0;
        long zeros = 0;
        boolean hasUnwrittenSector = false;
        for (int b = in.read(); b >= 0; b = in.read()) {
            long current = number;
            number += b == '\r' || (b == '\n' && previous != '\r') ? 1 : 0;
            previous = b;
            position++;
            zeros = b == 0 ? zeros + 1 : 0;
            if (b == '\n' || b == '\r') {
                if (line.size() > 0) {
                    return new Line(current, line.toByteArray(), true, hasUnwrittenSector);
                }
                pendingSpaces = 0;
            } else if (b == ' ') {
                pendingSpaces++;
            } else if (line.size() < MAX_LINE_BYTES) {
                for (; pendingSpaces > 0 && line.size() < MAX_LINE_BYTES; pendingSpaces--) {
                    line.write(' ');
                }
                line.write(b);
                hasUnwrittenSector |= position % SECTOR_BYTES == 0 && zeros >= Math.min(SECTOR_BYTES, line.size());
            }
        }
        return line.size() == 0 ? null : new Line(number, line.toByteArray(), false, hasUnwrittenSector);
    }
}
