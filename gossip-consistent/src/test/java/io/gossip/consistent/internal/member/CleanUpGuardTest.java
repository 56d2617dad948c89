/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CleanUpGuardTest {
    @Test
    void aNewGroupEndsTheRefusalOnlyOnceOneOfItsVotersIsLive() {
        CleanUpGuard guard = new CleanUpGuard();
        guard.tick(withoutQuorum("first", "a"), 100);
        guard.tick(withoutQuorum("first", "a"), 60_000);
        guard.silentMemberLeft();
        assertThat(guard.refusesOperations()).isTrue();

        guard.tick(withoutQuorum("recovered"), 100);
        assertThat(guard.refusesOperations()).isTrue();

        guard.tick(withoutQuorum("recovered", "b"), 100);
        assertThat(guard.refusesOperations()).isFalse();
    }

    private static LocalRaftGroupView withoutQuorum(String group, String... liveVoters) {
        return new LocalRaftGroupView(group, null, List.of(liveVoters), false, null, 0, "no quorum");
    }
}
