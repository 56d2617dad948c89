/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * The key of an entry. It is comparable so that hash tables stay fast when users choose colliding keys.
 *
 * <p>It holds the characters without a {@code String} around them, which would add an eighth to the heap of a small entry.
 */
public final class QualifiedMapKey implements Comparable<QualifiedMapKey> {
    private static final char MAX_LATIN_1 = 0xFF;

    private final String map;

    /** A {@code byte[]} if all characters are in Latin-1, and otherwise a {@code char[]}. Never modified. */
    private final Object chars;

    /** Part of the protocol. */
    private final int hash;

    /** The position in the {@link MapIndex}, if this is a store's own instance. It is no part of the key's value. */
    int position;

    /** Likewise, the position in the {@link Bucket}. */
    int slot;

    /** Creates a key from the name of the map and the serialized key within that map. */
    public QualifiedMapKey(String map, String key) {
        this(map, pack(key), 31 * map.hashCode() + key.hashCode());
    }

    private QualifiedMapKey(String map, Object chars, int hash) {
        this.map = map;
        this.chars = chars;
        this.hash = hash;
    }

    private static Object pack(String key) {
        for (int i = 0; i < key.length(); i++) {
            if (key.charAt(i) > MAX_LATIN_1) {
                return key.toCharArray();
            }
        }
        return key.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** {@return an equal key without positions, which refers to the given instance of the map's name} */
    QualifiedMapKey copy(String equalMap) {
        return new QualifiedMapKey(equalMap, chars, hash);
    }

    public String map() {
        return map;
    }

    /** {@return a copy of the serialized key} */
    public String key() {
        return chars instanceof byte[] latin1
                ? new String(latin1, StandardCharsets.ISO_8859_1)
                : new String((char[]) chars);
    }

    /** {@return the number of characters in the name of the map and the key together} */
    public int length() {
        return map.length() + keyLength();
    }

    private int keyLength() {
        return chars instanceof byte[] latin1 ? latin1.length : ((char[]) chars).length;
    }

    private int charAt(int index) {
        return chars instanceof byte[] latin1 ? Byte.toUnsignedInt(latin1[index]) : ((char[]) chars)[index];
    }

    /** {@return the anti-entropy bucket of this key, which is the same at every member} */
    public int bucket() {
        return (int) ReplicationHashFunctions.mix(hashCode()) & (LocalMapEntryStore.BUCKETS - 1);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof QualifiedMapKey that && Objects.deepEquals(chars, that.chars) && map.equals(that.map);
    }

    @Override
    public int compareTo(QualifiedMapKey other) {
        int order = map.compareTo(other.map);
        int common = Math.min(keyLength(), other.keyLength());
        for (int i = 0; order == 0 && i < common; i++) {
            order = charAt(i) - other.charAt(i);
        }
        return order != 0 ? order : keyLength() - other.keyLength();
    }

    /** Omits the key, because a session id is a secret. */
    @Override
    public String toString() {
        return "an entry of map '" + map + "'";
    }
}
