/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Encodes numbers as varints (7 bits per byte, lowest first) and strings as length-prefixed UTF-8. Not thread-safe. */
final class RaftWireWriter {
    private byte[] bytes = new byte[64];
    private int length;

    void code(int code) {
        if (length == bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * length);
        }
        bytes[length++] = (byte) code;
    }

    void flag(boolean isSet) {
        code(isSet ? 1 : 0);
    }

    void number(long number) {
        long rest = number;
        while ((rest & ~0x7fL) != 0) {
            code((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        code((int) rest);
    }

    void text(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        number(encoded.length);
        if (bytes.length - length < encoded.length) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + encoded.length));
        }
        System.arraycopy(encoded, 0, bytes, length, encoded.length);
        length += encoded.length;
    }

    void textOrNull(@Nullable String text) {
        flag(text != null);
        if (text != null) {
            text(text);
        }
    }

    <T> void all(Collection<T> elements, Consumer<T> writer) {
        number(elements.size());
        elements.forEach(writer);
    }

    int length() {
        return length;
    }

    byte[] bytes() {
        return Arrays.copyOf(bytes, length);
    }
}
