/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.transport.internal.peer.PeerIdentityFrame;
import io.gossip.transport.internal.peer.PeerPortConnectionHandle;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which events on liveness connections count as a crash, and which do not. */
class TcpConnectionCrashDetectorTest {
    private final LivenessFixture fixture = new LivenessFixture(); // runs the monitor of member m

    @Test
    void announcesItsPort() {
        fixture.monitor.begin();
        assertThat(fixture.written).containsEntry(ReservedKeys.LIFE_LINE, "9000");
    }

    @Test
    void connectsToBothNeighboursOnTheRing() {
        fixture.joins("a");
        fixture.joins("b");
        fixture.joins("y");
        fixture.joins("z");
        fixture.joins("x");

        assertThat(fixture.attempts)
                .extracting(LivenessFixture.Attempt::purpose)
                .containsOnly(PeerIdentityFrame.Purpose.LIVENESS);
        assertThat(fixture.attempts)
                .filteredOn(attempt -> !attempt.end().released)
                .extracting(LivenessFixture.Attempt::target)
                .containsExactly(
                        LivenessFixture.livenessAddressOf(LivenessFixture.member("b", 1)),
                        LivenessFixture.livenessAddressOf(LivenessFixture.member("x", 1)));
    }

    @Test
    void confirmsCrashAfterCloseRefusedConnectAndSilence() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().identified(p);
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);

        fixture.failsToConnect(p);
        assertThat(fixture.synTargets).containsExactly(p.gossipAddress());
        fixture.advance(49);
        assertThat(fixture.gone).isEmpty();
        fixture.advance(1);

        assertThat(fixture.gone).containsExactly(p);
        assertThat(fixture.written).containsEntry(ReservedKeys.GONE, p.toString());
    }

    @Test
    void closedIncomingConnectionAlsoStartsCheck() {
        NodeIdentity a = fixture.joins("a");
        fixture.joins("p");
        PeerPortConnectionHandle.Listener incoming = fixture.monitor.accepted(new LivenessFixture.End());
        incoming.identified(a);

        incoming.ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(a);
        fixture.advance(50);

        assertThat(fixture.gone).containsExactly(a);
    }

    @Test
    void memberThatRespondsIsAliveDespiteClosedPort() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);

        fixture.prober.datagramReceived(p.gossipAddress());
        fixture.advance(50);
        fixture.prober.datagramReceived(p.gossipAddress());
        fixture.advance(60_000);

        assertThat(fixture.synTargets).hasSize(2);
        assertThat(fixture.gone).isEmpty();
    }

    @Test
    void lateGracefulLeaveIsNotACrash() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);
        fixture.changed(List.of(new ClusterEvent.MemberLeft(p)));
        fixture.advance(60_000);

        assertThat(fixture.gone).isEmpty();
        assertThat(fixture.written).isEmpty();
    }

    @Test
    void datagramInFlightDoesNotCountAsResponse() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);

        fixture.prober.datagramReceived(p.gossipAddress());
        fixture.advance(100);

        assertThat(fixture.gone).containsExactly(p);
    }

    @Test
    void waitsLongerForDistantMembers() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.advance(90);
        fixture.failsToConnect(p);

        fixture.advance(269);
        assertThat(fixture.gone).isEmpty();
        fixture.advance(1);
        assertThat(fixture.gone).containsExactly(p);
    }

    @ParameterizedTest
    @ValueSource(ints = {90, 2_090})
    void waitsForTheLateRefusalOfWindowsWithoutTakingItForDistance(int refusedAfterMillis) {
        fixture.refusalDelayMillis = 2_000;
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        LivenessFixture.Attempt check = fixture.last();
        fixture.advance(refusedAfterMillis);
        assertThat(check.end().closed).isFalse();
        check.listener().ended(PeerPortConnectionHandle.End.REFUSED);

        fixture.advance(269);
        assertThat(fixture.gone).isEmpty();
        fixture.advance(1);
        assertThat(fixture.gone).containsExactly(p);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2_000})
    void aFrozenProcessIsNotCalledDead(int refusalDelayMillis) {
        fixture.refusalDelayMillis = refusalDelayMillis;
        fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);

        fixture.advance(60_000); // the operating system accepts the connection, but the process does not respond

        assertThat(fixture.attempts.get(1).end().closed).isTrue();
        assertThat(fixture.gone).isEmpty();
    }

    @Test
    void otherConnectFailureIsNoEvidence() {
        fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.last().listener().ended(PeerPortConnectionHandle.End.FAILED);
        fixture.advance(50);

        assertThat(fixture.synTargets).isEmpty();
        assertThat(fixture.gone).isEmpty();
    }

    @Test
    void refusedLifeLineIsADeathOnlyOnceTheUdpPortIsClosed() {
        NodeIdentity p = fixture.joins("p");
        fixture.isUdpPortClosed = false;
        for (int tries = 1; tries < 5; tries++) {
            fixture.last().listener().ended(PeerPortConnectionHandle.End.REFUSED);
            fixture.failsToConnect(p);
            fixture.advance(5_000);
        }
        assertThat(fixture.unreachable).isEmpty();

        fixture.isUdpPortClosed = true;
        fixture.last().listener().ended(PeerPortConnectionHandle.End.REFUSED);
        fixture.failsToConnect(p);
        fixture.advance(50);

        assertThat(fixture.unreachable).containsExactly(p);
        assertThat(fixture.gone).isEmpty();
        assertThat(fixture.written).doesNotContainKey(ReservedKeys.GONE);
        assertThat(fixture.openProbes).isZero();
    }

    @Test
    void refusalAfterAReleaseStartsNoCheck() {
        fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.RELEASED);
        fixture.advance(100);
        fixture.last().listener().ended(PeerPortConnectionHandle.End.REFUSED);

        assertThat(fixture.attempts)
                .extracting(LivenessFixture.Attempt::purpose)
                .containsExactly(PeerIdentityFrame.Purpose.LIVENESS, PeerIdentityFrame.Purpose.LIVENESS);
    }

    @Test
    void stopEndsACheckAndItsSockets() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);

        fixture.prober.stop();
        fixture.advance(1_000);

        assertThat(fixture.gone).isEmpty();
        assertThat(fixture.openProbes).isZero();
    }

    @Test
    void severalThatDiedTogetherAreFoundOneAfterTheOther() {
        NodeIdentity n = fixture.joins("n");
        NodeIdentity o = fixture.joins("o");
        fixture.joins("p");
        fixture.joins("q");
        fixture.attempts.get(0).listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(n);
        fixture.advance(50);
        assertThat(fixture.last().target()).isEqualTo(LivenessFixture.livenessAddressOf(o));

        fixture.last().listener().ended(PeerPortConnectionHandle.End.REFUSED);
        fixture.failsToConnect(o);
        fixture.advance(50);

        assertThat(fixture.gone).containsExactly(n, o);
        assertThat(fixture.written).containsEntry(ReservedKeys.GONE, o + "\n" + n);
    }

    @Test
    void retriesWhileProcessIsStillClosingItsPort() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.advance(20);

        fixture.failsToConnect(p);
        fixture.advance(50);

        assertThat(fixture.gone).containsExactly(p);
    }

    @Test
    void verifiesReportedCrashItself() {
        NodeIdentity p = fixture.joins("p");
        NodeIdentity q = fixture.joins("q");

        fixture.changed(List.of(LivenessFixture.key(p, ReservedKeys.GONE, "nobody\n" + q)));
        fixture.advance(20);
        assertThat(fixture.gone).isEmpty();
        fixture.failsToConnect(q);
        fixture.advance(50);

        assertThat(fixture.gone).containsExactly(q);
        assertThat(fixture.written).as("the crash is already reported").isEmpty();
    }

    @Test
    void verifiesEarlyReportOnceTheMemberIsLive() {
        NodeIdentity p = fixture.joins("p");
        NodeIdentity q = LivenessFixture.member("q", 1);
        fixture.changed(List.of(LivenessFixture.key(p, ReservedKeys.GONE, q.toString())));
        fixture.joins("q");

        fixture.advance(20);

        assertThat(fixture.last().purpose()).isEqualTo(PeerIdentityFrame.Purpose.IDENTIFY);
        assertThat(fixture.last().target()).isEqualTo(LivenessFixture.livenessAddressOf(q));
    }

    @Test
    void ignoresReportOfMemberThatIsNotLive() {
        NodeIdentity p = fixture.joins("p");
        fixture.changed(List.of(LivenessFixture.key(LivenessFixture.member("x", 1), ReservedKeys.GONE, p.toString())));
        fixture.advance(20);

        assertThat(fixture.attempts)
                .extracting(LivenessFixture.Attempt::purpose)
                .containsOnly(PeerIdentityFrame.Purpose.LIVENESS);
    }

    @Test
    void withdrawsItsReportWhenTheMemberIsLiveAgain() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.last().listener().identified(LivenessFixture.member("p", 2));
        assertThat(fixture.written).containsEntry(ReservedKeys.GONE, p.toString());

        fixture.changed(List.of(new ClusterEvent.MemberAlive(p)));

        assertThat(fixture.written).containsEntry(ReservedKeys.GONE, "");
    }

    @Test
    void successorOnThePeerPortProvesCrash() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.last().listener().identified(LivenessFixture.member("p", 2));

        assertThat(fixture.gone).containsExactly(p);
    }

    @Test
    void successorOnTheGossipAddressProvesCrash() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);
        fixture.prober.datagramReceived(p.gossipAddress());
        fixture.changed(List.of(new ClusterEvent.MemberJoined(LivenessFixture.member("p", 2))));
        fixture.advance(50);

        assertThat(fixture.gone).containsExactly(p);
    }

    @Test
    void deadMemberWithHigherGenerationIsNoSuccessor() {
        NodeIdentity former = LivenessFixture.member("p", 2);
        fixture.changed(List.of(
                new ClusterEvent.MemberJoined(former),
                new ClusterEvent.MemberAlive(former),
                new ClusterEvent.MemberDead(former)));
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);

        fixture.prober.datagramReceived(p.gossipAddress());
        fixture.advance(50);
        fixture.prober.datagramReceived(p.gossipAddress());
        fixture.advance(60_000);

        assertThat(fixture.gone).isEmpty();
    }

    @Test
    void unrelatedMemberOnThePortProvesNothing() {
        fixture.joins("p");
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.last().listener().identified(LivenessFixture.member("x", 2));
        fixture.advance(60_000);

        assertThat(fixture.gone).isEmpty();
    }

    @Test
    void releasedConnectionStartsNoCheck() {
        NodeIdentity p = fixture.joins("p");
        fixture.last().listener().identified(p);
        fixture.last().listener().ended(PeerPortConnectionHandle.End.RELEASED);

        assertThat(fixture.attempts).hasSize(1);
    }

    @Test
    void closesConnectionOfUnknownMember() {
        NodeIdentity p = fixture.joins("p");
        LivenessFixture.End known = new LivenessFixture.End();
        fixture.monitor.accepted(known).identified(p);
        LivenessFixture.End unknown = new LivenessFixture.End();
        fixture.monitor.accepted(unknown).identified(LivenessFixture.member("x", 1));

        fixture.advance(10_000);

        assertThat(unknown.closed).isTrue();
        assertThat(known.closed).isFalse();
    }

    @Test
    void ignoresMembersWithoutValidLivenessPort() {
        NodeIdentity rust = LivenessFixture.member("p", 1);
        fixture.changed(List.of(new ClusterEvent.MemberJoined(rust), new ClusterEvent.MemberAlive(rust)));
        for (String port : List.of("", "0", "65536", "-1", "80 ", "x")) {
            fixture.changed(List.of(LivenessFixture.key(rust, ReservedKeys.LIFE_LINE, port)));
        }

        assertThat(fixture.attempts).isEmpty();
    }

    @Test
    void releasesConnectionsOnlyAfterGracefulLeave() {
        NodeIdentity p = fixture.joins("p");
        LivenessFixture.End incoming = new LivenessFixture.End();
        fixture.monitor.accepted(incoming).identified(p);

        fixture.monitor.stop(true);

        assertThat(incoming.released).isTrue();
        assertThat(fixture.last().end().released).isTrue();
        fixture.monitor.stop(false);
        assertThat(incoming.closed).isTrue();
        fixture.advance(60_000);
        assertThat(fixture.attempts).hasSize(1);
    }

    @Test
    void pausedMemberBehindStoppedProxyIsNotDead() {
        NodeIdentity p = fixture.joins("p");
        fixture.isUdpPortClosed = false;
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);

        fixture.advance(600);
        fixture.prober.datagramReceived(p.gossipAddress());
        fixture.advance(60_000);

        assertThat(fixture.gone).isEmpty();
        assertThat(fixture.openProbes).isZero();
    }

    @Test
    void aDeathIsKnownWithinASecondWhereIcmpIsDropped() {
        NodeIdentity p = fixture.joins("p");
        fixture.isUdpPortClosed = false;
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);

        fixture.advance(650);

        assertThat(fixture.gone).containsExactly(p);
    }

    @Test
    void memberIsNotDeadWhileItsIncomingConnectionIsInUse() {
        NodeIdentity p = fixture.joins("p");
        PeerPortConnectionHandle.Listener incoming = fixture.monitor.accepted(new LivenessFixture.End());
        incoming.identified(p);
        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);
        fixture.advance(2_000);
        assertThat(fixture.gone).isEmpty();

        incoming.ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);
        fixture.advance(50);

        assertThat(fixture.gone).containsExactly(p);
    }

    @Test
    void idleIncomingConnectionDoesNotDelayDetection() {
        NodeIdentity p = fixture.joins("p");
        fixture.monitor.accepted(new LivenessFixture.End()).identified(p);
        fixture.advance(60_000);

        fixture.last().listener().ended(PeerPortConnectionHandle.End.CLOSED);
        fixture.failsToConnect(p);
        fixture.advance(50);

        assertThat(fixture.gone).containsExactly(p);
    }

    @Test
    void sendsKeepAlivesAndReplacesUnresponsiveConnection() {
        NodeIdentity p = fixture.joins("p");
        LivenessFixture.Attempt line = fixture.last();
        for (int sent = 1; sent <= 10; sent++) {
            line.listener().identified(p);
            fixture.advance(5_000);
            assertThat(line.end().keepAlives).isEqualTo(sent);
        }
        assertThat(fixture.attempts).hasSize(1);

        fixture.advance(10_000);

        assertThat(line.end().released).isTrue();
        assertThat(fixture.attempts)
                .extracting(LivenessFixture.Attempt::purpose)
                .containsExactly(PeerIdentityFrame.Purpose.LIVENESS, PeerIdentityFrame.Purpose.LIVENESS);
        assertThat(fixture.gone).isEmpty();
    }

    @Test
    void replacesAConnectionWhoseGreetingIsNeverAnswered() {
        fixture.joins("p");
        LivenessFixture.Attempt line = fixture.last();

        fixture.advance(10_000);

        assertThat(line.end().released).isTrue();
        assertThat(fixture.attempts).hasSize(2);
    }

    @Test
    void releasesASilentIncomingConnectionOnceItsPeerUsesAnother() {
        NodeIdentity p = fixture.joins("p");
        LivenessFixture.End dropped = new LivenessFixture.End();
        fixture.monitor.accepted(dropped).identified(p);
        fixture.advance(25_000);
        assertThat(dropped.released).isFalse();

        LivenessFixture.End replacement = new LivenessFixture.End();
        fixture.monitor.accepted(replacement).identified(p);
        fixture.advance(10_000);

        assertThat(dropped.released).isTrue();
        assertThat(replacement.released).isFalse();
    }
}
