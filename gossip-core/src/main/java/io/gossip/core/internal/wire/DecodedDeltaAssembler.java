/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.reconcile.Delta;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.wire.DecodeError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Assembles a delta from decoded operations, and enforces its rules: a node operation comes first, no identity occurs
 * twice, and versions increase.
 *
 * <p>Parse errors take precedence over these rules. The first violation is therefore kept until all operations have
 * been parsed, and the operations after it are dropped.
 */
final class DecodedDeltaAssembler {
    private final List<NodeDelta> nodeDeltas = new ArrayList<>();
    private final List<KeyMutation> mutations = new ArrayList<>();
    private final Set<NodeIdentity> seen = new HashSet<>();
    private @Nullable NodeIdentity identity;
    private long lastGcVersion;
    private long fromVersionExcluded;
    private long maxVersion;
    private @Nullable MalformedDatagramException violation;

    void node(
            BoundsCheckedWireReader content,
            int at,
            NodeIdentity next,
            long nextLastGcVersion,
            long nextFromVersionExcluded) {
        if (violation != null) return;
        closeNode();
        if (!seen.add(next)) {
            violation = content.malformed(DecodeError.DUPLICATE_NODE, at, "a node occurs twice in one delta");
        }
        identity = next;
        lastGcVersion = nextLastGcVersion;
        fromVersionExcluded = nextFromVersionExcluded;
        maxVersion = 0;
    }

    void keyValue(BoundsCheckedWireReader content, int at, KeyMutation mutation) {
        if (!mayFollow(content, at)) return;
        if (Long.compareUnsigned(mutation.version(), maxVersion) <= 0) {
            violation = content.malformed(
                    DecodeError.VERSION_NOT_INCREASING,
                    at,
                    "version " + Long.toUnsignedString(mutation.version()) + " does not exceed "
                            + Long.toUnsignedString(maxVersion));
            return;
        }
        mutations.add(mutation);
        maxVersion = mutation.version();
    }

    void maxVersion(BoundsCheckedWireReader content, int at, long version) {
        if (!mayFollow(content, at)) return;
        if (Long.compareUnsigned(version, maxVersion) < 0) {
            violation = content.malformed(
                    DecodeError.MAX_VERSION_DECREASES,
                    at,
                    "max version " + Long.toUnsignedString(version) + " is below " + Long.toUnsignedString(maxVersion));
            return;
        }
        maxVersion = version;
    }

    Delta finish() throws MalformedDatagramException {
        if (violation != null) throw violation;
        closeNode();
        return nodeDeltas.isEmpty() ? Delta.EMPTY : new Delta(nodeDeltas);
    }

    private boolean mayFollow(BoundsCheckedWireReader content, int at) {
        if (violation == null && identity == null) {
            violation = content.malformed(
                    DecodeError.OP_BEFORE_NODE, at, "a key-value or max version precedes the first node");
        }
        return violation == null;
    }

    private void closeNode() {
        if (identity != null) {
            nodeDeltas.add(new NodeDelta(identity, lastGcVersion, fromVersionExcluded, mutations, maxVersion));
            mutations.clear();
        }
    }
}
