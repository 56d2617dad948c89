/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.keys;

import io.gossip.core.internal.text.Utf8;
import java.util.List;
import java.util.Map;

/**
 * Tells readers where the keys end with which a node starts.
 *
 * <p>A relay that has only some of them shows a lower version in its digest, so a reader that has not heard the owner would take a part
 * for the whole. A mark at the end is not enough, because its absence could also mean a Rust member. So the node writes {@link
 * ReservedKeys#INITIAL_KEYS} first, and {@link ReservedKeys#CAN} follows the initial keys anyway. Keys arrive in version order, so a copy
 * with the first mark and without the second is unfinished. Other implementations replicate the mark like any key.
 *
 * <p>The mark costs the version 1. Without it, a reader would have to hear every member that lacks {@code CAN} directly, which delays
 * each Rust member by rounds in proportion to the cluster's size.
 */
public final class InitialKeys {
    /** A key and value of this size fit into one packet on any network. */
    private static final int ONE_PACKET_ENTRY_BYTES = 1_000;

    private InitialKeys() {}

    /** {@return whether a reader could get any key of a node before it has all of these} One short key is the first to arrive. */
    public static boolean needMark(List<Map.Entry<String, String>> keys) {
        return keys.size() > 1 || keys.stream().anyMatch(key -> isLong(key.getKey(), key.getValue()));
    }

    /** {@return whether an entry may need the tunnel, and therefore moves behind {@link ReservedKeys#TUNNEL}} */
    public static boolean isLong(String key, String value) {
        return Utf8.length(key) + Utf8.length(value) > ONE_PACKET_ENTRY_BYTES;
    }
}
