/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * One of the two {@linkplain MapKeyValueSerializer serialized forms} in which an {@link AbstractSerializingMap} stores values.
 *
 * @param <E> the type of an encoded value
 */
public final class MapValueFormat<E> {
    /** The text form. */
    public static final MapValueFormat<String> TEXT =
            new MapValueFormat<>(MapKeyValueSerializer::write, MapKeyValueSerializer::read, String::length);

    /** The binary form. */
    public static final MapValueFormat<byte[]> BINARY =
            new MapValueFormat<>(MapKeyValueSerializer::encode, MapKeyValueSerializer::decode, bytes -> bytes.length);

    private final Function<Object, E> encoder;
    private final BiFunction<E, ClassLoader, Object> decoder;
    private final ToIntFunction<E> length;

    private MapValueFormat(
            Function<Object, E> encoder, BiFunction<E, ClassLoader, Object> decoder, ToIntFunction<E> length) {
        this.encoder = encoder;
        this.decoder = decoder;
        this.length = length;
    }

    E encode(Object value) {
        return encoder.apply(value);
    }

    Object decode(E encoded, ClassLoader loader) {
        return decoder.apply(encoded, loader);
    }

    int length(E encoded) {
        return length.applyAsInt(encoded);
    }
}
