/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.NodeStates;

/**
 * The versions in a peer's digest, indexed by the positions of the local node states in identity order.
 *
 * <p>Both lists are usually sorted, so building the index is a merge, and an entry that is out of order costs a binary
 * search. No node state is loaded, and interned identities match by reference.
 */
final class PeerDigestIndex {
    private final long[] lastGcVersions;
    private final long[] maxVersions;

    /**
     * Returns whether the digest lists exactly the local members, in order, and is not behind for any of them. This is
     * the common case, and checking it allocates nothing.
     */
    static boolean isUpToDate(NodeStates nodes, Digest digest) {
        if (digest.size() != nodes.size()) {
            return false;
        }
        for (int at = 0; at < nodes.size(); at++) {
            if (!nodes.identity(at).equals(digest.identity(at))
                    || Long.compareUnsigned(nodes.maxVersion(at), digest.maxVersion(at)) > 0) {
                return false;
            }
        }
        return true;
    }

    PeerDigestIndex(NodeStates nodes, Digest digest) {
        lastGcVersions = new long[nodes.size()];
        maxVersions = new long[nodes.size()];
        int next = 0;
        for (int i = 0; i < digest.size(); i++) {
            NodeIdentity named = digest.identity(i);
            int at = next < nodes.size() && nodes.identity(next).equals(named) ? next : nodes.search(named);
            if (at >= 0) {
                lastGcVersions[at] = digest.lastGcVersion(i); // the last duplicate wins
                maxVersions[at] = digest.maxVersion(i);
                next = at + 1;
            } else {
                next = -at - 1;
            }
        }
    }

    /** Returns whether the peer is behind for the node state at a position. */
    boolean isBehind(int at, NodeStates nodes) {
        return Long.compareUnsigned(nodes.maxVersion(at), maxVersions[at]) > 0;
    }

    long lastGcVersion(int at) {
        return lastGcVersions[at];
    }

    long maxVersion(int at) {
        return maxVersions[at];
    }

    /**
     * Returns the version after which the node delta begins. It is 0 if the peer may have missed a deletion whose
     * tombstone has been garbage-collected here.
     */
    static long fromVersion(long ownGcVersion, long peerGcVersion, long peerMaxVersion) {
        boolean mayHaveMissedDeletions = Long.compareUnsigned(peerGcVersion, ownGcVersion) < 0
                && Long.compareUnsigned(peerMaxVersion, ownGcVersion) < 0;
        return mayHaveMissedDeletions ? 0 : peerMaxVersion;
    }
}
