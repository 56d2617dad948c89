/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.doctor.DiagnosticEvidence.ClockOffset;
import io.gossip.cli.doctor.DiagnosticEvidence.NodeReport;
import io.gossip.cli.doctor.DiagnosticEvidence.PeerReport;
import io.gossip.cli.doctor.DiagnosticEvidence.ProbeResult;
import io.gossip.cli.doctor.DiagnosticEvidence.Tcp;
import io.gossip.cli.doctor.DiagnosticEvidence.Udp;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.web.internal.diagnosis.Diagnosis;
import io.gossip.web.internal.diagnosis.Facts;
import io.gossip.web.internal.diagnosis.Facts.DigestSize;
import io.gossip.web.internal.diagnosis.Facts.Health;
import io.gossip.web.internal.diagnosis.Facts.ListedMember;
import io.gossip.web.internal.diagnosis.Finding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the doctor's checks. Each test starts from the evidence of a healthy cluster and breaks one thing. */
final class DiagnosticCheckRunnerTest {
    private static final GossipAddress SEED_NODE = GossipAddress.parse("10.0.0.9:7000");
    private static final Instant SINCE = Instant.parse("2026-11-21T12:00:07.123Z");
    private static final Set<String> BOTH = Set.of("v0", "v1");
    private static final Health HEALTHY =
            new Health("open", Optional.empty(), true, "", true, false, 0, Optional.empty());

    private NodeIdentity self = identity("one", 7, "10.0.0.1:7000");
    private final ListedMember two = member("two", "10.0.0.2:7000", "live");
    private DigestSize digest = new DigestSize(1_000, 65_507, 0);
    private Health health = HEALTHY;
    private String protocol = "v0";
    private final List<ListedMember> members = new ArrayList<>();
    private final List<PeerReport> peers = new ArrayList<>();
    private final Map<GossipAddress, ProbeResult> probes = new HashMap<>();

    @BeforeEach
    void setUpHealthyCluster() {
        members.addAll(List.of(listed(self, "live"), two));
        peers.add(peer(two, 0, "v0", listed(self, "live")));
        probes.put(self.gossipAddress(), new ProbeResult(Udp.RESPONDS, Tcp.CONNECTS));
        probes.put(two.identity().gossipAddress(), new ProbeResult(Udp.RESPONDS, Tcp.CONNECTS));
        probes.put(SEED_NODE, new ProbeResult(Udp.RESPONDS, Tcp.REFUSED));
    }

    private static NodeIdentity identity(String name, long generation, String address) {
        return new NodeIdentity(name, generation, GossipAddress.parse(address));
    }

    private static ListedMember listed(NodeIdentity identity, String state) {
        return new ListedMember(
                identity,
                state,
                Optional.of(SINCE),
                Optional.of("10.0.0.1:80"),
                Optional.of(BOTH),
                List.of(),
                Optional.empty());
    }

    private static ListedMember member(String name, String address, String state) {
        return listed(identity(name, 1, address), state);
    }

    private NodeReport report(NodeIdentity identity, long aheadMillis, String protocolVersion) {
        return new NodeReport(
                identity, "c", new ClockOffset(aheadMillis, 10), protocolVersion, List.of(SEED_NODE), digest, health);
    }

    private PeerReport peer(
            ListedMember member, long aheadMillis, String protocolVersion, ListedMember... examinedMemberEntries) {
        return new PeerReport(
                member,
                Optional.empty(),
                Optional.of(report(member.identity(), aheadMillis, protocolVersion)),
                List.of(examinedMemberEntries));
    }

    private List<Finding> findings(DiagnosticEvidence evidence) {
        Facts facts = new Facts(
                self,
                health,
                evidence.node().protocolVersion(),
                digest,
                evidence.members(),
                Map.of(),
                Map.of(),
                Map.of(),
                Facts.Data.NONE);
        List<Finding> all = new ArrayList<>(
                Diagnosis.of(List.of(), Optional.of(facts), "http://one").findings());
        all.addAll(DiagnosticCheckRunner.of(evidence));
        return all;
    }

    private void assertFinds(Finding.Level level, String text, String advice) {
        assertThat(findings(new DiagnosticEvidence(report(self, 0, protocol), members, peers, probes, Map.of())))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.level()).isEqualTo(level);
                    assertThat(finding.text()).contains(text);
                    assertThat(finding.advice()).contains(advice);
                });
    }

    @Test
    void findsNothingInHealthyCluster() {
        assertThat(findings(new DiagnosticEvidence(report(self, 0, protocol), members, peers, probes, Map.of())))
                .isEmpty();
    }

    @Test
    void ignoresMissingEvidence() {
        assertThat(findings(
                        new DiagnosticEvidence(report(self, 0, protocol), List.of(), List.of(), Map.of(), Map.of())))
                .isEmpty();
    }

    @Test
    void ignoresPartialDigestsWithProtocolV2() {
        digest = new DigestSize(1_100, 1_232, 40);
        assertThat(findings(new DiagnosticEvidence(
                        report(self, 0, "v2"), List.of(listed(self, "live")), List.of(), Map.of(), Map.of())))
                .isEmpty();
    }

    @Test
    void reportsDroppedFragments() {
        probes.put(SEED_NODE, new ProbeResult(Udp.RESPONDS, Tcp.REFUSED, 9_500));
        assertFinds(
                Finding.Level.PROBLEM, "drops IP fragments: small datagrams reach " + SEED_NODE, "--max-datagram 1232");
        probes.put(SEED_NODE, new ProbeResult(Udp.RESPONDS, Tcp.REFUSED, 1_232));
        assertFinds(Finding.Level.PROBLEM, "about 1232 bytes do not", "--max-datagram set to the path MTU");
    }

    @Test
    void reportsClosedAdvertisedPort() {
        probes.put(self.gossipAddress(), new ProbeResult(Udp.REFUSED, Tcp.CONNECTS));
        assertFinds(
                Finding.Level.PROBLEM,
                "nothing is listening at the advertised address 10.0.0.1:7000",
                "--advertise-addr");
    }

    @Test
    void reportsBlockedUdpToAdvertisedAddress() {
        probes.put(self.gossipAddress(), new ProbeResult(Udp.SILENT, Tcp.CONNECTS));
        assertFinds(Finding.Level.PROBLEM, "10.0.0.1:7000 does not respond to UDP", "firewalls");
    }

    @Test
    void reportsUnreachableAdvertisedAddress() {
        probes.put(self.gossipAddress(), new ProbeResult(Udp.SILENT, Tcp.SILENT));
        assertFinds(Finding.Level.PROBLEM, "neither UDP nor TCP", "--advertise-addr");
    }

    @Test
    void reportsBlockedUdpToPeer() {
        probes.put(two.identity().gossipAddress(), new ProbeResult(Udp.SILENT, Tcp.CONNECTS));
        assertFinds(Finding.Level.PROBLEM, "live member two responds to TCP but not UDP at 10.0.0.2:7000", "UDP");
    }

    @Test
    void doesNotReportStoppedPeerAsBlocked() {
        probes.put(two.identity().gossipAddress(), new ProbeResult(Udp.SILENT, Tcp.SILENT));
        assertThat(findings(new DiagnosticEvidence(report(self, 0, protocol), members, peers, probes, Map.of())))
                .isEmpty();
    }

    @Test
    void reportsSeedNodeOfAnotherCluster() {
        probes.put(SEED_NODE, new ProbeResult(Udp.OTHER_CLUSTER, Tcp.CONNECTS));
        assertFinds(Finding.Level.PROBLEM, "10.0.0.9:7000 belongs to a cluster other than 'c'", "--cluster-id");
    }

    @Test
    void warnsAboutUnresponsiveSeedNode() {
        probes.put(SEED_NODE, new ProbeResult(Udp.SILENT, Tcp.SILENT));
        assertFinds(Finding.Level.WARNING, "does not respond", "--seed");
    }

    @Test
    void reportsPeerThatListsMemberAsDead() {
        peers.set(0, peer(two, 0, "v0", listed(self, "dead")));
        assertFinds(Finding.Level.PROBLEM, "two lists this member as dead", "UDP");
    }

    @Test
    void reportsPeerThatDoesNotListMember() {
        peers.set(0, peer(two, 0, "v0"));
        assertFinds(Finding.Level.PROBLEM, "two does not list this member", "UDP");
    }

    @Test
    void reportsPeerThatKnowsAnotherGeneration() {
        peers.set(0, peer(two, 0, "v0", listed(identity("one", 8, "10.9.9.9:7000"), "live")));
        assertFinds(Finding.Level.PROBLEM, "generation 8 at 10.9.9.9:7000", "--generation");
    }

    @Test
    void advisesNoRestartIfPeerKnowsOnlyAnEarlierGeneration() {
        peers.set(0, peer(two, 0, "v0", listed(identity("one", 6, "10.0.0.1:7000"), "dead")));
        assertFinds(Finding.Level.PROBLEM, "generation 6 at 10.0.0.1:7000", "allow UDP from 10.0.0.1:7000");
    }

    @Test
    void notesThatNoPeerCouldBeQueried() {
        peers.set(0, new PeerReport(two, Optional.of("401: no token"), Optional.empty(), List.of()));
        assertFinds(Finding.Level.NOTE, "two failed: 401", "--token-for-peers");
    }

    @Test
    @SuppressWarnings("JUnitMethodInvoked") // it repeats another test in its own setup
    void warnsAboutClockSkewBeyondRoundTripTime() {
        peers.set(0, peer(two, -5_021, "v0", listed(self, "live")));
        assertFinds(Finding.Level.WARNING, "5 s ahead of that of two", "NTP");
        peers.set(0, peer(two, -5_019, "v0", listed(self, "live")));
        findsNothingInHealthyCluster();
    }

    @Test
    void reportsLargeAndOversizedDigests() {
        digest = new DigestSize(45_900, 65_507, 0);
        assertFinds(Finding.Level.WARNING, "the digest takes 70 %", "--protocol auto");
        protocol = "v1";
        peers.set(0, peer(two, 0, "v1", listed(self, "live")));
        digest = new DigestSize(65_000, 65_507, 3);
        assertFinds(Finding.Level.PROBLEM, "3 messages", "--dead-node-grace-period");
    }

    @Test
    void reportsUnsupportedProtocolVersion() {
        protocol = "v1";
        ListedMember old = new ListedMember(
                two.identity(),
                "live",
                two.since(),
                two.http(),
                Optional.of(Set.of("v0")),
                List.of(),
                Optional.empty());
        members.set(1, old);
        peers.clear();
        assertFinds(Finding.Level.PROBLEM, "protocol v1, which two cannot read", "--protocol");
    }

    @Test
    void notesMixedProtocolVersions() {
        peers.set(0, peer(two, 0, "v1", listed(self, "live")));
        assertFinds(Finding.Level.NOTE, "protocol v0, which differs from that of two", "--protocol");
    }

    @Test
    void reportsLoopbackAdvertisedToOtherMachines() {
        probes.remove(self.gossipAddress());
        self = identity("one", 7, "127.0.0.1:7000");
        members.set(0, listed(self, "live"));
        peers.set(0, peer(two, 0, "v0", listed(self, "live")));
        assertFinds(Finding.Level.PROBLEM, "loopback address 127.0.0.1:7000", "--advertise-addr");
    }

    @Test
    void reportsDuplicateNodeId() {
        members.add(listed(identity("two", 2, "10.0.0.3:7000"), "live"));
        assertFinds(Finding.Level.PROBLEM, "node id 'two' is used by 2 live members", "--node-id");
    }

    @Test
    void warnsAboutDuplicateAddress() {
        members.add(member("three", "10.0.0.2:7000", "live"));
        assertFinds(Finding.Level.WARNING, "2 live members advertise the address 10.0.0.2:7000", "--advertise-addr");
    }

    @Test
    void reportsSupersededMember() {
        health = new Health("open", Optional.empty(), true, "", true, true, 0, Optional.empty());
        assertFinds(Finding.Level.PROBLEM, "this member's node id 'one'", "--node-id");
    }

    @Test
    void reportsBrokenSocket() {
        health = new Health("reopening", Optional.of("no route"), true, "", true, false, 0, Optional.empty());
        assertFinds(Finding.Level.PROBLEM, "socket is reopening: no route", "log");
    }

    @Test
    void reportsPersistenceFailure() {
        health = new Health("open", Optional.empty(), true, "", true, false, 0, Optional.of("No space left"));
        assertFinds(Finding.Level.PROBLEM, "cannot persist its keys: No space left", "disk");
    }

    @Test
    void reportsRejectedClusterId() {
        health = new Health("open", Optional.empty(), true, "", false, false, 3, Optional.empty());
        assertFinds(Finding.Level.PROBLEM, "belongs to a cluster other than", "--cluster-id");
    }

    @Test
    void testsThePortsOfDataMembersBeforeThoseOfLiteOnes() {
        List<ListedMember> all = IntStream.range(0, 100)
                .mapToObj(i -> new ListedMember(
                        identity("m" + i, 1, "10.0.1." + i + ":7000"),
                        "live",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.of(i < 97 ? "lite" : "data")))
                .toList();

        assertThat(PortReachabilityChecks.tested(all.get(5).identity(), all))
                .extracting(member -> member.identity().nodeId())
                .startsWith("m5", "m97", "m98", "m99");
    }

    @Test
    void notesDeadMembers() {
        members.add(member("three", "10.0.0.3:7000", "dead"));
        assertFinds(
                Finding.Level.NOTE,
                "three is dead, known since 2026-11-21T12:00:07Z",
                "gossip remove three --url http://one");
        for (int i = 0; i < 6; i++) {
            members.add(member("more-" + i, "10.0.1." + i + ":7000", "dead"));
        }
        assertFinds(Finding.Level.NOTE, " and 4 more are dead, the latest known since 2026", "restart the members");
    }

    @Test
    @SuppressWarnings("JUnitMethodInvoked") // it repeats another test in its own setup
    void ignoresDeadGenerationOfRestartedMember() {
        members.add(listed(identity("two", 0, "10.0.0.2:7000"), "dead"));
        findsNothingInHealthyCluster();
    }

    @Test
    void notesThatMostMembersAreDeadOrLeft() {
        for (int i = 0; i < 10; i++) {
            members.add(member("gone-" + i, "10.0.1." + i + ":7000", "left"));
        }
        assertFinds(Finding.Level.NOTE, "10 of 12 listed members", "gossip remove NODE");
    }
}
