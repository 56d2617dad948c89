/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.internal.message.InitialRaftGroupConfiguration;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.consistent.internal.simulation.SimulatedGroupTestBase;
import io.gossip.consistent.internal.state.RaftStateMachine;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateImportTest extends SimulatedGroupTestBase {
    private void importAmong(String... voters) {
        new RaftReplicaServer(
                        new InitialRaftGroupConfiguration("1-new", List.of(voters)),
                        new VoterId("self", 0),
                        settings(3),
                        world.start("self"),
                        (route, message) -> {},
                        () -> {},
                        null)
                .start(new RaftStateMachine((member, session, request, token) -> {}).exportedState(1));
    }

    @Test
    void theOnlyVoterImportsAStateWithoutAnError() {
        importAmong("self");

        assertThat(world.errors).isEmpty();
    }

    @Test
    void logsAnErrorIfRaftRejectsTheImport() {
        importAmong("self", "other"); // so this one does not lead

        assertThat(world.errors).singleElement().asString().contains("1-new");
    }
}
