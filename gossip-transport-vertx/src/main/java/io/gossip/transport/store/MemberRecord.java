/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.store;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One change to the persisted state. Applying a sequence of records twice has the same result as applying it once. */
public sealed interface MemberRecord {
    /** Sets the node that the state belongs to. */
    record OwnedBy(MemberMemory.Owner owner) implements MemberRecord {}

    /** Records a generation, unsigned, before it is used. */
    record GenerationUsed(long generation) implements MemberRecord {}

    /**
     * Sets one of the node's own keys.
     *
     * @param key the key with its value
     */
    record KeySet(MemberMemory.Key key) implements MemberRecord {}

    /** Removes one of the node's own keys, which was deleted or has expired. */
    record KeyGone(String key) implements MemberRecord {}

    /**
     * Removes all of the node's own keys except the given ones. It replaces many {@link KeyGone} records when the
     * removed keys are no longer known.
     *
     * @param keys the keys to keep, if they exist
     */
    record OnlyKeys(Set<String> keys) implements MemberRecord {
        public OnlyKeys {
            keys = Set.copyOf(keys);
        }
    }

    /** Replaces the configured initial keys. */
    record Configured(Map<String, String> keyValues) implements MemberRecord {
        public Configured {
            keyValues = Collections.unmodifiableMap(new LinkedHashMap<>(keyValues));
        }
    }

    /**
     * Replaces the list of known peers.
     *
     * @param peers all peers, most recently seen first
     */
    record PeersKnown(List<MemberMemory.Peer> peers) implements MemberRecord {
        public PeersKnown {
            peers = List.copyOf(peers);
        }
    }
}
