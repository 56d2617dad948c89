/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.peer.GreetingFrame;
import io.gossip.transport.internal.peer.PeerPortConnection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is concluded from the end of a connection, and what is not. */
class LivenessMonitorTest {
    private final LivenessFixture stage = new LivenessFixture(); // the member m

    @Test
    void tellsOthersWhereItComesIn() {
        stage.line.begin();
        assertThat(stage.written).containsEntry(ReservedKeys.LIFE_LINE, "9000");
    }

    @Test
    void leadsToBothNeighboursInIdentityOrderWhichIsARing() {
        stage.joins("a");
        stage.joins("b");
        stage.joins("y");
        stage.joins("z");
        stage.joins("x");

        assertThat(stage.attempts)
                .extracting(LivenessFixture.Attempt::purpose)
                .containsOnly(GreetingFrame.Purpose.LINE);
        assertThat(stage.attempts)
                .filteredOn(attempt -> !attempt.end().released)
                .extracting(LivenessFixture.Attempt::target)
                .containsExactly(
                        LivenessFixture.lineOf(LivenessFixture.member("b", 1)),
                        LivenessFixture.lineOf(LivenessFixture.member("x", 1)));
    }

    @Test
    void whoseLineClosesAndWhosePortRefusesAndWhoIsSilentIsGone() {
        NodeIdentity p = stage.joins("p");
        stage.last().owner().greeted(p);
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);

        stage.refuses(p);
        assertThat(stage.asked).containsExactly(p.gossipAddress());
        stage.passes(49);
        assertThat(stage.gone).isEmpty();
        stage.passes(1);

        assertThat(stage.gone).containsExactly(p);
        assertThat(stage.written).containsEntry(ReservedKeys.GONE, p.toString());
    }

    @Test
    void theEndOfTheLineOfAnotherIsACauseToo() {
        NodeIdentity a = stage.joins("a");
        stage.joins("p");
        PeerPortConnection.Owner guest = stage.line.accepted(new LivenessFixture.End());
        guest.greeted(a);

        guest.ended(PeerPortConnection.End.CLOSED);
        stage.refuses(a);
        stage.passes(50);

        assertThat(stage.gone).containsExactly(a);
    }

    @Test
    void whoAnswersIsAliveWhateverItsPortSays() {
        NodeIdentity p = stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.refuses(p);

        stage.line.heard(p.gossipAddress());
        stage.passes(50);
        stage.line.heard(p.gossipAddress());
        stage.passes(60_000);

        assertThat(stage.asked).hasSize(2);
        assertThat(stage.gone).isEmpty();
    }

    @Test
    void whoseGoodbyeComesLateHasLeft() {
        NodeIdentity p = stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.refuses(p);
        stage.line.changed(List.of(new ClusterEvent.MemberLeft(p)));
        stage.passes(60_000);

        assertThat(stage.gone).isEmpty();
        assertThat(stage.written).isEmpty();
    }

    @Test
    void whatWasOnItsWayWhenAProcessEndedIsNoAnswer() {
        NodeIdentity p = stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.refuses(p);

        stage.line.heard(p.gossipAddress());
        stage.passes(100);

        assertThat(stage.gone).containsExactly(p);
    }

    @Test
    void farAwayMembersHaveLongerToAnswer() {
        NodeIdentity p = stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.passes(90);
        stage.refuses(p);

        stage.passes(269);
        assertThat(stage.gone).isEmpty();
        stage.passes(1);
        assertThat(stage.gone).containsExactly(p);
    }

    @Test
    void aFrozenProcessIsNotCalledDead() {
        stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);

        stage.passes(60_000); // the system accepts the question, and nobody answers

        assertThat(stage.attempts.get(1).end().closed).isTrue();
        assertThat(stage.gone).isEmpty();
    }

    @Test
    void aFailureThatIsNoRefusalSaysNothing() {
        stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.last().owner().ended(PeerPortConnection.End.FAILED);
        stage.passes(50);

        assertThat(stage.asked).isEmpty();
        assertThat(stage.gone).isEmpty();
    }

    @Test
    void aRefusalWithoutACauseSaysNothing() {
        NodeIdentity p = stage.joins("p");

        for (int tries = 1; tries < 5; tries++) {
            stage.last().owner().ended(PeerPortConnection.End.REFUSED);
            stage.passes(30_000);
            assertThat(stage.attempts).as("tried again").hasSize(tries + 1);
        }

        assertThat(stage.attempts)
                .extracting(LivenessFixture.Attempt::purpose)
                .containsOnly(GreetingFrame.Purpose.LINE);
        assertThat(stage.gone).doesNotContain(p);
    }

    @Test
    void severalThatDiedTogetherAreFoundOneAfterTheOther() {
        NodeIdentity n = stage.joins("n");
        NodeIdentity o = stage.joins("o");
        stage.joins("p");
        stage.joins("q");
        stage.attempts.get(0).owner().ended(PeerPortConnection.End.CLOSED);
        stage.refuses(n);
        stage.passes(50);
        assertThat(stage.last().target()).isEqualTo(LivenessFixture.lineOf(o));

        stage.last().owner().ended(PeerPortConnection.End.REFUSED);
        stage.refuses(o);
        stage.passes(50);

        assertThat(stage.gone).containsExactly(n, o);
        assertThat(stage.written).containsEntry(ReservedKeys.GONE, o + "\n" + n);
    }

    @Test
    void asksAgainWhileAProcessIsStillClosingItsPort() {
        NodeIdentity p = stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.passes(20);

        stage.refuses(p);
        stage.passes(50);

        assertThat(stage.gone).containsExactly(p);
    }

    @Test
    void whoIsToldTriesForItself() {
        NodeIdentity p = stage.joins("p");
        NodeIdentity q = stage.joins("q");

        stage.line.changed(List.of(LivenessFixture.key(p, ReservedKeys.GONE, "nobody\n" + q)));
        stage.passes(20);
        assertThat(stage.gone).isEmpty();
        stage.refuses(q);
        stage.passes(50);

        assertThat(stage.gone).containsExactly(q);
        assertThat(stage.written).as("it is told already").isEmpty();
    }

    @Test
    void whoHearsOfADeathFirstAsksWhenItTakesTheMemberForLive() {
        NodeIdentity p = stage.joins("p");
        NodeIdentity q = LivenessFixture.member("q", 1);
        stage.line.changed(List.of(LivenessFixture.key(p, ReservedKeys.GONE, q.toString())));
        stage.joins("q");

        stage.passes(20);

        assertThat(stage.last().purpose()).isEqualTo(GreetingFrame.Purpose.QUESTION);
        assertThat(stage.last().target()).isEqualTo(LivenessFixture.lineOf(q));
    }

    @Test
    void whoIsNoLiveMemberIsNotListenedTo() {
        NodeIdentity p = stage.joins("p");
        stage.line.changed(
                List.of(LivenessFixture.key(LivenessFixture.member("x", 1), ReservedKeys.GONE, p.toString())));
        stage.passes(20);

        assertThat(stage.attempts)
                .extracting(LivenessFixture.Attempt::purpose)
                .containsOnly(GreetingFrame.Purpose.LINE);
    }

    @Test
    void aSuccessorInItsPlaceProvesItsEnd() {
        NodeIdentity p = stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.last().owner().greeted(LivenessFixture.member("p", 2));

        assertThat(stage.gone).containsExactly(p);
    }

    @Test
    void aSuccessorThatAnswersInItsPlaceProvesItsEnd() {
        NodeIdentity p = stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.refuses(p);
        stage.line.heard(p.gossipAddress());
        stage.line.changed(List.of(new ClusterEvent.MemberJoined(LivenessFixture.member("p", 2))));
        stage.passes(50);

        assertThat(stage.gone).containsExactly(p);
    }

    @Test
    void whoIsDeadSucceedsNobodyWhoseClockWasSetBack() {
        NodeIdentity former = LivenessFixture.member("p", 2);
        stage.line.changed(List.of(
                new ClusterEvent.MemberJoined(former),
                new ClusterEvent.MemberAlive(former),
                new ClusterEvent.MemberDead(former)));
        NodeIdentity p = stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.refuses(p);

        stage.line.heard(p.gossipAddress());
        stage.passes(50);
        stage.line.heard(p.gossipAddress());
        stage.passes(60_000);

        assertThat(stage.gone).isEmpty();
    }

    @Test
    void somebodyElseBehindItsPortProvesNothing() {
        stage.joins("p");
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.last().owner().greeted(LivenessFixture.member("x", 2));
        stage.passes(60_000);

        assertThat(stage.gone).isEmpty();
    }

    @Test
    void aLineThatIsLetGoIsNoCause() {
        NodeIdentity p = stage.joins("p");
        stage.last().owner().greeted(p);
        stage.last().owner().ended(PeerPortConnection.End.RELEASED);

        assertThat(stage.attempts).hasSize(1);
    }

    @Test
    void whoIsNoMemberIsDropped() {
        NodeIdentity p = stage.joins("p");
        LivenessFixture.End known = new LivenessFixture.End();
        stage.line.accepted(known).greeted(p);
        LivenessFixture.End stranger = new LivenessFixture.End();
        stage.line.accepted(stranger).greeted(LivenessFixture.member("x", 1));

        stage.passes(10_000);

        assertThat(stranger.closed).isTrue();
        assertThat(known.closed).isFalse();
    }

    @Test
    void membersWithoutALineAreLeftToPhi() {
        NodeIdentity rust = LivenessFixture.member("p", 1);
        stage.line.changed(List.of(new ClusterEvent.MemberJoined(rust), new ClusterEvent.MemberAlive(rust)));
        for (String port : List.of("", "0", "65536", "-1", "80 ", "x")) {
            stage.line.changed(List.of(LivenessFixture.key(rust, ReservedKeys.LIFE_LINE, port)));
        }

        assertThat(stage.attempts).isEmpty();
    }

    @Test
    void whoHasLeftSaysSoOnItsLinesAndWhoDiesDoesNot() {
        NodeIdentity p = stage.joins("p");
        LivenessFixture.End guest = new LivenessFixture.End();
        stage.line.accepted(guest).greeted(p);

        stage.line.stop(true);

        assertThat(guest.released).isTrue();
        assertThat(stage.last().end().released).isTrue();
        stage.line.stop(false);
        assertThat(guest.closed).isTrue();
        stage.passes(60_000);
        assertThat(stage.attempts).hasSize(1);
    }

    @Test
    void aMemberThatPausesWhileAProxyRefusesIsNotDead() {
        NodeIdentity p = stage.joins("p");
        stage.isUdpPortClosed = false;
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.refuses(p);

        stage.passes(600);
        stage.line.heard(p.gossipAddress());
        stage.passes(60_000);

        assertThat(stage.gone).isEmpty();
        assertThat(stage.openProbes).isZero();
    }

    @Test
    void aDeathIsKnownWithinASecondWhereIcmpIsDropped() {
        NodeIdentity p = stage.joins("p");
        stage.isUdpPortClosed = false;
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.refuses(p);

        stage.passes(650);

        assertThat(stage.gone).containsExactly(p);
    }

    @Test
    void aMemberWhoseOwnLineIsInUseIsNotDeadUntilThatCloses() {
        NodeIdentity p = stage.joins("p");
        PeerPortConnection.Owner guest = stage.line.accepted(new LivenessFixture.End());
        guest.greeted(p);
        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.refuses(p);
        stage.passes(2_000);
        assertThat(stage.gone).isEmpty();

        guest.ended(PeerPortConnection.End.CLOSED);
        stage.refuses(p);
        stage.passes(50);

        assertThat(stage.gone).containsExactly(p);
    }

    @Test
    void anIncomingLineWithoutKeepAlivesDoesNotDelayTheVerdict() {
        NodeIdentity p = stage.joins("p");
        stage.line.accepted(new LivenessFixture.End()).greeted(p);
        stage.passes(60_000);

        stage.last().owner().ended(PeerPortConnection.End.CLOSED);
        stage.refuses(p);
        stage.passes(50);

        assertThat(stage.gone).containsExactly(p);
    }

    @Test
    void sendsKeepAlivesAndReplacesALineThatDoesNotAnswerThem() {
        NodeIdentity p = stage.joins("p");
        LivenessFixture.Attempt line = stage.last();
        for (int sent = 1; sent <= 10; sent++) {
            line.owner().greeted(p);
            stage.passes(5_000);
            assertThat(line.end().keepAlives).isEqualTo(sent);
        }
        assertThat(stage.attempts).hasSize(1);

        stage.passes(10_000);

        assertThat(line.end().released).isTrue();
        assertThat(stage.attempts)
                .extracting(LivenessFixture.Attempt::purpose)
                .containsExactly(GreetingFrame.Purpose.LINE, GreetingFrame.Purpose.LINE);
        assertThat(stage.gone).isEmpty();
    }
}
