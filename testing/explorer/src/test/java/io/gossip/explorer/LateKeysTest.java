/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.Expect.passes;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.common.internal.status.Health;
import io.gossip.consistent.ConsistentData;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.wire.ProtocolVersion;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Seeds;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.Fault;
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

    /** The new members hear the voters, but only one of them has reached the voters, and only for a part of their keys. */
    @Test
    void newMembersBootstrapNoRivalHoweverLongAnIncompleteCopySeemsWhole() {
        Fleet.run(1, fleet -> {
            fleet.options.setMaxDatagramBytes(1_232);
            List<Host> voters = startVotersWithLateKeys(fleet);
            Fault partition = fleet.simulation.network().partition(voters);
            fleet.start(3, 0);
            List<Fault> cuts = new ArrayList<>();
            Host relay = fleet.data.get(3).host();
            for (Host voter : voters) {
                fleet.simulation.network().delay(voter, Duration.ofMillis(100));
                for (Member late : fleet.data.subList(4, 6)) {
                    cuts.add(fleet.simulation.network().cut(voter, late.host()));
                    cuts.add(fleet.simulation.network().cut(late.host(), voter));
                }
            }
            partition.end();
            MemberTable members =
                    NodeInternals.of(requireNonNull(fleet.data.get(3).node())).members();
            fleet.simulation.await(() -> members.others(true)
                            .filter(member -> member.announces(ReservedKeys.LIFE_LINE))
                            .count()
                    == 5);
            voters.forEach(voter -> cuts.add(fleet.simulation.network().cut(relay, voter)));

            fleet.simulation.sleep(Duration.ofSeconds(60));
            assertThat(fleet.group(fleet.data.get(5)).group()).isNull();
            cuts.forEach(Fault::end);
            fleet.simulation.sleep(Duration.ofSeconds(30));

            assertThat(fleet.increment(fleet.data.get(5))).isEqualTo(2);
        });
    }

    @Test
    void aRunningMemberThatHasLeftItsGroupDelaysNoBootstrap() {
        Fleet.run(1, fleet -> {
            fleet.start(1, 0);
            fleet.at(fleet.data.get(0), vertx -> ConsistentData.of(vertx).leave());

            fleet.start(3, 0);

            assertThat(fleet.increment(fleet.data.get(1))).isOne();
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

    /** A member writes its event bus address at the end of its join, and so after the keys that it has set until then. */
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

            assertThat(Health.managerSummary(requireNonNull(sleeper.node()))
                            .orElseThrow()
                            .laggingMembers())
                    .containsExactly(host.toString());
        });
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
