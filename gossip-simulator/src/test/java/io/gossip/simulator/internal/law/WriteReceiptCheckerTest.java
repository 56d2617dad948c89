/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import static io.gossip.simulator.internal.law.CheckerFixture.BYSTANDER;
import static io.gossip.simulator.internal.law.CheckerFixture.ENTRY;
import static io.gossip.simulator.internal.law.CheckerFixture.OBSERVER;
import static io.gossip.simulator.internal.law.CheckerFixture.OWNER;
import static io.gossip.simulator.internal.law.CheckerFixture.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.Effect;
import io.gossip.core.event.ClusterEvent;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the confirmation of a reader that has removed the writer from its list. */
class WriteReceiptCheckerTest {
    private static List<String> violationsAfterRelisting(ClusterEvent keys) {
        CheckerFixture fixture = new CheckerFixture(Set.of(), Set.of());
        LawBook invariants = fixture.invariants;
        invariants.changed(2, OWNER, new ClusterEvent.MemberJoined(OBSERVER));
        invariants.changed(2, OWNER, new ClusterEvent.MemberRemoved(OBSERVER));
        invariants.settled(new Effect.KnowledgeSettled(fixture.await(), Set.of(BYSTANDER)));
        invariants.changed(2, OWNER, new ClusterEvent.MemberJoined(OBSERVER));
        invariants.changed(2, OWNER, keys);
        return fixture.violated();
    }

    @Test
    void acceptsAReaderThatHasTheWriteWhenItListsTheWriterAgain() {
        assertThat(violationsAfterRelisting(update(OBSERVER, 1, ENTRY))).isEmpty();
    }

    @Test
    void reportsAReaderThatLacksTheWriteWhenItListsTheWriterAgain() {
        assertThat(violationsAfterRelisting(update(OBSERVER, 0))).containsExactly(LawBook.CONFIRMED_IS_KNOWN);
    }
}
