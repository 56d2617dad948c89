/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.status.ServingMembers;
import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import io.gossip.transport.internal.node.NodeInternals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** After a start or a partition, members are live before the keys that show their group and their cluster manager have arrived. */
@Tag("slow")
class LateKeysTest {
    @Test
    void newMembersBootstrapNoRivalWhileTheKeysOfTheSeedNodesArrive() {
        Scenario scenario = Scenario.of(1, 3, Seeds.NAME)
                .with(Trait.SMALL_DATAGRAMS)
                .with(Trait.OLD)
                .startAll()
                .split(3, 4_000)
                .start(4)
                .start(5)
                .start(6)
                .sleep(3_000)
                .delay(1, 150, 5_000)
                .delay(2, 150, 5_000)
                .delay(3, 150, 5_000)
                .sleep(5_000);

        assertThat(passes(scenario, Checker.LINEARIZABILITY).history().groups).hasSize(1);
    }

    /** The first transfer has no reset, and brings the capabilities and the group last, after more than 3 s. */
    @Test
    void newMembersBootstrapNoRivalWhileDigestsShowKeysThatTheyLack() {
        Fleet.run(1, fleet -> {
            fleet.options.setMaxDatagramBytes(1_232);
            List<Host> voters = startVotersWithLateKeys(fleet);
            Fault partition = fleet.simulation.network().partition(voters);
            fleet.start(2, 0);
            voters.forEach(voter -> fleet.simulation.network().delay(voter, Duration.ofMillis(100)));

            partition.end();
            fleet.simulation.sleep(Duration.ofSeconds(30));

            assertThat(fleet.increment(fleet.data.get(4))).isEqualTo(2);
        });
    }

    /** One new member reaches the voters first, so the others learn of them from a relay whose copies are partial. */
    @ParameterizedTest
    @EnumSource
    void newMembersBootstrapNoRivalAfterARelayHasShownTooLowAVersion(ProtocolVersion version) {
        Fleet.run(1, fleet -> {
            fleet.options.setMaxDatagramBytes(1_232).setProtocolVersion(version);
            List<Host> voters = startVotersWithLateKeys(fleet);
            Fault partition = fleet.simulation.network().partition(voters);
            fleet.start(3, 0);
            List<Fault> cuts = new ArrayList<>();
            for (Host voter : voters) {
                fleet.simulation.network().delay(voter, Duration.ofMillis(100));
                for (Member late : fleet.data.subList(4, 6)) {
                    cuts.add(fleet.simulation.network().cut(voter, late.host()));
                    cuts.add(fleet.simulation.network().cut(late.host(), voter));
                }
            }

            partition.end();
            fleet.simulation.sleep(Duration.ofMillis(1_500));
            cuts.forEach(Fault::end);
            fleet.simulation.sleep(Duration.ofSeconds(30));

            assertThat(fleet.increment(fleet.data.get(5))).isEqualTo(2);
        });
    }

    /** {@return the hosts of a group whose counter is at 1} Later members have no hold, which would hide a wrong bootstrap. */
    private static List<Host> startVotersWithLateKeys(Fleet fleet) {
        fleet.start(3, 0);
        assertThat(fleet.increment(fleet.data.get(0))).isOne();
        for (Member voter : fleet.data) {
            queueBehindOtherKeys(fleet, voter, 700, ReservedKeys.GROUP, ReservedKeys.CAN);
        }
        fleet.options.setStartHold(StartHold.OFF);
        return fleet.data.stream().map(Member::host).toList();
    }

    /** Like a Rust member, the node announces nothing. */
    @Test
    void aLongTransferFromAMemberWithoutCapabilitiesFailsNoOperation() {
        Fleet.run(1, fleet -> {
            Host host = fleet.newHost("rust");
            Member rust = host.startNode(new GossipNodeOptions()
                    .addSeedNode(host.gossipAddress())
                    .setProtocolVersion(ProtocolVersion.V0)
                    .setMaxDatagramBytes(1_232));
            fleet.simulation.await(rust.ready());
            fleet.at(
                    rust,
                    vertx -> requireNonNull(rust.node()).withState(access -> {
                        List.of(ReservedKeys.CAN, ReservedKeys.PROTOCOL, ReservedKeys.LIFE_LINE, ReservedKeys.TUNNEL)
                                .forEach(key -> access.setReserved(key, Optional.empty()));
                        return true;
                    }));
            queueBehindOtherKeys(fleet, rust, 10_000);
            fleet.simulation.network().delay(host, Duration.ofMillis(100));
            fleet.options.addSeedNode(host.gossipAddress());

            fleet.start(3, 0);

            assertThat(fleet.increment(fleet.data.get(0))).isOne();
        });
    }

    private static void queueBehindOtherKeys(Fleet fleet, Member member, int others, String... keys) {
        fleet.at(
                member,
                vertx -> requireNonNull(member.node()).withState(access -> {
                    fill(access, others);
                    for (String key : keys) {
                        Optional<String> value = access.get(key);
                        access.setReserved(key, Optional.of(""));
                        access.setReserved(key, value);
                    }
                    return true;
                }));
    }

    private static void fill(ClusterAccess access, int keys) {
        new Random(1).longs(keys).forEach(number -> access.set("key" + number, "value"));
    }

    /** After 12 minutes, the tombstone is gone, so the transfer begins with a reset. */
    @ParameterizedTest
    @CsvSource({"0", "12"})
    void aLongTransferFromAPlainNodeDelaysNoBootstrapAndIsNoProblem(int ageMinutes) {
        Fleet.run(1, fleet -> {
            Host host = fleet.newHost("plain");
            Member plain = host.startNode(
                    new GossipNodeOptions().addSeedNode(host.gossipAddress()).setMaxDatagramBytes(1_232));
            fleet.simulation.await(plain.ready());
            fleet.at(
                    plain,
                    vertx -> requireNonNull(plain.node()).withState(access -> {
                        fill(access, 10_000);
                        access.set("gone", "value");
                        access.delete("gone");
                        return true;
                    }));
            fleet.simulation.sleep(Duration.ofMinutes(ageMinutes));
            fleet.simulation.network().delay(host, Duration.ofMillis(100));
            fleet.options.addSeedNode(host.gossipAddress());

            fleet.start(3, 0);

            Member first = fleet.data.get(0);
            assertThat(fleet.increment(first)).isOne();
            assertThat(fleet.problems(first)).isEmpty();
            assertThat(NodeInternals.of(requireNonNull(first.node()))
                            .members()
                            .copy(requireNonNull(plain.node()).self())
                            .lacksFirstKeys())
                    .isTrue();
        });
    }

    /** A member writes its event bus address at the end of its join, and so after what it has published in the gossip fallback. */
    @Test
    void mapsAreReplicatedWhileTheEventBusAddressIsQueuedBehindOtherKeys() {
        Fleet.run(1, fleet -> {
            fleet.options.setMaxDatagramBytes(1_232);
            fleet.start(1, 0);
            Member first = fleet.data.get(0);
            GossipNode node = requireNonNull(first.node());
            queueBehindOtherKeys(fleet, first, 10_000, EventBusReservedKeys.NODE, ReservedKeys.CAN);
            fleet.simulation.network().delay(first.host(), Duration.ofMillis(100));

            fleet.start(1, 0);

            Member second = fleet.data.get(1);
            fleet.put(first, Fleet.SESSIONS, "first");
            fleet.put(second, Fleet.SESSIONS, "second");
            assertThat(fleet.size(first, Fleet.SESSIONS)).isEqualTo(2);
            assertThat(fleet.size(second, Fleet.SESSIONS)).isEqualTo(2);
            assertThat(NodeInternals.of(requireNonNull(second.node()))
                            .members()
                            .copy(node.self())
                            .lacksFirstKeys())
                    .isTrue();
        });
    }

    @Test
    void aMemberThatResumesReportsOneThatWasJoiningBeforeItsSuspend() {
        Fleet.run(1, fleet -> {
            fleet.start(2, 0);
            Member sleeper = fleet.data.get(0);
            Host host = fleet.newHost("data");
            fleet.simulation.network().delay(sleeper.host(), Duration.ofMillis(100));
            sleeper.host().block(Port.PEER);
            host.block(Port.PEER);
            fleet.options.setStartHold(StartHold.OFF);
            Member joining = fleet.launch(host);
            fleet.simulation.sleep(Duration.ofMillis(700));
            assertThat(fleet.problems(sleeper)).isEmpty();

            fleet.simulation
                    .network()
                    .partition(List.of(sleeper.host(), fleet.data.get(1).host()));
            Fault suspend = sleeper.host().suspend();
            fleet.simulation.await(joining.ready());
            suspend.end();
            fleet.simulation.sleep(Duration.ofMillis(500));

            assertThat(fleet.problems(sleeper)).contains(Kind.LAGGING_MEMBERS);
        });
    }

    /** It can become ready with what was published before. */
    @ParameterizedTest
    @CsvSource({"4000, false", "5000, true"})
    void aJoinerThatConnectsDuringTheFallbackLagsUntilWritesWaitForIt(long blockMillis, boolean isReadyAtItsHello) {
        Fleet.run(1, fleet -> {
            Member joining = joinUntilTheFallbackEnds(fleet, blockMillis);
            Member writer = fleet.data.get(0);

            assertThat(joining.ready().isComplete()).isEqualTo(isReadyAtItsHello);
            assertThat(fleet.problems(writer)).contains(Kind.LAGGING_MEMBERS);

            fleet.simulation.await(joining.ready());
            fleet.simulation.await(() -> fleet.problems(writer).isEmpty());
        });
    }

    /** The key that shows the end of its join is queued behind others, so the writer still takes it for joining. */
    @Test
    void aJoinerThatNeedsTheFallbackAgainLagsUntilItHasTheMissedWrite() {
        Fleet.run(1, fleet -> {
            fleet.options.setMaxDatagramBytes(1_232);
            Member joining = joinUntilTheFallbackEnds(fleet, 4_000);
            Member writer = fleet.data.get(0);
            GossipNode node = requireNonNull(joining.node());
            fleet.simulation.await(node.withState(access -> {
                fill(access, 10_000);
                return true;
            }));
            writer.host().block(Port.PEER);
            joining.host().block(Port.PEER);
            fleet.put(writer, Fleet.SESSIONS, "missed");
            fleet.simulation.network().connections(joining.host()).stream()
                    .filter(connection -> connection.leadsTo(Port.PEER))
                    .forEach(Connection::reset);
            fleet.simulation.await(joining.ready());
            assertThat(fleet.size(joining, Fleet.SESSIONS)).isZero();
            assertThat(fleet.problems(writer)).contains(Kind.LAGGING_MEMBERS);

            fleet.simulation.await(() -> !fleet.problems(writer).contains(Kind.LAGGING_MEMBERS));

            assertThat(fleet.size(joining, Fleet.SESSIONS)).isOne();
            assertThat(NodeInternals.of(requireNonNull(writer.node())).members().others(true))
                    .singleElement()
                    .matches(member -> !ServingMembers.isReady(member), "seems to be joining");
        });
    }

    /** The writer cannot tell it from one that has joined over TCP, and whose later keys are queued. */
    @Test
    void aJoinerThatNeedsTheFallbackLagsUntilItHasTheEntries() {
        Fleet.run(1, fleet -> {
            fleet.start(1, 0);
            Member writer = fleet.data.get(0);
            fleet.put(writer, Fleet.SESSIONS, "older");
            Member joining = joinUntilTheFallbackBegins(fleet, Duration.ofDays(1));

            fleet.simulation.await(() -> !fleet.problems(writer).contains(Kind.LAGGING_MEMBERS));

            NodeIdentity owner = requireNonNull(writer.node()).self();
            List<KeyMutation> entries = fleet.simulation.await(
                    requireNonNull(joining.node()).withState(access -> access.keys(owner, ReservedKeys.MAPS)));
            assertThat(entries).singleElement().matches(entry -> entry.key().endsWith("older"));
        });
    }

    /** {@return a second member, whose peer port was blocked at first} */
    private static Member joinUntilTheFallbackEnds(Fleet fleet, long blockMillis) {
        fleet.start(1, 0);
        Member joining = joinUntilTheFallbackBegins(fleet, Duration.ofMillis(blockMillis));
        fleet.simulation.await(() -> !fleet.problems(fleet.data.get(0)).contains(Kind.GOSSIP_FALLBACK));
        return joining;
    }

    /** {@return a second member} The peer ports of both are blocked for a time. */
    private static Member joinUntilTheFallbackBegins(Fleet fleet, Duration block) {
        Member writer = fleet.data.get(0);
        Host host = fleet.newHost("data");
        List<Fault> blocks = List.of(writer.host().block(Port.PEER), host.block(Port.PEER));
        fleet.simulation.after(block, () -> blocks.forEach(Fault::end));
        fleet.simulation.network().delay(writer.host(), Duration.ofMillis(500));
        Member joining = fleet.launch(host);
        fleet.simulation.await(() -> fleet.problems(writer).contains(Kind.GOSSIP_FALLBACK));
        return joining;
    }

    /** In the last case, a member connects while a part of its keys is still missing. */
    @ParameterizedTest
    @CsvSource({"2, OLD", "3, SHORT_TOMBSTONES"})
    void aMemberThatRestartsBehindASlowLinkReportsThoseWhoseKeysAreStillArriving(long seed, Trait trait) {
        Scenario scenario = Scenario.of(seed, 5, Seeds.PLAIN_NODE)
                .with(Trait.FULL_WORKLOAD)
                .with(Trait.SMALL_DATAGRAMS)
                .with(trait)
                .startAll()
                .sleep(8_000)
                .start(6)
                .awaitReady(6)
                .delay(5, 725, 36_000)
                .stop(5)
                .awaitEnd(5)
                .start(5);

        passes(scenario, Checker.READ_YOUR_WRITES);
    }
}
