/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * One of the two {@linkplain MapKeyValueSerializer serialized forms} in which an {@link AbstractSerializingMap} stores values.
 *
 * @param <E> the type of an encoded value
 */
public final class MapValueFormat<E> {
    /** The text form. */
    public static final MapValueFormat<String> TEXT = new MapValueFormat<>(
            MapKeyValueSerializer::write,
            MapKeyValueSerializer::read,
            String::length,
            MapKeyValueSerializer::fromText,
            MapKeyValueSerializer::isJavaSerialized);

    /** The binary form. */
    public static final MapValueFormat<byte[]> BINARY = new MapValueFormat<>(
            MapKeyValueSerializer::encode,
            MapKeyValueSerializer::decode,
            bytes -> bytes.length,
            bytes -> bytes,
            MapKeyValueSerializer::isJavaSerialized);

    private final Function<Object, E> encoder;
    private final BiFunction<E, ClassLoader, Object> decoder;
    private final ToIntFunction<E> length;
    private final Function<E, byte[]> toBinary;
    private final Predicate<E> isJavaSerialized;

    private MapValueFormat(
            Function<Object, E> encoder,
            BiFunction<E, ClassLoader, Object> decoder,
            ToIntFunction<E> length,
            Function<E, byte[]> toBinary,
            Predicate<E> isJavaSerialized) {
        this.encoder = encoder;
        this.decoder = decoder;
        this.length = length;
        this.toBinary = toBinary;
        this.isJavaSerialized = isJavaSerialized;
    }

    E encode(Object value) {
        return encoder.apply(value);
    }

    Object decode(E encoded, ClassLoader loader) {
        return decoder.apply(encoded, loader);
    }

    byte[] toBinary(E encoded) {
        return toBinary.apply(encoded);
    }

    boolean isJavaSerialized(E encoded) {
        return isJavaSerialized.test(encoded);
    }

    int length(E encoded) {
        return length.applyAsInt(encoded);
    }
}
