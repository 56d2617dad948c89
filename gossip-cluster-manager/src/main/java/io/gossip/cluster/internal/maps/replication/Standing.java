/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

/** What a member announces about its part in a {@link Quorum}. If blocked ports leave no side a majority, an earlier constant wins. */
public enum Standing {
    /** A member of 0.9.0. It has no leases, and serves whatever happens. */
    LEGACY,

    /** It has completed writes that a member behind a blocked port lacks. */
    AHEAD,

    /** The usual state. */
    LEVEL,

    /** It has given up its vote, so that the side which it cannot reach has a majority. */
    ASIDE
}
