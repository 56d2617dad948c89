/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.index;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A filter for providers, which must meet all of its conditions.
 *
 * @param prefersZone whether those in the reader's zone come first. It is no condition
 */
public record Selection(List<Map.Entry<String, String>> metadata, List<Long> shards, boolean prefersZone) {
    public static final Selection ALL = new Selection(List.of(), List.of(), false);

    public Selection where(String key, String value) {
        return new Selection(with(metadata, Map.entry(key, value)), shards, prefersZone);
    }

    public Selection shard(long shard) {
        return new Selection(metadata, with(shards, shard), prefersZone);
    }

    public Selection preferZone() {
        return new Selection(metadata, shards, true);
    }

    private static <T> List<T> with(List<T> conditions, T added) {
        return conditions.isEmpty()
                ? List.of(added)
                : Stream.concat(conditions.stream(), Stream.of(added))
                        .distinct()
                        .toList();
    }

    /** {@return whether it has no conditions} */
    public boolean isAll() {
        return metadata.isEmpty() && shards.isEmpty();
    }

    /** {@return about the number of characters in its conditions} */
    long length() {
        long length = (long) Long.BYTES * shards.size();
        for (Map.Entry<String, String> condition : metadata) {
            length += condition.getKey().length() + condition.getValue().length();
        }
        return length;
    }

    boolean matches(Listing listing) {
        for (long shard : shards) {
            if (!listing.serves(shard)) {
                return false;
            }
        }
        return listing.metadata().entrySet().containsAll(metadata);
    }

    /** {@return the text that follows the name of a service in a message} */
    @Override
    public String toString() {
        return isAll()
                ? ""
                : Stream.concat(
                                metadata.stream().map(Object::toString),
                                shards.stream().map(shard -> "shard " + shard))
                        .collect(Collectors.joining(", ", " with ", ""));
    }
}
