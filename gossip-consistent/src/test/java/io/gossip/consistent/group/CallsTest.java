/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.message.Message;
import io.gossip.consistent.state.Command;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallsTest {
    private final World world = new World(1, new GroupSettings(1, true, 3, 3_000, 100));
    private final List<String> asked = new ArrayList<>();
    private final Calls calls =
            new Calls("a", world.start("a"), (member, message) -> asked.add(member), new Lease(3_000, 0), () -> {});

    @Test
    void asksOneVoterForAllWhileItDoesNotKnowWhoLeads() {
        calls.group("group", List.of("b", "c", "d"));
        for (int i = 0; i < 1_000; i++) {
            assertThat(calls.call(Command.count("counter"), Calls.FOR_EVER)).isNotDone();
        }
        assertThat(asked).containsExactly("b");

        calls.replied("b", new Message.Reply(1, Message.Outcome.ASK_AGAIN, "d", null));

        assertThat(asked).hasSize(1_001).endsWith("d", "d");
        calls.tick();
        assertThat(asked).as("they are on their way").hasSize(1_001);
    }
}
