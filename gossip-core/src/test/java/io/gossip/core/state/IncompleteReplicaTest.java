/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.state;

import static io.gossip.core.state.StateFixtures.delta;
import static io.gossip.core.state.StateFixtures.identity;
import static io.gossip.core.state.StateFixtures.set;
import static io.gossip.core.state.StateFixtures.tombstone;
import static io.gossip.core.state.StateFixtures.ttl;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resets and garbage collection of a replica that has read ahead of its max version. */
class IncompleteReplicaTest {
    private static final long GRACE_NANOS = 1_000;
    private static final KeyMutation FIRST = set("k", "first", 1);
    private static final KeyMutation BULK = set("bulk", "does not fit", 2);

    private final ClusterState cluster = new ClusterState();
    private final NodeState self = cluster.create(identity("self"));
    private final NodeState replica = cluster.create(identity("owner"));
    private boolean hasCapacity;
    private long nowNanos;

    @BeforeEach
    void reachTheLimit() {
        replica.apply(delta("owner", 0, 0, FIRST), nowNanos);
        receive(0, 1, BULK);
    }

    private AppliedDelta receive(long lastGcVersion, long fromVersion, KeyMutation... mutations) {
        ReplicaGrowthLimit limit = new ReplicaGrowthLimit() {
            @Override
            public boolean admits(String key, long growthBytes) {
                return hasCapacity;
            }

            @Override
            public boolean tryRescan() {
                return true;
            }
        };
        return replica.applyWithin(delta("owner", lastGcVersion, fromVersion, mutations), limit, nowNanos);
    }

    private void collectAfterGracePeriod() {
        nowNanos += 2 * GRACE_NANOS;
        cluster.collectExpired(nowNanos, GRACE_NANOS, self, 0);
    }

    @Test
    void resetByALaggingSenderKeepsALaterDeletion() {
        receive(0, 2, tombstone("k", 9));
        replica.rescan();
        hasCapacity = true;

        AppliedDelta reset = receive(5, 0, FIRST, BULK);

        assertThat(reset.reset()).isTrue();
        assertThat(reset.changes()).containsExactly(KeyChange.of(BULK), KeyChange.of(tombstone("k", 9)));
        assertThat(replica.value("k")).isEmpty();
        assertThat(replica.isComplete()).isFalse();
    }

    @Test
    void resetDropsEntriesUpToTheSendersLastGcVersion() {
        receive(0, 2, set("k", "later", 4));
        replica.rescan();
        hasCapacity = true;

        AppliedDelta reset = receive(5, 0, BULK);

        assertThat(reset.changes()).containsExactly(KeyChange.of(BULK));
        assertThat(replica.value("k")).isEmpty();
    }

    @Test
    void deletedKeyStaysDeletedIfTheGracePeriodEndsDuringARescan() {
        receive(0, 2, tombstone("k", 9));
        replica.rescan();
        collectAfterGracePeriod();
        hasCapacity = true;

        receive(0, 1, BULK, set("k", "stale", 3));

        assertThat(replica.value("k")).isEmpty();
    }

    /** The owner never collects the deletion, because it has set the key again. Its deltas are truncated. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void catchesUpAfterADeletionThatTheOwnerHasOverwritten(boolean isExpiringValue) {
        KeyMutation again = set("k", "a value that does not fit", 4);
        receive(0, 2, isExpiringValue ? ttl("k", "x", 3) : tombstone("k", 3));
        receive(0, 3, again);
        collectAfterGracePeriod();
        assertThat(replica.value("k")).isEmpty();
        hasCapacity = true;

        receive(0, 1, BULK);
        receive(0, 2, again);

        assertThat(replica.maxVersion()).isEqualTo(4);
        assertThat(replica.value("k")).contains(again.value());
        assertThat(replica.isComplete()).isTrue();
    }

    @Test
    void collectsATombstoneOnceASenderHasCollectedIt() {
        receive(0, 2, tombstone("k", 3));
        collectAfterGracePeriod();
        assertThat(replica.entryCount()).isOne();

        receive(3, 0, BULK);
        collectAfterGracePeriod();

        assertThat(replica.entryCount()).isZero();
    }

    @Test
    void expiryDuringARescanDoesNotHideASkippedDeletion() {
        receive(0, 2, ttl("k", "x", 20));
        replica.rescan();
        receive(0, 1, BULK, tombstone("deleted", 5));
        collectAfterGracePeriod();
        hasCapacity = true;
        receive(0, 5, set("gossip:control", "x", 10));
        receive(0, 1, BULK, set("deleted", "stale", 3));

        receive(5, 0, BULK);

        assertThat(replica.value("deleted")).isEmpty();
    }

    @Test
    void keyThatALaggingSenderAddsAfterItsExpiryIsDroppedAgain() {
        receive(0, 2, ttl("k", "x", 9));
        collectAfterGracePeriod();
        hasCapacity = true;
        receive(0, 1, BULK, set("k", "stale", 3));

        receive(9, 0, BULK);

        assertThat(replica.value("k")).isEmpty();
    }
}
