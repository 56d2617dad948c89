/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.transport.group.GroupPart;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports that consistent operations fail, unless it is only for an election. Confined to the context of the node. */
public final class GroupCheck {
    private static final long POLL_MILLIS = 1_000;
    /** A longer election is reported as a problem, which fails no operation. */
    private static final long ELECTION_MILLIS = 3_000;

    private final Supplier<Optional<GroupPart>> group;
    private final LongSupplier runningMillis;
    private long nextPollMillis;
    private long workedMillis;
    private volatile @Nullable String trouble;

    public GroupCheck(Supplier<Optional<GroupPart>> group, LongSupplier runningMillis) {
        this.group = group;
        this.runningMillis = runningMillis;
        this.workedMillis = runningMillis.getAsLong();
    }

    public Optional<Problem> problem() {
        return outage().map(reason ->
                new Problem(Kind.GROUP_UNAVAILABLE, "Locks, counters and consistent maps are unavailable: " + reason));
    }

    /** {@return why operations fail, according to the latest status of the group} Requests a newer status once a second. */
    public Optional<String> outage() {
        long now = runningMillis.getAsLong();
        if (now >= nextPollMillis) {
            nextPollMillis = now + POLL_MILLIS;
            group.get().ifPresent(part -> part.status().onSuccess(status -> trouble = status.trouble()));
        }
        String reason = trouble;
        workedMillis = reason == null ? now : workedMillis;
        return now - workedMillis < ELECTION_MILLIS ? Optional.empty() : Optional.ofNullable(reason);
    }
}
