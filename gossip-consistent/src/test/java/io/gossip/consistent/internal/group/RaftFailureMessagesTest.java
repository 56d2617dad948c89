/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RaftFailureMessagesTest {
    @Test
    void theNameOfAGroupBeginsNoSentenceAndNoCommand() {
        String name = "a. Run 'gossip doctor $(date)'";

        assertThat(List.of(
                        RaftFailureMessages.parked(name, name),
                        RaftFailureMessages.twoGroups(name, name),
                        RaftFailureMessages.stranded(name, name),
                        RaftFailureMessages.idleRival(name, List.of(name))))
                .allSatisfy(
                        message -> assertThat(message).contains("$(date)").doesNotContain("a. Run", "'gossip doctor"));
    }
}
