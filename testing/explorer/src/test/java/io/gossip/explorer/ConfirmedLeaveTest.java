/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.ProtocolChoice;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A closing node delivers its last writes. With a push pause of 0, members confirm only by digests, as Rust members do. */
@Tag("slow")
class ConfirmedLeaveTest {
    private static final String WARNING = "not confirmed its leave";

    private static GossipNodeOptions options(ProtocolChoice protocol, int pushPause, int datagram) {
        return new GossipNodeOptions()
                .setProtocolVersion(protocol)
                .setPushPauseMillis(pushPause)
                .setMaxDatagramBytes(datagram);
    }

    private static List<Member> cluster(Simulation simulation, int size, GossipNodeOptions options) {
        List<Host> hosts = IntStream.range(0, size)
                .mapToObj(i -> simulation.addHost("m" + i))
                .toList();
        options.setSeedNodes(List.of(hosts.get(0).gossipAddress()));
        List<Member> members =
                hosts.stream().map(host -> host.startNode(options)).toList();
        members.forEach(member -> simulation.await(member.ready()));
        simulation.sleep(ofSeconds(10));
        return members;
    }

    private static GossipNode node(Member member) {
        return Objects.requireNonNull(member.node());
    }

    /** {@return the time that the close took} */
    private static Future<Duration> writeAndClose(Simulation simulation, Member member, int keys) {
        long startNanos = simulation.nowNanos();
        Random random = new Random(1);
        byte[] value = new byte[100];
        return member.call(vertx -> node(member)
                .withState(access -> {
                    for (int i = 0; i < keys; i++) {
                        random.nextBytes(value);
                        access.set("key" + i, HexFormat.of().formatHex(value));
                    }
                    return keys;
                })
                .compose(written -> node(member).close())
                .map(closed -> Duration.ofNanos(simulation.nowNanos() - startNanos)));
    }

    private static void assertKnowsLeave(Simulation simulation, Member observer, NodeIdentity leaver, int keys) {
        assertThat(simulation.<List<Integer>>await(observer.call(vertx -> node(observer)
                        .withState(access -> List.of(
                                access.keys(leaver, "key").size(),
                                access.keys(leaver, ReservedKeys.STATE).size())))))
                .containsExactly(keys, 1);
    }

    @ParameterizedTest(name = "{0}, push pause {1}, datagrams of {2}, {3} keys, {4} % loss")
    @CsvSource({
        "AUTO, 20, 65507, 3000, 0", "AUTO, 20, 1400, 1000, 0", "AUTO, 0, 1400, 1000, 0", "V1, 20, 1400, 1000, 0",
        "V0, 0, 65507, 3000, 0", "V0, 0, 1400, 1000, 0", "AUTO, 20, 65507, 1000, 5", "AUTO, 20, 1400, 100, 10"
    })
    void aBacklogArrivesBeforeTheCloseEnds(ProtocolChoice protocol, int pushPause, int datagram, int keys, int loss) {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, options(protocol, pushPause, datagram));
            Member leaver = members.get(2);
            if (loss > 0) {
                simulation.network().lose(leaver.host(), loss);
            }

            simulation.await(writeAndClose(simulation, leaver, keys));

            members.subList(0, 2)
                    .forEach(other ->
                            assertKnowsLeave(simulation, other, node(leaver).self(), keys));
            assertThat(simulation.timeline().toString()).doesNotContain(WARNING);
        });
    }

    @ParameterizedTest(name = "{0}, push pause {1}, {2} members")
    @CsvSource({"AUTO, 20, 3, 1", "V0, 0, 3, 2", "V0, 0, 35, 2"}) // 35 members do not fit into one digest
    void anOrdinaryLeaveTakesOneRoundTripOrTwoIfTheSynOvertakesIt(
            ProtocolChoice protocol, int pushPause, int size, int trips) {
        Simulation.run(1, simulation -> {
            Member leaver = cluster(simulation, size, options(protocol, pushPause, 1_400))
                    .get(2);
            simulation.network().delay(leaver.host(), ofMillis(20));

            assertThat(simulation.await(writeAndClose(simulation, leaver, 1))).isLessThan(ofMillis(55L * trips));
        });
    }

    @ParameterizedTest(name = "{0} members, {1} µs apart, {2} keys")
    @CsvSource({"3, 0, 0", "3, 300, 100", "20, 0, 0", "20, 200, 0", "20, 2000, 0", "20, 0, 100", "20, 500, 100"})
    void membersThatStopTogetherDoNotWaitForEachOther(int size, int micros, int keys) {
        Simulation.run(1, simulation -> {
            List<Future<Duration>> closes = new ArrayList<>();
            for (Member member : cluster(simulation, size, new GossipNodeOptions())) {
                closes.add(writeAndClose(simulation, member, keys));
                simulation.sleep(Duration.ofNanos(1_000L * micros));
            }

            closes.forEach(close -> assertThat(simulation.await(close)).isLessThan(ofMillis(100)));
            assertThat(simulation.timeline().toString()).doesNotContain(WARNING);
        });
    }

    @Test
    void theOnlyMemberThatStaysGetsAllLastWrites() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 20, new GossipNodeOptions());
            List<Member> leavers = members.subList(1, 20);

            simulation.await(Future.all(leavers.stream()
                    .map(leaver -> writeAndClose(simulation, leaver, 100))
                    .toList()));

            leavers.forEach(leaver ->
                    assertKnowsLeave(simulation, members.get(0), node(leaver).self(), 100));
        });
    }

    @Test
    void theWarningNamesTheMemberThatDidNotConfirm() {
        Simulation.run(1, simulation -> {
            List<Member> members = cluster(simulation, 3, new GossipNodeOptions());
            members.get(1).pause();

            assertThat(simulation.await(writeAndClose(simulation, members.get(2), 1)))
                    .isBetween(ofSeconds(2), ofMillis(2_100));

            assertThat(simulation.timeline().toString().lines().filter(line -> line.contains(WARNING)))
                    .singleElement()
                    .asString()
                    .contains(node(members.get(1)).self().toString())
                    .doesNotContain(node(members.get(0)).self().toString());
        });
    }

    @Test
    void theYoungestMemberGetsAllLastWritesIfAllOthersLeave() {
        Simulation.run(1, simulation -> {
            List<Member> leavers = cluster(simulation, 30, new GossipNodeOptions());
            Member youngest = simulation
                    .addHost("young")
                    .startNode(new GossipNodeOptions()
                            .setSeedNodes(List.of(leavers.get(0).host().gossipAddress())));
            simulation.await(youngest.ready());
            simulation.sleep(ofSeconds(10));

            simulation.await(Future.all(leavers.stream()
                    .map(leaver -> writeAndClose(simulation, leaver, 100))
                    .toList()));

            leavers.forEach(leaver ->
                    assertKnowsLeave(simulation, youngest, node(leaver).self(), 100));
            assertThat(simulation.timeline().toString()).doesNotContain(WARNING);
        });
    }
}
