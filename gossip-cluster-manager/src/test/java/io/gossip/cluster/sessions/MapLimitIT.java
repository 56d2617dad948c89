/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.Release;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limits of a map with {@code -Xmx256m} and default settings. */
class MapLimitIT {
    private static final int HEAP_MIB = 256;
    private static final int MIB = 1 << 20;

    /** The default of {@code max-map-bytes}. */
    private static final int LIMIT_BYTES = HEAP_MIB / 4 * MIB;

    private static final int BATCH = 600;

    @AutoClose
    private final ProcessCluster cluster = new ProcessCluster("limit", HEAP_MIB);

    private final SessionClient sessions = new SessionClient();
    private int nextSession;

    @BeforeEach
    void startMembers() {
        cluster.start(3, Release.CURRENT);
    }

    @Test
    @Tag("long")
    void rejectsWritesAtTheLimitAndKeepsWorking() {
        fillUntilRejected();
        int stored = sessions.model().size();
        cluster.report("put was rejected after " + stored + " sessions; heap after GC: "
                + cluster.oldest().heapBytesAfterGc() / MIB + " MiB");
        assertThat(stored * SessionClient.BYTES).as("bytes of stored values").isBetween(LIMIT_BYTES / 2, LIMIT_BYTES);
        sessions.awaitAllAt(cluster.members());

        assertEventBusWorks();
        assertNewMemberGetsTheFullMap();
        assertOverwritesWork();
        assertRemovalsFreeCapacity();
        assertClearFreesCapacity();
    }

    @Test
    void replicatesValuesOfOneMebibyteAndMore() {
        List<Integer> sizes = List.of(MIB, MIB + 1, 4 * MIB);
        for (int i = 0; i < sizes.size(); i++) {
            assertThat(sessions.putOne(cluster.members().get(i), i, sizes.get(i))
                            .failures())
                    .containsExactly("");
        }
        sessions.awaitAllAt(cluster.members());

        MemberHandle added = cluster.start(Release.CURRENT);

        assertThat(added.sessionsWhenReady()).isEqualTo(sizes.size());
        sessions.awaitAllAt(List.of(added));
    }

    /** Writes at all members in parallel until each of them rejects all new sessions. */
    private void fillUntilRejected() {
        Map<Integer, String> failures;
        do {
            assertThat(nextSession * SessionClient.BYTES)
                    .as("bytes written without reaching the limit")
                    .isLessThan(2 * LIMIT_BYTES);
            failures = sessions.tryStore(cluster.members(), newSessions(BATCH));
            failures.forEach((session, failure) -> {
                assertThat(failure).contains("max-map-bytes");
                sessions.model().expectAbsent(session);
            });
        } while (failures.size() < BATCH);
    }

    private void assertEventBusWorks() {
        cluster.assertAllReachEachOther();
        for (MemberHandle member : cluster.members()) {
            String address = "registered-at-the-limit-by-" + member;
            member.consume(address);
            cluster.assertAllReach(address);
        }
    }

    private void assertNewMemberGetsTheFullMap() {
        MemberHandle added = cluster.start(Release.CURRENT);
        assertThat(added.sessionsWhenReady()).isEqualTo(sessions.model().size());
        cluster.assertAllReachEachOther();
        cluster.terminate(cluster.oldest());
    }

    private void assertOverwritesWork() {
        sessions.store(cluster.members(), SessionClient.range(0, BATCH));
    }

    private void assertRemovalsFreeCapacity() {
        List<Integer> removed = SessionClient.range(BATCH, 5 * BATCH);
        sessions.remove(cluster.oldest(), removed);
        cluster.members().forEach(member -> sessions.awaitSuccessfulWritesAt(member, removed));

        sessions.store(cluster.members(), newSessions(2 * BATCH));
        sessions.awaitAllAt(cluster.members());
    }

    private void assertClearFreesCapacity() {
        cluster.oldest().clear();
        sessions.model().sessions().forEach(sessions.model()::expectAbsent);
        cluster.members()
                .forEach(member -> Await.until(
                        () -> assertThat(member.size()).as("size at %s", member).isZero()));

        List<Integer> halfOfTheLimit = newSessions(LIMIT_BYTES / 2 / MIB);
        for (int session : halfOfTheLimit) {
            MemberHandle writer = cluster.members().get(session % 3);
            assertThat(sessions.putOne(writer, session, MIB).failures()).containsExactly("");
        }
        for (MemberHandle member : cluster.members()) {
            sessions.awaitSuccessfulWritesAt(member, halfOfTheLimit);
            assertThat(member.size()).as("size at %s", member).isEqualTo(halfOfTheLimit.size());
        }
    }

    private List<Integer> newSessions(int count) {
        nextSession += count;
        return SessionClient.range(nextSession - count, count);
    }
}
