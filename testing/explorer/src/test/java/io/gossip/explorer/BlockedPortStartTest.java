/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which starts a blocked peer port fails, which it must not, and what the log says. All times are virtual. */
@Tag("slow")
class BlockedPortStartTest {
    private static final int PEER_PORT = 7281;

    @ParameterizedTest
    @CsvSource({"OFF, false", "OFF, true", "MEMBERS, false", "MEMBERS, true"})
    void aMemberThatReachesNoPeerPortFailsItsStart(StartHold level, boolean hasSessions) {
        run(fleet -> {
            fleet.options.setStartHold(level);
            fleet.start(3, 0);
            if (hasSessions) {
                fleet.put(fleet.data.get(0), Fleet.SESSIONS, "session");
            }
            Host host = fleet.newHost("data");
            fleet.data.forEach(old -> separate(host, old.host()));

            assertStartFails(fleet, fleet.launch(host), fleet.data);

            fleet.put(fleet.data.get(1), Fleet.SESSIONS, "later");
            assertThat(fleet.size(fleet.data.get(2), Fleet.SESSIONS)).isEqualTo(hasSessions ? 2 : 1);
        });
    }

    @Test
    void oneBlockedLinkFailsTheStartAlthoughOthersSupplyTheEntries() {
        run(fleet -> {
            startWithSession(fleet);
            Host host = fleet.newHost("data");
            separate(host, fleet.data.get(2).host());

            assertStartFails(fleet, fleet.launch(host), List.of(fleet.data.get(2)));
        });
    }

    @Test
    void aHeldMemberFailsWhenItMeetsTheClusterBehindABlockedPort() {
        run(fleet -> {
            startWithSession(fleet);
            Host host = fleet.newHost("data");
            fleet.data.forEach(old -> separate(host, old.host()));
            Fault partition = fleet.simulation.network().partition(List.of(host));
            Member held = fleet.launch(host);
            fleet.simulation.sleep(ofSeconds(40));
            assertThat(held.ready().isComplete()).isFalse();

            partition.end();

            assertStartFails(fleet, held, fleet.data);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneOpenDirectionSuffices(boolean isOutgoingOpen) {
        run(fleet -> {
            startWithSession(fleet);
            Host host = fleet.newHost("data");
            for (Member old : fleet.data) {
                if (isOutgoingOpen) {
                    old.host().reject(host, Port.PEER);
                } else {
                    host.reject(old.host(), Port.PEER);
                }
            }

            assertStartsWithSession(fleet, fleet.launch(host));
        });
    }

    @Test
    void aStartLogsOnceWhichPortItWaitsFor() {
        run(fleet -> {
            fleet.start(1, 0);
            Host host = fleet.newHost("data");
            separate(host, fleet.data.get(0).host());
            Member added = fleet.launch(host);

            for (int seconds : new int[] {8, 17}) {
                fleet.simulation.sleep(ofSeconds(seconds));
                assertThat(log(fleet, added, "The start waits"))
                        .singleElement()
                        .asString()
                        .contains(port(fleet.data.get(0)));
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"2, true", "3, true", "3, false"})
    void aMemberThatStopsServingLogsEachBlockedPortOncePerBlock(int size, boolean isReset) {
        run(fleet -> {
            for (int i = 0; i < size; i++) {
                fleet.start(1, 0);
            }
            Member cutOff = fleet.data.get(size - 1);
            List<Member> others = fleet.data.subList(0, size - 1);
            for (int blocks = 1; blocks <= 2; blocks++) {
                List<Fault> firewall = new ArrayList<>();
                if (isReset) {
                    others.forEach(other -> firewall.addAll(separate(cutOff.host(), other.host())));
                    fleet.simulation.network().connections(cutOff.host()).forEach(Connection::reset);
                } else {
                    fleet.data.forEach(member -> firewall.add(member.host().block(Port.PEER)));
                }
                fleet.simulation.sleep(ofSeconds(60));

                for (Member other : others) {
                    assertThat(log(fleet, cutOff, "MISSING_DATA"))
                            .filteredOn(line -> line.contains(port(other)))
                            .hasSize(blocks);
                }
                firewall.forEach(Fault::end);
                fleet.simulation.sleep(ofSeconds(30));
            }
        });
    }

    @Test
    void aPortThatOpensInTimeFailsNoStart() {
        run(fleet -> {
            startWithSession(fleet);
            Host host = fleet.newHost("data");
            List<Fault> firewall = new ArrayList<>();
            fleet.data.forEach(old -> firewall.addAll(separate(host, old.host())));
            Member added = fleet.launch(host);
            fleet.simulation.sleep(ofSeconds(25));
            assertThat(added.ready().isComplete()).isFalse();

            firewall.forEach(Fault::end);

            assertStartsWithSession(fleet, added);
        });
    }

    @Test
    void aNewcomerWithABlockedPortFailsNoOtherStart() {
        run(fleet -> {
            fleet.start(2, 0);
            Host blocked = fleet.newHost("data");
            Host healthy = fleet.newHost("data");
            fleet.data.forEach(old -> separate(blocked, old.host()));
            separate(blocked, healthy);
            Member failing = fleet.launch(blocked);

            fleet.simulation.await(fleet.launch(healthy).ready());

            assertThat(failing.ready().isComplete()).isFalse();
            assertStartFails(fleet, failing, fleet.data);
        });
    }

    @Test
    void aMemberThatHasStoppedServingBehindABlockedPortCanBeReplaced() {
        run(fleet -> {
            startWithSession(fleet);
            Member cutOff = fleet.data.get(2);
            Host host = fleet.newHost("data");
            List.of(fleet.data.get(0).host(), fleet.data.get(1).host(), host)
                    .forEach(other -> separate(cutOff.host(), other));
            fleet.simulation.network().connections(cutOff.host()).stream()
                    .filter(connection -> connection.leadsTo(Port.PEER))
                    .forEach(Connection::reset);
            fleet.simulation.sleep(ofSeconds(10));
            assertThat(fleet.problems(cutOff)).contains(Kind.MISSING_DATA);

            assertStartsWithSession(fleet, fleet.launch(host));
        });
    }

    @Test
    void ofMembersThatStartTogetherBehindAFirewallExactlyOneServes() {
        run(fleet -> {
            for (int i = 0; i < 3; i++) {
                Host host = fleet.newHost("data");
                host.block(Port.PEER);
                fleet.data.add(fleet.launch(host));
            }

            fleet.simulation.await(fleet.data.get(0).ready());

            fleet.data.subList(1, 3).forEach(member -> assertStartFails(fleet, member, fleet.data.subList(0, 1)));
        });
    }

    /** The fault begins before the start, or at some step of the join. */
    @ParameterizedTest
    @CsvSource({
        "true, -300",
        "true, 0",
        "true, 150",
        "true, 250",
        "true, 400",
        "false, -300",
        "false, 0",
        "false, 150",
        "false, 250",
        "false, 400"
    })
    void aServingMemberThatHasJustFrozenOrDiedFailsNoStart(boolean isFrozen, int faultMillis) {
        run(fleet -> {
            startWithSession(fleet);
            Member victim = fleet.data.get(2);
            Host host = fleet.newHost("data");
            fleet.simulation.network().delay(host, ofMillis(30));
            fleet.simulation.after(ofMillis(300 + faultMillis), isFrozen ? victim::pause : victim.host()::powerOff);
            fleet.simulation.sleep(ofMillis(300));

            assertStartsWithSession(fleet, fleet.launch(host));
        });
    }

    @Test
    void membersWithoutMapsStartBehindAFirewall() {
        run(fleet -> {
            fleet.start(1, 0);
            fleet.data.get(0).host().block(Port.PEER);
            Host lite = fleet.newHost("lite");
            Host plain = fleet.newHost("plain");
            List.of(lite, plain).forEach(host -> host.block(Port.PEER));

            List<Member> added = List.of(
                    lite.start(new GossipNodeOptions(fleet.options).setLiteMember(true)),
                    plain.startNode(new GossipNodeOptions(fleet.options)));
            fleet.simulation.sleep(ofSeconds(60));

            assertThat(added).allMatch(member -> member.ready().succeeded() && !member.hasEnded());
        });
    }

    /** The pause stands for a cold JVM on a busy machine. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSlowButHealthyJoinCausesNoWarningOfMissingWrites(boolean hasSessions) {
        run(fleet -> {
            fleet.start(2, 0);
            if (hasSessions) {
                fleet.put(fleet.data.get(0), Fleet.SESSIONS, "session");
            }
            for (int pauseAtMillis = 50; pauseAtMillis < 400; pauseAtMillis += 100) {
                Host host = fleet.newHost("data");
                fleet.simulation.network().delay(host, ofMillis(30));
                Member added = fleet.launch(host);
                fleet.simulation.sleep(ofMillis(pauseAtMillis));
                added.pause().endAfter(ofMillis(2_500));
                fleet.simulation.await(added.ready());
                fleet.simulation.sleep(ofSeconds(6));
            }

            assertThat(fleet.simulation.timeline().entries())
                    .noneMatch(entry -> entry.text().contains("LAGGING_MEMBERS"));
        });
    }

    private static void run(Consumer<Fleet> body) {
        Fleet.run(1, fleet -> {
            fleet.options.setExpectedMembers(null).setPeerPort(PEER_PORT);
            body.accept(fleet);
        });
    }

    private static List<String> log(Fleet fleet, Member member, String text) {
        return fleet.simulation.timeline().entries().stream()
                .filter(entry ->
                        member.toString().equals(entry.member()) && entry.text().contains(text))
                .map(entry -> entry.text())
                .toList();
    }

    private static String port(Member member) {
        return "TCP port " + PEER_PORT + " of " + member.host().address();
    }

    private static void startWithSession(Fleet fleet) {
        fleet.start(3, 0);
        fleet.put(fleet.data.get(0), Fleet.SESSIONS, "session");
    }

    /** Either end may open the connection, so a firewall must stop both. */
    private static List<Fault> separate(Host one, Host other) {
        return List.of(one.reject(other, Port.PEER), other.reject(one, Port.PEER));
    }

    private static void assertStartsWithSession(Fleet fleet, Member member) {
        fleet.simulation.await(member.ready());
        assertThat(fleet.size(member, Fleet.SESSIONS)).isOne();
    }

    private static void assertStartFails(Fleet fleet, Member member, List<Member> unreachable) {
        assertThat(fleet.simulation.runUntil(member.ready()::isComplete, ofSeconds(45)))
                .isTrue();
        assertThat(member.ready().cause())
                .hasMessageContaining("responds to gossip")
                .hasMessageContaining("peer-port");
        assertThat(member.ready().cause().getMessage())
                .containsAnyOf(
                        unreachable.stream().map(BlockedPortStartTest::port).toArray(String[]::new));
    }
}
