/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import io.gossip.core.engine.RefusedWriteException.Reason;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.dissemination.DeltaContentPolicy;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.text.Utf8;

/** Rejects local writes that could not be replicated or would stop a Rust member. */
final class LocalWriteValidator {
    /** The highest value that {@code max-entry-bytes} can have. */
    static final int HIGHEST_ENTRY_LIMIT = 60_000;

    // The header, the end of the stream, three block headers, and the node and key-value operations without their
    // strings.
    private static final int OVERHEAD_BYTES = 4 + 1 + 3 * 3 + 17 + 14 + 12;

    private final int configuredEntryBytes;
    private final int maxEntryBytes;
    private final int maxBytes;
    private final boolean protectsRustPeers;

    LocalWriteValidator(GossipConfig config) {
        this.maxBytes = maxBytes(config, config.self());
        this.configuredEntryBytes = config.maxEntryBytes();
        this.maxEntryBytes = Math.max(1, Math.min(configuredEntryBytes, maxBytes));
        this.protectsRustPeers = config.profile() == Profile.INTEROP;
    }

    /** Returns the maximum bytes of a key and its value that this node can send for an owner. */
    static int maxBytes(GossipConfig config, NodeIdentity owner) {
        return config.maxDatagramBytes() - OVERHEAD_BYTES - owner.wireLength();
    }

    static void checkUserKey(String key, GossipConfig config) {
        if (ReservedKeys.isReserved(key)) {
            throw new RefusedWriteException(
                    Reason.RESERVED,
                    "key '" + shown(key) + "' starts with '" + ReservedKeys.PREFIX
                            + "', which is reserved for the library; use a key without this prefix");
        }
        if (key.equals(config.signatures().form().key())) {
            throw new RefusedWriteException(
                    Reason.RESERVED, "key '" + key + "' is reserved for the node's signature; use another key");
        }
    }

    void checkEntry(String key, String value) {
        if (!Utf8.isWellFormed(key) || !Utf8.isWellFormed(value)) {
            throw new RefusedWriteException(
                    Reason.NOT_TEXT,
                    (Utf8.isWellFormed(key) ? "the value of " : "the name of ")
                            + describe(key)
                            + " contains an unpaired surrogate, which UTF-8 cannot encode; pass valid Unicode text,"
                            + " and encode binary data in base64");
        }
        long bytes = (long) Utf8.length(key) + Utf8.length(value);
        // Reserved keys are small and must always be writable, because the graceful leave is one of them.
        int limit = ReservedKeys.isReserved(key) ? maxBytes : maxEntryBytes;
        if (bytes > limit) {
            String alternative =
                    bytes > HIGHEST_ENTRY_LIMIT ? "store it elsewhere" : "raise " + exceededSettings(key, bytes);
            throw new RefusedWriteException(
                    Reason.TOO_LARGE,
                    describe(key) + " and its value take " + bytes + " bytes, the maximum is " + limit
                            + "; shorten the value, or " + alternative);
        }
        if (protectsRustPeers && DeltaContentPolicy.harmsRustPeers(key)) {
            throw new RefusedWriteException(
                    Reason.HARMS_PEERS,
                    "key '" + shown(key) + "' starts with a character outside ASCII, which stops Rust peers; "
                            + "choose another first character, or set profile to jvm if the cluster has no Rust members");
        }
    }

    private String exceededSettings(String key, long bytes) {
        if (bytes <= maxBytes) {
            return "max-entry-bytes";
        }
        return ReservedKeys.isReserved(key) || bytes <= configuredEntryBytes
                ? "max-datagram"
                : "max-datagram and max-entry-bytes";
    }

    /** Names a key in a message, unless it is secret. */
    static String describe(String key) {
        return ReservedKeys.isSecret(key) ? "an entry of a shared map or of the event bus" : "key '" + shown(key) + "'";
    }

    private static String shown(String key) {
        return Utf8.shortened(key, 80);
    }
}
