/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import io.gossip.consistent.internal.state.Listing;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A voter's response to a request for a listing.
 *
 * @param source the voter
 * @param leader the leader as far as the voter knows, or null
 * @param limitBytes the voter's limit on the state
 */
public record VoterReport(
        String source, @Nullable String leader, List<Replica> replicas, long limitBytes, Listing listing) {
    /** The value of a lag or a silence that the source does not know. */
    public static final long UNKNOWN = -1;

    /** A voter or a learner. {@code lag} is in log entries. */
    public record Replica(String member, boolean votes, long lag, long silentMillis) {}
}
