/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.maps.store.QualifiedMapKey;
import io.gossip.cluster.internal.maps.store.VersionVector;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.check.Verdict;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.invariant.LeaseInvariants.Renewal;
import io.gossip.explorer.invariant.LeaseInvariants.Session;
import io.gossip.explorer.invariant.LifeCycleInvariants.Stage;
import io.gossip.explorer.invariant.MapInvariants.Copy;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Makes each invariant of the leases, the life cycle, gossip, the maps and the channels fail with forged events. */
class MemberInvariantsTest {
    private static final Session SESSION = new Session("group", 7);
    private static final byte[] FIRST = {1};
    private static final byte[] SECOND = {2};

    private final Findings findings = new Findings(() -> 0);
    private final History history = new History();
    private final Life one = new Life(1, "one", "address 1", 0);
    private final Life two = new Life(2, "two", "address 2", 0);
    private final LeaseInvariants leases = new LeaseInvariants(findings, "diverged"::equals);
    private final LifeCycleInvariants lifeCycle = new LifeCycleInvariants(one, findings);
    private final GossipInvariants gossip = new GossipInvariants(one, findings);
    private final MapInvariants maps = new MapInvariants("session", findings);
    private final ChannelInvariants channel = new ChannelInvariants(one, history, findings);

    private Verdict verdict(Checker invariant) {
        return Objects.requireNonNull(findings.verdicts().get(invariant));
    }

    private void assertHolds(Checker invariant) {
        assertThat(verdict(invariant).hasPassed())
                .as(verdict(invariant)::toString)
                .isTrue();
    }

    private void assertViolated(Checker invariant) {
        assertThat(verdict(invariant).violations()).hasSize(1);
    }

    @Test
    void aHolderStopsATenthOfItsLeaseEarly() {
        leases.confirmed(SESSION, new Renewal("one", 10_000, 50_000, 1_000));
        leases.extended("one", 10_000);
        assertHolds(Checker.HOLDER_LEASE);

        leases.extended("one", 10_002);
        assertViolated(Checker.HOLDER_LEASE);
    }

    @Test
    void aHolderHasNoLeaseWithoutAConfirmation() {
        leases.confirmed(SESSION, new Renewal("one", 10_000, 50_000, 1_000));
        leases.extended("two", 2_000);

        assertViolated(Checker.HOLDER_LEASE);
    }

    @Test
    void aLockIsHandedOutInTheFirstHalfOfTheLease() {
        leases.confirmed(SESSION, new Renewal("one", 10_000, 50_000, 1_000));
        leases.handedOut("one", 10_000, 5_499);
        assertHolds(Checker.HOLDER_LEASE);

        leases.handedOut("one", 10_000, 5_502);
        assertViolated(Checker.HOLDER_LEASE);
    }

    @Test
    void aSessionLastsForAWholeLease() {
        leases.confirmed(SESSION, new Renewal("one", 10_000, 50_000, 1_000));
        leases.expired(SESSION, 59_999);

        assertViolated(Checker.LEADER_LEASE);
    }

    @Test
    void anExpiringSessionIsNotConfirmed() {
        leases.confirmed(SESSION, new Renewal("one", 10_000, 50_000, 1_000));
        leases.expired(SESSION, 60_100);
        assertHolds(Checker.LEADER_LEASE);

        leases.confirmed(SESSION, new Renewal("one", 10_000, 60_050, 11_050));
        assertViolated(Checker.LEADER_LEASE);
    }

    @Test
    void onlyAGroupThatHasDivergedMayLoseAnExpiry() {
        Session revived = new Session("diverged", 7);
        leases.expired(revived, 60_000);
        leases.expired(SESSION, 60_000);
        leases.confirmed(revived, new Renewal("one", 10_000, 63_000, 14_000));
        assertThat(verdict(Checker.LEADER_LEASE).violations()).isEmpty();

        leases.confirmed(SESSION, new Renewal("two", 10_000, 63_000, 14_000));
        assertViolated(Checker.LEADER_LEASE);
    }

    @Test
    void aMemberThatHasServedIsNotHeld() {
        List.of(Stage.HELD, Stage.SERVING, Stage.SERVING).forEach(lifeCycle::announces);
        assertHolds(Checker.LIFE_CYCLE);

        lifeCycle.announces(Stage.HELD);
        assertViolated(Checker.LIFE_CYCLE);
    }

    @Test
    void aMemberThatHasLeftDoesNotAct() {
        lifeCycle.acts(false, "voted");
        assertHolds(Checker.LIFE_CYCLE);

        lifeCycle.acts(true, "voted");
        assertViolated(Checker.LIFE_CYCLE);
    }

    @Test
    void aRunningMemberHasCertainlyEndedOnlyIfItHasLeft() {
        lifeCycle.isJudged(two, false, false);
        lifeCycle.isJudged(two, true, true);
        assertHolds(Checker.CERTAIN_ENDS);

        lifeCycle.isJudged(two, true, false);
        assertViolated(Checker.CERTAIN_ENDS);
    }

    @Test
    void theMemberTableAgreesWithTheEngine() {
        gossip.lists(two, true, true);
        gossip.lists(two, false, false);
        assertHolds(Checker.MEMBER_TABLE);

        gossip.lists(two, true, false);
        assertViolated(Checker.MEMBER_TABLE);
    }

    private static NodeSnapshot state(long version, KeyMutation... entries) {
        NodeIdentity owner = new NodeIdentity("two", 1, GossipAddress.parse("10.0.0.2:7280"));
        return new NodeSnapshot(owner, 0, List.of(entries), version, 0);
    }

    @Test
    void aCopyAtTheOwnersVersionHasNoKeyThatTheOwnerHasDeleted() {
        KeyMutation value = new KeyMutation("key", "value", 1, EntryStatus.SET);
        KeyMutation tombstone = new KeyMutation("key", "", 2, EntryStatus.TOMBSTONE);
        gossip.holds(state(1, value), state(2));
        gossip.holds(state(2, tombstone), state(2));
        assertHolds(Checker.EQUAL_KEYS);

        gossip.holds(state(2, value), state(2));
        assertViolated(Checker.EQUAL_KEYS);
    }

    private static VersionedMapEntry write(long number) {
        return new VersionedMapEntry(
                new QualifiedMapKey("sessions", "key"), FIRST, number, 0, VersionedMapEntry.NEVER, 1, number);
    }

    @Test
    void aCopyOnlyMovesForward() {
        for (long number : List.of(1L, 2L, 2L)) {
            maps.observe(List.of(new Copy(one, write(number), new VersionVector())), false);
        }
        assertHolds(Checker.MAP_VERSIONS);

        maps.observe(List.of(new Copy(one, write(1), new VersionVector())), true);
        assertViolated(Checker.MAP_VERSIONS);
    }

    @Test
    void aCopyVanishesOnlyAfterARemoval() {
        List<Copy> present = List.of(new Copy(one, write(1), new VersionVector()));
        List<Copy> absent = List.of(new Copy(one, null, new VersionVector()));
        maps.observe(present, false);
        maps.observe(present, false);
        maps.observe(absent, true);
        assertHolds(Checker.MAP_VERSIONS);

        maps.observe(absent, false);
        assertViolated(Checker.MAP_VERSIONS);
    }

    @Test
    void aVersionVectorCoversOnlyWhatItsMemberHasHad() {
        VersionVector seen = new VersionVector();
        seen.advance(1, 1);
        List<Copy> copies = List.of(new Copy(one, write(2), seen), new Copy(two, write(1), seen));
        maps.observe(copies, false);
        assertHolds(Checker.VERSION_VECTORS);

        seen.advance(1, 2);
        maps.observe(copies, false);
        assertViolated(Checker.VERSION_VECTORS);
    }

    @Test
    void aMessageArrivesAtMostOnce() {
        List.of(FIRST, SECOND, FIRST).forEach(message -> channel.sent(message, 0));
        channel.arrived(two, SECOND, 1);
        channel.arrived(two, FIRST, 1);
        assertHolds(Checker.CHANNELS);

        channel.arrived(two, SECOND, 1);
        assertViolated(Checker.CHANNELS);
    }

    @Test
    void aMessageIsOvertakenOnlyAfterAFault() {
        history.disturbances.add(new Disturbance(new Step(Action.ISOLATE, 1, 0, 5_000), Set.of(one.address), 0));
        for (double millis : List.of(1_000.0, 100_000.0)) {
            channel.sent(FIRST, millis);
            channel.sent(SECOND, millis);
            channel.arrived(two, SECOND, millis + 1);
            assertHolds(Checker.CHANNELS);
            channel.arrived(two, FIRST, millis + 2);
        }

        assertViolated(Checker.CHANNELS);
    }
}
