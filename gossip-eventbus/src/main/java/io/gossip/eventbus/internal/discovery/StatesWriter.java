/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.core.internal.text.Utf8;
import io.gossip.eventbus.internal.index.OfferKey;
import io.gossip.eventbus.internal.index.OfferState;
import io.gossip.eventbus.internal.index.StatesKey;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.gossip.transport.internal.node.NodeLocal;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link StatesKey} of a node.
 *
 * <p>The key only explains, so it must never delay an offer. A member at its state limit applies nothing beyond an entry that it
 * rejects. The key is therefore written again after every change of an offer's key, in the same step, and never precedes one. It is
 * deleted if an offer needs its room, it omits the entries that do not fit, and a refusal to write it is ignored.
 *
 * <p><b>Threads:</b> confined to the context of its node.
 */
final class StatesWriter {
    /** A datagram needs these bytes beside the value and the member's identity. They include encryption and a signature. */
    private static final int DATAGRAM_OVERHEAD_BYTES = 256;

    private static final NodeLocal<StatesWriter> OF_NODE = new NodeLocal<>(StatesWriter::new);

    private record Encoded(StatesKey.Entry entry, String field) {}

    private final Map<String, Encoded> unlisted = new TreeMap<>();

    /** A member whose offers have always been listed does not have the key. */
    private boolean isUsed;

    private StatesWriter() {}

    static StatesWriter of(GossipNode node) {
        return NodeInternals.of(node).local(OF_NODE);
    }

    /** Sets or deletes the key of an offer, at the expense of this key if the state is full. */
    void setOffer(ClusterAccess access, String key, Optional<String> value) {
        try {
            access.setReserved(key, value);
        } catch (RefusedWriteException refused) {
            if (!isUsed || refused.reason() != RefusedWriteException.Reason.STATE_FULL) {
                throw refused;
            }
            set(access, Optional.empty()); // if this does not help, it stays deleted, so that retries send nothing
            access.setReserved(key, value);
        }
    }

    /**
     * Records the state of an offer, after its keys have been written, and also before they are deleted.
     *
     * @param entry null if the offer has ended
     * @param haveKeysChanged whether that write has changed anything
     */
    void update(
            GossipNode node,
            ClusterAccess access,
            OfferKey offer,
            StatesKey.@Nullable Entry entry,
            boolean haveKeysChanged) {
        String id = offer.id();
        StatesKey.Entry wanted = entry == null || entry.state() == OfferState.READY ? null : entry;
        Encoded known = unlisted.get(id);
        if (!haveKeysChanged && Objects.equals(wanted, known == null ? null : known.entry())) {
            return;
        }
        if (wanted == null) {
            unlisted.remove(id);
        } else {
            unlisted.put(id, new Encoded(wanted, StatesKey.field(wanted)));
            isUsed = true;
        }
        if (isUsed) {
            rewrite(access, value(Math.min(StatesKey.MAX_BYTES, datagramBytes(node)) - 1));
        }
    }

    /** {@return the bytes that are certain to fit into one datagram of a node} */
    static int datagramBytes(GossipNode node) {
        return node.options().getMaxDatagramBytes()
                - DATAGRAM_OVERHEAD_BYTES
                - node.self().wireLength();
    }

    /** Gives the key the latest version. It is not deleted first, because local readers see the snapshot after each write. */
    private static void rewrite(ClusterAccess access, String value) {
        boolean isEqual =
                access.get(StatesKey.KEY).filter(value::equals).isPresent(); // an equal value would keep its version
        if (!set(access, Optional.of(isEqual ? value + " " : value))) {
            set(access, Optional.empty());
        }
    }

    private static boolean set(ClusterAccess access, Optional<String> value) {
        try {
            access.setReserved(StatesKey.KEY, value);
            return true;
        } catch (RefusedWriteException full) {
            return false; // the offers are right without their reasons
        }
    }

    private String value(int maxBytes) {
        StringJoiner object = new StringJoiner(",", "{", "}");
        int bytes = 1;
        for (Encoded next : unlisted.values().stream()
                .sorted(Comparator.comparingInt(
                        encoded -> StatesKey.STATES.indexOf(encoded.entry().state())))
                .toList()) {
            int grown = bytes + Utf8.length(next.field()) + 1;
            if (grown <= maxBytes) {
                object.add(next.field());
                bytes = grown;
            }
        }
        return object.toString();
    }
}
