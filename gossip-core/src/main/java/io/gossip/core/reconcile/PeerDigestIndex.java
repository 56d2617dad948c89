/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.reconcile;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.NodeStates;

/**
 * What a digest says of each of our node states, by position in identity order. Both sides are sorted as a rule, so
 * reading a digest is a merge; an entry out of order costs a binary search. No node state is looked at, and of a recognised
 * identity nothing but that it is the one we keep.
 */
final class PeerDigestIndex {
    private final long[] lastGcVersions;
    private final long[] maxVersions;

    /**
     * Whether the digest names exactly our members, in order, and lacks nothing. So it is most of the time, and this is found
     * out without taking notes.
     */
    static boolean lacksNothing(NodeStates nodes, Digest digest) {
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
                lastGcVersions[at] = digest.lastGcVersion(i); // of duplicates the last wins
                maxVersions[at] = digest.maxVersion(i);
                next = at + 1;
            } else {
                next = -at - 1;
            }
        }
    }

    /** Whether the peer lacks something of the node state at a position. */
    boolean lacksSomething(int at, NodeStates nodes) {
        return Long.compareUnsigned(nodes.maxVersion(at), maxVersions[at]) > 0;
    }

    /**
     * From which version on the peer has to be told; from 0 if it may have missed a deletion whose tombstone is gone
     * here.
     */
    long fromVersion(int at, NodeStates nodes) {
        return fromVersion(nodes.lastGcVersion(at), lastGcVersions[at], maxVersions[at]);
    }

    static long fromVersion(long ownGcVersion, long peerGcVersion, long peerMaxVersion) {
        boolean mayHaveMissedDeletions = Long.compareUnsigned(peerGcVersion, ownGcVersion) < 0
                && Long.compareUnsigned(peerMaxVersion, ownGcVersion) < 0;
        return mayHaveMissedDeletions ? 0 : peerMaxVersion;
    }
}
