/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

/** The key of an entry. It is comparable so that hash tables stay fast when users choose colliding keys. */
public final class QualifiedMapKey implements Comparable<QualifiedMapKey> {
    private final String map;
    private final String key;

    /** The position in the {@link MapIndex}, if this is a store's own instance. It is no part of the key's value. */
    int position;

    /** Likewise, the position in the {@link Bucket}. */
    int slot;

    /** Creates a key from the name of the map and the serialized key within that map. */
    public QualifiedMapKey(String map, String key) {
        this.map = map;
        this.key = key;
    }

    public String map() {
        return map;
    }

    public String key() {
        return key;
    }

    /** {@return the anti-entropy bucket of this key, which is the same at every member} */
    public int bucket() {
        return (int) ReplicationHashFunctions.mix(hashCode()) & (LocalMapEntryStore.BUCKETS - 1);
    }

    @Override
    public int hashCode() {
        return 31 * map.hashCode() + key.hashCode(); // part of the protocol, so not left to the compiler
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof QualifiedMapKey that && key.equals(that.key) && map.equals(that.map);
    }

    @Override
    public int compareTo(QualifiedMapKey other) {
        int byMap = map.compareTo(other.map);
        return byMap != 0 ? byMap : key.compareTo(other.key);
    }

    /** Omits the key, because a session id is a secret. */
    @Override
    public String toString() {
        return "an entry of map '" + map + "'";
    }
}
