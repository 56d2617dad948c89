/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.WireCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the output of {@link RaftWireWriter}, and throws {@link IllegalArgumentException} for malformed input. Not
 * thread-safe.
 */
final class RaftWireReader {
    private final byte[] bytes;
    private int position;

    RaftWireReader(byte[] bytes) {
        this.bytes = bytes;
    }

    int code() {
        if (position == bytes.length) {
            throw new IllegalArgumentException("it is truncated");
        }
        return bytes[position++] & 0xff;
    }

    <E extends WireCode> E code(E[] all) {
        int code = code();
        for (E constant : all) {
            if (constant.code() == code) {
                return constant;
            }
        }
        throw new IllegalArgumentException("it has the unknown enum code " + code);
    }

    boolean flag() {
        return code() != 0;
    }

    long number() {
        long number = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            int next = code();
            number |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                return number;
            }
        }
        throw new IllegalArgumentException("it has a varint of more than 64 bits");
    }

    int smallNumber() {
        long number = number();
        if (number < 0 || number > Integer.MAX_VALUE) {
            // The number is not quoted, because its bytes may be part of a key or a value.
            throw new IllegalArgumentException("it has a number out of range");
        }
        return (int) number;
    }

    /** Reads a number of elements. Each takes at least one byte, so the remaining input bounds the allocation. */
    private int count() {
        int count = smallNumber();
        if (count > bytes.length - position) {
            throw new IllegalArgumentException("it is truncated");
        }
        return count;
    }

    String text() {
        int length = count();
        String text = new String(bytes, position, length, StandardCharsets.UTF_8);
        position += length;
        return text;
    }

    @Nullable
    String textOrNull() {
        return flag() ? text() : null;
    }

    <T> List<T> all(Supplier<T> reader) {
        int count = count();
        List<T> elements = new ArrayList<>(Math.min(count, 1_000));
        for (int i = 0; i < count; i++) {
            elements.add(reader.get());
        }
        return elements;
    }

    boolean isAtEnd() {
        return position == bytes.length;
    }
}
