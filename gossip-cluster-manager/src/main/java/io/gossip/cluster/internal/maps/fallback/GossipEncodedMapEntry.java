/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.fallback;

import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.common.internal.serialization.MapKeyValueSerializer;
import io.gossip.core.internal.keys.ReservedKeys;
import org.jspecify.annotations.Nullable;

/**
 * A map entry as a gossip key. The key is {@code gossip:map/LENGTH/MAP/KEY}. The value is
 * the timestamp and the wall time of the expiry in base 36, then {@code =VALUE}, or {@code -} for a removal.
 *
 * @param text the whole value of the gossip key, shared with the gossip state
 * @param timestamp as in {@link VersionedMapEntry}
 * @param expiresAtWallMillis {@link VersionedMapEntry#NEVER} if it does not expire
 * @param valueIndex where the value begins in the text; -1 for a removal
 */
record GossipEncodedMapEntry(String text, long timestamp, long expiresAtWallMillis, int valueIndex) {
    private static final int RADIX = 36;

    static String gossipKey(QualifiedMapKey key) {
        return ReservedKeys.MAPS + key.map().length() + "/" + key.map() + "/" + key.key();
    }

    /** {@return the map key; null if the gossip key is not that of a map entry} */
    static @Nullable QualifiedMapKey parseKey(String gossipKey) {
        if (!gossipKey.startsWith(ReservedKeys.MAPS)) {
            return null;
        }
        try {
            int name = gossipKey.indexOf('/', ReservedKeys.MAPS.length()) + 1;
            int end = name + Integer.parseInt(gossipKey, ReservedKeys.MAPS.length(), name - 1, 10);
            return gossipKey.charAt(end) == '/'
                    ? new QualifiedMapKey(gossipKey.substring(name, end), gossipKey.substring(end + 1))
                    : null;
        } catch (NumberFormatException | IndexOutOfBoundsException malformed) {
            return null;
        }
    }

    static GossipEncodedMapEntry removal(long timestamp) {
        return new GossipEncodedMapEntry(
                Long.toString(timestamp, RADIX) + "  -", timestamp, VersionedMapEntry.NEVER, -1);
    }

    static GossipEncodedMapEntry of(VersionedMapEntry entry, long expiry) {
        byte[] value = entry.value();
        if (value == null) {
            return removal(entry.timestamp());
        }
        String header = Long.toString(entry.timestamp(), RADIX) + " "
                + (expiry == VersionedMapEntry.NEVER ? "" : Long.toString(expiry, RADIX)) + " =";
        return new GossipEncodedMapEntry(
                header + MapKeyValueSerializer.toText(value), entry.timestamp(), expiry, header.length());
    }

    /** {@return the entry; null if the text is malformed} */
    static @Nullable GossipEncodedMapEntry parse(String text) {
        int first = text.indexOf(' ');
        int second = text.indexOf(' ', first + 1);
        if (second < 0 || second + 1 == text.length()) {
            return null;
        }
        try {
            return new GossipEncodedMapEntry(
                    text,
                    Long.parseLong(text, 0, first, RADIX),
                    second == first + 1 ? VersionedMapEntry.NEVER : Long.parseLong(text, first + 1, second, RADIX),
                    text.charAt(second + 1) == '=' ? second + 2 : -1);
        } catch (NumberFormatException malformed) {
            return null;
        }
    }

    boolean isRemoval() {
        return valueIndex < 0;
    }

    boolean isVisible(long wallMillis) {
        return !isRemoval() && wallMillis < expiresAtWallMillis;
    }

    /**
     * {@return the value; null for a removal}
     *
     * @throws IllegalArgumentException if it is malformed
     */
    byte @Nullable [] value() {
        return isRemoval() ? null : MapKeyValueSerializer.fromText(text.substring(valueIndex));
    }

    /** {@return whether this entry wins against another one, without comparing two values of the same timestamp} */
    boolean supersedes(GossipEncodedMapEntry other) {
        return timestamp != other.timestamp ? timestamp > other.timestamp : isRemoval() && !other.isRemoval();
    }

    /** {@return whether this is a value, and the same write as an entry of the store} */
    boolean isCopyOf(VersionedMapEntry entry) {
        try {
            return !isRemoval()
                    && timestamp == entry.timestamp()
                    && VersionedMapEntry.checksumOf(value()) == entry.checksum();
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /** {@return whether both are copies of one write; their expiry may differ if two members published it at once} */
    boolean isSameWrite(GossipEncodedMapEntry other) {
        if (timestamp != other.timestamp || isRemoval() || other.isRemoval()) {
            return timestamp == other.timestamp && isRemoval() == other.isRemoval();
        }
        int length = text.length() - valueIndex;
        return length == other.text.length() - other.valueIndex
                && text.regionMatches(valueIndex, other.text, other.valueIndex, length);
    }
}
