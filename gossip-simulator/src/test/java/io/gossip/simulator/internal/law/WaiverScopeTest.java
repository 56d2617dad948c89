/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import static io.gossip.simulator.internal.law.CheckerFixture.BYSTANDER;
import static io.gossip.simulator.internal.law.CheckerFixture.ENTRY;
import static io.gossip.simulator.internal.law.CheckerFixture.OBSERVER;
import static io.gossip.simulator.internal.law.CheckerFixture.OWNER;
import static io.gossip.simulator.internal.law.CheckerFixture.identity;
import static io.gossip.simulator.internal.law.CheckerFixture.state;
import static io.gossip.simulator.internal.law.CheckerFixture.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.Effect;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.simulator.internal.catalogue.Catalogue;
import io.gossip.simulator.law.RunWaiverTotals;
import io.gossip.simulator.law.Violation;
import io.gossip.simulator.run.RunResult;
import io.gossip.simulator.run.Simulation;
import io.gossip.simulator.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that a scoped waiver covers only the affected member, and only while it is affected. */
class WaiverScopeTest {
    private static final long SECOND = 1_000_000_000L;
    private static final KeyMutation FORGED = new KeyMutation("k", "forged", 1, EntryStatus.SET);
    private static final NodeIdentity ATTACKER = identity("attacker", 9);
    private static final Set<String> SCOPED = Set.of(
            LawBook.OWN_STATE,
            LawBook.AGREEMENT_ON_KEYS,
            LawBook.CONFIRMED_IS_KNOWN,
            LawBook.NO_RESURRECTION_OF_MEMBERS);

    private final CheckerFixture fixture = new CheckerFixture(Set.of(), SCOPED);
    private final LawBook invariants = fixture.invariants;

    private void forgeOwnersKey() {
        fixture.receive(BYSTANDER.gossipAddress(), null, update(OWNER, 1, FORGED));
    }

    private void review(int second, KeyMutation held, long drainedAtNanos) {
        invariants.now(second * SECOND);
        invariants.reviewWaivers(owner -> List.of(state(owner, 1, held)), drainedAtNanos);
    }

    @Test
    void coversAForgedCopyAndItsReplicas() {
        forgeOwnersKey();
        review(10, FORGED, 0);
        fixture.receive(BYSTANDER.gossipAddress(), BYSTANDER, update(OWNER, 1, FORGED));

        assertThat(fixture.violated()).isEmpty();
        assertThat(invariants.excusedCount()).isEqualTo(2);
    }

    @Test
    void doesNotCoverTheTimeBeforeTheForgery() {
        fixture.receive(BYSTANDER.gossipAddress(), null);
        fixture.receive(BYSTANDER.gossipAddress(), BYSTANDER, update(OWNER, 1, FORGED));

        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void doesNotCoverAnotherMember() {
        forgeOwnersKey();
        fixture.observe(update(BYSTANDER, 1, FORGED));

        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void doesNotCoverAnInvariantThatTheScenarioDoesNotName() {
        fixture.receive(BYSTANDER.gossipAddress(), null, update(OWNER, 1));
        fixture.sample(state(OWNER, 1), state(BYSTANDER, 0));

        assertThat(fixture.violated()).containsExactly(LawBook.NOTHING_OVERLOOKED);
    }

    @Test
    void endsWhenAllCopiesAreIntact() {
        invariants.now(2 * SECOND);
        forgeOwnersKey();
        review(5, ENTRY, 0);
        invariants.now(60 * SECOND);
        fixture.observe(update(OWNER, 1, FORGED));

        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
        assertThat(invariants.waiverTotals().memberSeconds()).isEqualTo(3);
    }

    @Test
    void lastsUntilEarlierDatagramsHaveArrived() {
        forgeOwnersKey();
        review(1, ENTRY, 5 * SECOND);
        review(4, ENTRY, 8 * SECOND);
        assertThat(invariants.isWaived(LawBook.OWN_STATE, OWNER)).isTrue();

        review(6, ENTRY, 10 * SECOND);
        assertThat(invariants.isWaived(LawBook.OWN_STATE, OWNER)).isFalse();
    }

    @Test
    void coversAForgedCopyAgainWhenItsRemovedOwnerReturns() {
        forgeOwnersKey();
        removeOwner();
        review(1, ENTRY, 0);
        assertThat(invariants.isWaived(LawBook.OWN_STATE, OWNER)).isFalse();

        relistOwnerWith(FORGED);
        assertThat(fixture.violated()).isEmpty();

        review(2, ENTRY, 0);
        removeOwner();
        relistOwnerWith(FORGED);
        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void coversACopyThatWasForgedWhileItsOwnerWasRemoved() {
        removeOwner();
        fixture.receive(BYSTANDER.gossipAddress(), null);
        assertThat(invariants.isWaived(LawBook.OWN_STATE, OWNER)).isFalse();

        relistOwnerWith(FORGED);
        assertThat(fixture.violated()).isEmpty();
    }

    @Test
    void coversAForgeryThatWasRelayedWhileItsOwnerWasRemoved() {
        removeOwner();
        invariants.receiving(3, BYSTANDER, OWNER.gossipAddress(), null);
        invariants.changed(3, BYSTANDER, new ClusterEvent.MemberJoined(OWNER));
        invariants.changed(3, BYSTANDER, update(OWNER, 1, FORGED));
        invariants.stopped(BYSTANDER);
        review(1, ENTRY, 0);

        relistOwnerWith(FORGED);
        assertThat(fixture.violated()).isEmpty();
    }

    @Test
    void doesNotCoverTheCopyOfARemovedMemberThatNoForgeryCanHaveReached() {
        fixture.receive(BYSTANDER.gossipAddress(), null);
        removeOwner();
        fixture.receive(ATTACKER.gossipAddress(), null);
        invariants.receiving(3, BYSTANDER, OWNER.gossipAddress(), null);
        invariants.stopped(BYSTANDER);

        relistOwnerWith(FORGED);
        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void doesNotCoverACopyThatIsFetchedAgainAfterTheForgedOneWasDropped() {
        forgeOwnersKey();
        removeOwner();
        review(1, ENTRY, 0);
        fixture.receive(OWNER.gossipAddress(), OWNER, new ClusterEvent.MemberJoined(OWNER));
        fixture.receive(OWNER.gossipAddress(), OWNER, wholeCopy(FORGED));

        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void coversOnlyTheStaleKeysOfARemovedMemberThatReusedItsGeneration() {
        KeyMutation rewritten = new KeyMutation("k", "second run", 1, EntryStatus.SET);
        removeOwner();
        invariants.stopped(OWNER);
        fixture.start(2, OWNER, rewritten);
        review(1, rewritten, 0);

        relistOwnerWith(ENTRY);
        assertThat(invariants.isWaived(LawBook.AGREEMENT_ON_KEYS, OWNER)).isTrue();
        assertThat(invariants.isWaived(LawBook.OWN_STATE, OWNER)).isFalse();
    }

    @Test
    void coversAnUnverifiedMemberAgainstAnAttackerAtItsOwnAddress() {
        introduceOwner();
        hearOwner(BYSTANDER, false, 6);
        hearOwner(OWNER, false, 6);
        hearOwner(BYSTANDER, true, 6);
        fixture.receive(ATTACKER.gossipAddress(), null, update(OWNER, 1, FORGED));
        assertThat(fixture.violated()).isEmpty();

        fixture.receive(ATTACKER.gossipAddress(), null, update(BYSTANDER, 1, FORGED));
        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void doesNotCoverAnUnverifiedMemberWithoutAnAttacker() {
        introduceOwner();
        fixture.receive(BYSTANDER.gossipAddress(), BYSTANDER, update(OWNER, 1, FORGED));

        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void doesNotCoverAMemberThatItsOwnHeartbeatHasVerified() {
        introduceOwner();
        hearOwner(OWNER, false, 6);
        fixture.receive(ATTACKER.gossipAddress(), null, update(OWNER, 1, FORGED));

        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void doesNotCoverAMemberThatASeedNodeHasVerified() {
        introduceOwner();
        hearOwner(BYSTANDER, true, 6);
        fixture.receive(ATTACKER.gossipAddress(), null, update(OWNER, 1, FORGED));

        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void doesNotCoverAPredecessorAtTheHoldersOwnAddress() {
        NodeIdentity predecessor = new NodeIdentity("observer", 0, OBSERVER.gossipAddress());
        fixture.start(3, predecessor, ENTRY);
        fixture.receive(
                ATTACKER.gossipAddress(),
                null,
                new ClusterEvent.MemberJoined(predecessor),
                update(predecessor, 1, FORGED));

        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void coversAnUnverifiedMemberWhoseCopyWasForgedWhileItWasRemoved() {
        introduceOwner();
        removeOwner();
        fixture.receive(ATTACKER.gossipAddress(), null);
        relistOwnerWith(FORGED);

        assertThat(fixture.violated()).isEmpty();
    }

    private void introduceOwner() {
        removeOwner();
        fixture.receive(BYSTANDER.gossipAddress(), BYSTANDER, new ClusterEvent.MemberJoined(OWNER));
        hearOwner(BYSTANDER, false, 5);
    }

    private void hearOwner(NodeIdentity sender, boolean isSeed, long heartbeat) {
        invariants.received(OBSERVER, sender.gossipAddress(), isSeed, owner -> heartbeat);
    }

    private void removeOwner() {
        fixture.observe(new ClusterEvent.MemberRemoved(OWNER));
    }

    private void relistOwnerWith(KeyMutation held) {
        fixture.receive(OWNER.gossipAddress(), OWNER, new ClusterEvent.MemberJoined(OWNER), wholeCopy(held));
    }

    private static ClusterEvent wholeCopy(KeyMutation held) {
        return new ClusterEvent.KeysChanged(OWNER, true, 1, 0, List.of(KeyChange.of(held)));
    }

    @Test
    void coversOnlyInventedMembersIfTheAttackerUsesItsOwnAddress() {
        NodeIdentity invented = identity("invented", 9);
        fixture.receive(
                invented.gossipAddress(), null, new ClusterEvent.MemberJoined(invented), update(invented, 1, FORGED));
        assertThat(fixture.violated()).isEmpty();

        fixture.receive(invented.gossipAddress(), null, update(OWNER, 1, FORGED));
        assertThat(fixture.violated()).containsExactly(LawBook.OWN_STATE);
    }

    @Test
    void coversAReusedGenerationUntilTheOldKeysAreGone() {
        KeyMutation rewritten = new KeyMutation("k", "second run", 1, EntryStatus.SET);
        invariants.stopped(OWNER);
        fixture.start(2, OWNER, rewritten);
        review(1, ENTRY, 0);
        assertThat(invariants.isWaived(LawBook.AGREEMENT_ON_KEYS, OWNER)).isTrue();
        assertThat(invariants.isWaived(LawBook.AGREEMENT_ON_KEYS, BYSTANDER)).isFalse();
        assertThat(invariants.isWaived(LawBook.OWN_STATE, OWNER)).isFalse();

        review(2, rewritten, 0);
        assertThat(invariants.isWaived(LawBook.AGREEMENT_ON_KEYS, OWNER)).isFalse();
    }

    @Test
    void coversARelistingOnlyByTheLateDatagramOfTheStoppedMember() {
        fixture.sample(state(OWNER, 0), state(BYSTANDER, 0));
        invariants.stopped(OWNER);
        relistOwnerOnADatagramFrom(OWNER);
        assertThat(fixture.violated()).isEmpty();

        relistOwnerOnADatagramFrom(BYSTANDER);
        invariants.stopped(BYSTANDER);
        relistOwnerOnADatagramFrom(BYSTANDER);
        assertThat(fixture.violated())
                .containsExactly(LawBook.NO_RESURRECTION_OF_MEMBERS, LawBook.NO_RESURRECTION_OF_MEMBERS);
    }

    @Test
    void coversADelayedRelistingAfterALateDatagramOnce() {
        fixture.sample(state(OWNER, 0), state(BYSTANDER, 0));
        invariants.stopped(OWNER);
        fixture.observe(new ClusterEvent.MemberRemoved(OWNER));
        fixture.receive(OWNER.gossipAddress(), OWNER);
        fixture.receive(
                BYSTANDER.gossipAddress(),
                BYSTANDER,
                new ClusterEvent.MemberJoined(OWNER),
                new ClusterEvent.MemberAlive(OWNER));
        fixture.sample(state(OWNER, 0), state(BYSTANDER, 0));

        assertThat(fixture.violated()).isEmpty();
        assertThat(invariants.excusedCount()).isEqualTo(1);
        assertThat(invariants.isWaived(LawBook.NO_RESURRECTION_OF_MEMBERS, OWNER))
                .isFalse();
    }

    private void relistOwnerOnADatagramFrom(NodeIdentity sender) {
        fixture.observe(new ClusterEvent.MemberRemoved(OWNER));
        fixture.receive(
                sender.gossipAddress(),
                sender,
                new ClusterEvent.MemberJoined(OWNER),
                new ClusterEvent.MemberAlive(OWNER));
        fixture.sample(state(OWNER, 0), state(BYSTANDER, 0));
    }

    @Test
    void coversOnlyTheReaderWhoseReceiptWasForged() {
        long wait = fixture.await();
        fixture.receive(OWNER.gossipAddress(), null);
        invariants.settled(new Effect.KnowledgeSettled(wait, Set.of()));

        assertThat(invariants.excusedCount()).isEqualTo(1);
        assertThat(invariants.violations()).singleElement().asString().contains(BYSTANDER.toString());
    }

    @Test
    void doesNotCoverReceiptsForWritesAfterTheForgery() {
        long first = fixture.await();
        fixture.receive(OWNER.gossipAddress(), null);
        invariants.settled(new Effect.KnowledgeSettled(first, Set.of(BYSTANDER)));
        assertThat(fixture.violated()).isEmpty();

        List<MemberSnapshot> members = Stream.of(state(OBSERVER, 2), state(OWNER, 0))
                .map(copy -> new MemberSnapshot(copy, MemberState.LIVE))
                .toList();
        long second = invariants
                .awaits(new ClusterSnapshot("test", OBSERVER, members, List.of()), Duration.ofSeconds(1))
                .id();
        invariants.settled(new Effect.KnowledgeSettled(second, Set.of()));
        assertThat(fixture.violated()).containsExactly(LawBook.CONFIRMED_IS_KNOWN);
    }

    @Test
    void aWholeRunWaiverCoversEveryMemberAtAllTimes() {
        CheckerFixture waived = new CheckerFixture(Set.of(LawBook.OWN_STATE), Set.of());
        waived.invariants.now(10 * SECOND);
        waived.observe(update(OWNER, 1, FORGED), update(BYSTANDER, 1, FORGED));

        assertThat(waived.violated()).isEmpty();
        assertThat(waived.invariants.waiverTotals()).isEqualTo(new RunWaiverTotals(1, 30));
    }

    @Test
    void coversTheStaleKeysOfOneMemberInTheKnownLimitScenario() {
        Scenario waived = Catalogue.read("limit-same-generation-overtakes");
        Scenario strict = Scenario.parse(waived.toString().replace("excuse agreement-on-keys where-affected", ""));
        assertThat(Simulation.run(strict).violations())
                .extracting(Violation::law)
                .containsExactly(LawBook.AGREEMENT);

        RunResult result = Simulation.run(waived);
        assertThat(result.violations()).isEmpty();
        assertThat(result.waiverTotals().waivers()).isEqualTo(1);
    }

    @Test
    void coversTheForgeriesOfARealRunAndEndsBeforeTheRunDoes() {
        String text = "scenario lies\nmembers 3\nduration 200s\nat 10s hostile lie 10/s for 2s\n";
        assertThat(Simulation.run(Scenario.parse(text)).passed()).isFalse();

        RunResult result = Simulation.run(
                Scenario.parse(text + "excuse own-state where-affected\nexcuse nothing-overlooked where-affected"));
        assertThat(result.violations()).isEmpty();
        assertThat(result.waiverTotals().memberSeconds()).isStrictlyBetween(0.0, 300.0);
    }
}
