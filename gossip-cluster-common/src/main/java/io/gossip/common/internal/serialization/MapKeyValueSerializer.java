/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.core.internal.text.Utf8;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.ClusterSerializable;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;

/**
 * Serializes the keys and values of shared maps. There is a binary form and a text form, and both start with a letter for the kind
 * of object. The text form is stored in Raft logs and backups, so it must not change.
 *
 * <pre>
 * kind                    binary form                          text form
 * s  well-formed String   UTF-8                                the string
 * i  Integer              4 bytes, big-endian                  decimal
 * l  Long                 8 bytes, big-endian                  decimal
 * b  Buffer               its bytes                            Base64
 * c  ClusterSerializable  name length (2 bytes), class name,   class name, a space,
 *                         content                              content in Base64
 * o  Serializable         Java serialization stream            Base64
 * </pre>
 *
 * <p>Exceptions name classes and sizes but never quote a key or value, because those of web sessions are secrets.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class MapKeyValueSerializer {
    /** The maximum length of a binary form: 8 MiB of data, and 1 KiB for the kind and for class names. */
    public static final int MAX_ENCODED_BYTES = 8 * 1024 * 1024 + 1024;

    private static final byte STRING = 's';
    private static final byte INTEGER = 'i';
    private static final byte LONG = 'l';
    private static final byte BUFFER = 'b';
    private static final byte CLUSTER_SERIALIZABLE = 'c';
    private static final byte SERIALIZABLE = 'o';

    private static final int CLASS_NAME_OFFSET = 1 + Short.BYTES;
    private static final int MAX_CLASS_NAME_BYTES = 0xFFFF;

    private MapKeyValueSerializer() {}

    /** {@return the context class loader of the current thread, or this library's loader if the thread has none} */
    public static ClassLoader callerClassLoader() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return loader == null ? ApplicationClassLoading.LIBRARY_LOADER : loader;
    }

    /**
     * Serializes an object to the binary form, and checks that it can be read back.
     *
     * @return a new array
     * @throws IllegalArgumentException if the object is not serializable, exceeds a limit, is rejected by the deserialization
     *     filter, or lacks the constructor that reading needs
     */
    public static byte[] encode(Object object) {
        return encode(object, true);
    }

    /** Serializes an object to the text form, with the checks of {@link #encode(Object)}. */
    public static String write(Object object) {
        return toText(encode(object, true));
    }

    /** Serializes an object that is only compared with stored ones, and so need not be readable. */
    public static String writeForLookup(Object object) {
        return object instanceof String text && Utf8.isWellFormed(text) ? "s" + text : toText(encode(object, false));
    }

    /** Returns whether a text form is of a kind in which equal objects can serialize differently. */
    public static boolean hasUnstableForm(String text) {
        return !text.isEmpty() && (text.charAt(0) == SERIALIZABLE || text.charAt(0) == CLUSTER_SERIALIZABLE);
    }

    private static byte[] encode(Object object, boolean checkReadable) {
        Objects.requireNonNull(object);
        if (object instanceof String text && Utf8.isWellFormed(text)) {
            byte[] utf8 = text.getBytes(UTF_8);
            checkSize(1L + utf8.length);
            return withKind(STRING, utf8);
        }
        if (object instanceof Integer number) {
            return encodeInteger(number);
        }
        if (object instanceof Long number) {
            return encodeLong(number);
        }
        if (object instanceof Buffer buffer) {
            return concatenate(new byte[] {BUFFER}, buffer);
        }
        if (object instanceof ClusterSerializable serializable) {
            Buffer content = ClusterSerializableCodec.write(serializable, checkReadable);
            return concatenate(classHeader(object.getClass().getName()), content);
        }
        return JavaSerializableCodec.write(SERIALIZABLE, object, checkReadable);
    }

    /**
     * Deserializes the binary form. The cast is unchecked, as in every distributed map.
     *
     * @param encoded is neither changed nor retained
     * @param loader finds the application's classes; see {@link #callerClassLoader()}
     * @throws IllegalArgumentException if the input is not a binary form
     * @throws IllegalStateException if a class is missing, incompatible or rejected by the deserialization filter, if a limit is
     *     exceeded, or if the class fails to read its content
     */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public static <T> T decode(byte[] encoded, ClassLoader loader) {
        return (T)
                switch (kind(encoded)) {
                    case STRING -> utf8(encoded, 1, encoded.length);
                    case INTEGER ->
                        Integer.valueOf(number(encoded, Integer.BYTES).getInt());
                    case LONG -> Long.valueOf(number(encoded, Long.BYTES).getLong());
                    case BUFFER -> copyFrom(encoded, 1);
                    case CLUSTER_SERIALIZABLE -> {
                        int content = contentOffset(encoded);
                        yield ClusterSerializableCodec.read(
                                utf8(encoded, CLASS_NAME_OFFSET, content), copyFrom(encoded, content), loader);
                    }
                    case SERIALIZABLE -> JavaSerializableCodec.read(encoded, loader);
                    default -> throw unknownKind();
                };
    }

    /** {@return whether a well-formed value is a {@code ClusterSerializable} of exactly this class} */
    static boolean isClusterSerializable(byte[] encoded, String className) {
        return kind(encoded) == CLUSTER_SERIALIZABLE
                && utf8(encoded, CLASS_NAME_OFFSET, contentOffset(encoded)).equals(className);
    }

    /** {@return whether reading a binary form would run Java deserialization} */
    static boolean isJavaSerialized(byte[] encoded) {
        return encoded.length > 0 && encoded[0] == SERIALIZABLE;
    }

    /** {@return whether reading a text form would run Java deserialization} */
    static boolean isJavaSerialized(String text) {
        return !text.isEmpty() && text.charAt(0) == SERIALIZABLE;
    }

    /** Deserializes the text form, as {@link #decode} does the binary form. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    public static <T> T read(String text, ClassLoader loader) {
        return text.startsWith("s") ? (T) text.substring(1) : decode(fromText(text), loader);
    }

    /**
     * Converts the binary form to the text form without loading a class. It is the exact inverse of {@link #fromText}.
     *
     * @throws IllegalArgumentException if the input is not a binary form
     */
    public static String toText(byte[] encoded) {
        return switch (kind(encoded)) {
            case STRING -> utf8(encoded, 0, encoded.length);
            case INTEGER -> "i" + number(encoded, Integer.BYTES).getInt();
            case LONG -> "l" + number(encoded, Long.BYTES).getLong();
            case BUFFER -> "b" + toBase64(encoded, 1);
            case CLUSTER_SERIALIZABLE -> {
                int content = contentOffset(encoded);
                yield "c" + utf8(encoded, CLASS_NAME_OFFSET, content) + " " + toBase64(encoded, content);
            }
            case SERIALIZABLE -> "o" + toBase64(encoded, 1);
            default -> throw unknownKind();
        };
    }

    /**
     * Converts the text form to the binary form without loading a class. It is the exact inverse of {@link #toText}.
     *
     * @throws IllegalArgumentException if the input is not a text that {@link #toText} can return
     */
    public static byte[] fromText(String text) {
        if (text.isEmpty()) {
            throw malformed("it is empty");
        }
        if (!Utf8.isWellFormed(text)) {
            throw malformed("it has an unpaired surrogate");
        }
        return switch (text.charAt(0)) {
            case 's' -> text.getBytes(UTF_8);
            case 'i', 'l' -> fromDecimal(text);
            case 'b' -> withKind(BUFFER, fromBase64(text.substring(1)));
            case 'c' -> {
                int space = text.lastIndexOf(' ');
                if (space < 2) {
                    throw malformed("it has no class name");
                }
                yield concatenate(classHeader(text.substring(1, space)), fromBase64(text.substring(space + 1)));
            }
            case 'o' -> withKind(SERIALIZABLE, fromBase64(text.substring(1)));
            default -> throw unknownKind();
        };
    }

    /** Throws {@link IllegalArgumentException} if a binary form of this length is too large. */
    public static void checkSize(long encodedBytes) {
        if (encodedBytes > MAX_ENCODED_BYTES) {
            throw new IllegalArgumentException(
                    "Object too large for a shared map: it serializes to " + encodedBytes + " bytes, and the limit is "
                            + MAX_ENCODED_BYTES + ". Store a smaller object, or split it over several keys");
        }
    }

    private static byte[] encodeInteger(int number) {
        return ByteBuffer.allocate(1 + Integer.BYTES)
                .put(INTEGER)
                .putInt(number)
                .array();
    }

    private static byte[] encodeLong(long number) {
        return ByteBuffer.allocate(1 + Long.BYTES).put(LONG).putLong(number).array();
    }

    static byte[] classHeader(String className) {
        byte[] name = className.getBytes(UTF_8);
        if (name.length > MAX_CLASS_NAME_BYTES) {
            throw malformed("its class name is too long");
        }
        return ByteBuffer.allocate(CLASS_NAME_OFFSET + name.length)
                .put(CLUSTER_SERIALIZABLE)
                .putShort((short) name.length)
                .put(name)
                .array();
    }

    private static byte[] withKind(byte kind, byte[] content) {
        return concatenate(new byte[] {kind}, content);
    }

    private static byte[] concatenate(byte[] header, byte[] content) {
        byte[] encoded = Arrays.copyOf(header, header.length + content.length);
        System.arraycopy(content, 0, encoded, header.length, content.length);
        return encoded;
    }

    private static byte[] concatenate(byte[] header, Buffer content) {
        checkSize((long) header.length + content.length());
        byte[] encoded = Arrays.copyOf(header, header.length + content.length());
        content.getBytes(0, content.length(), encoded, header.length);
        return encoded;
    }

    // A copy, because the application may keep and change the buffer while the array stays in the store.
    private static Buffer copyFrom(byte[] encoded, int offset) {
        int length = encoded.length - offset;
        return Buffer.buffer(length).appendBytes(encoded, offset, length);
    }

    private static byte kind(byte[] encoded) {
        if (encoded.length == 0) {
            throw malformed("it is empty");
        }
        return encoded[0];
    }

    private static ByteBuffer number(byte[] encoded, int bytes) {
        if (encoded.length != 1 + bytes) {
            throw malformed("a number has the wrong length");
        }
        return ByteBuffer.wrap(encoded, 1, bytes);
    }

    private static int contentOffset(byte[] encoded) {
        int nameBytes = encoded.length < CLASS_NAME_OFFSET ? 0 : (encoded[1] & 0xFF) << 8 | (encoded[2] & 0xFF);
        if (nameBytes == 0 || nameBytes > encoded.length - CLASS_NAME_OFFSET) {
            throw malformed("its class name is missing or truncated");
        }
        return CLASS_NAME_OFFSET + nameBytes;
    }

    private static String utf8(byte[] encoded, int from, int to) {
        String text = new String(encoded, from, to - from, UTF_8);
        // The fast decoder replaces invalid input with U+FFFD, so only a text with that character needs a second look.
        if (text.indexOf(0xFFFD) >= 0) {
            byte[] again = text.getBytes(UTF_8);
            if (!Arrays.equals(again, 0, again.length, encoded, from, to)) {
                throw malformed("it is not valid UTF-8");
            }
        }
        return text;
    }

    private static byte[] fromDecimal(String text) {
        byte[] encoded;
        try {
            long number = Long.parseLong(text, 1, text.length(), 10);
            encoded = text.charAt(0) == INTEGER ? encodeInteger((int) number) : encodeLong(number);
        } catch (NumberFormatException quotesTheInput) {
            throw malformed("it is not a decimal number");
        }
        if (!toText(encoded).equals(text)) {
            throw malformed("its number is out of range or not in canonical form");
        }
        return encoded;
    }

    private static String toBase64(byte[] encoded, int offset) {
        return new String(Base64.getEncoder().encode(Arrays.copyOfRange(encoded, offset, encoded.length)), ISO_8859_1);
    }

    private static byte[] fromBase64(String text) {
        byte[] bytes;
        try {
            bytes = Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException quotesTheInput) {
            throw malformed("it is not valid Base64");
        }
        // The decoder tolerates missing padding and stray bits in the last group, which would not survive a round trip.
        if (text.length() % 4 != 0 || !text.endsWith(toBase64(bytes, bytes.length - bytes.length % 3))) {
            throw malformed("it is not canonical Base64");
        }
        return bytes;
    }

    private static IllegalArgumentException unknownKind() {
        return malformed("its kind is unknown");
    }

    private static IllegalArgumentException malformed(String reason) {
        return new IllegalArgumentException("the encoding is malformed: " + reason);
    }
}
