/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import io.gossip.config.internal.text.JsonValueReader;
import io.gossip.transport.store.MemberRecord;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * Encodes a record as one line of text: the CRC-32C of its JSON in eight hexadecimal digits, a space, the JSON and a
 * line feed. JSON escapes the line feeds inside strings, so a line feed always ends a line.
 */
final class RecordLineCodec {
    private static final int JSON_OFFSET = 9;

    /** A parser without length limits, because keys of any length are written as field names. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private RecordLineCodec() {}

    static byte[] write(List<MemberRecord> records) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        try {
            write(records, lines);
        } catch (IOException e) {
            throw new AssertionError("writing records to a byte array failed; please report this bug", e);
        }
        return lines.toByteArray();
    }

    static void write(List<MemberRecord> records, OutputStream out) throws IOException {
        for (MemberRecord record : records) {
            byte[] json = MemberRecordJsonCodec.write(record).encode().getBytes(StandardCharsets.UTF_8);
            out.write("%08x ".formatted(crc(json, 0, json.length)).getBytes(StandardCharsets.US_ASCII));
            out.write(json);
            out.write('\n');
        }
    }

    /** Decodes a line without its line feed. Returns empty if the line is damaged. */
    static Optional<MemberRecord> read(byte[] line) {
        if (line.length < JSON_OFFSET || line[JSON_OFFSET - 1] != ' ') {
            return Optional.empty();
        }
        try {
            String digits = new String(line, 0, JSON_OFFSET - 1, StandardCharsets.US_ASCII);
            if (Integer.parseUnsignedInt(digits, 16) != crc(line, JSON_OFFSET, line.length - JSON_OFFSET)) {
                return Optional.empty();
            }
            String json = new String(line, JSON_OFFSET, line.length - JSON_OFFSET, StandardCharsets.UTF_8);
            return JsonValueReader.read(JSON, json) instanceof JsonObject object
                    ? Optional.of(MemberRecordJsonCodec.read(object))
                    : Optional.empty();
        } catch (RuntimeException e) { // any parse failure means that the line is damaged
            return Optional.empty();
        }
    }

    private static int crc(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
