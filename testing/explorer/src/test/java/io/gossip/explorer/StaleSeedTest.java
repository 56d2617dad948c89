/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.StartHold;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running cluster reports the seeds that would block its next bootstrap, and no others. */
@Tag("slow")
class StaleSeedTest {
    @Test
    void aSeedThatIsGoneIsReportedUntilItAnswersAgain() {
        run(cluster -> {
            cluster.form();
            Member member = cluster.members.getFirst();
            cluster.listed.add(cluster.other);

            cluster.simulation.sleep(ofMinutes(6));

            assertThat(problems(member)).singleElement().satisfies(problem -> {
                assertThat(problem.kind()).isEqualTo(Kind.STALE_SEED);
                assertThat(problem.message()).contains("[" + cluster.other.gossipAddress() + "]");
            });
            assertThat(Health.isReady(problems(member))).isTrue();
            assertThat(cluster.log("STALE_SEED: ")).hasSameSizeAs(cluster.members);

            cluster.other.startNode(new GossipNodeOptions().addSeedNode("members.test:7280"));
            cluster.simulation.sleep(ofSeconds(40));

            assertThat(problems(member)).isEmpty();
            assertThat(cluster.log("STALE_SEED is resolved")).hasSameSizeAs(cluster.members);
        });
    }

    @Test
    void aNameWithoutAddressesIsReported() {
        run(cluster -> {
            cluster.form();
            Member added = cluster.other.start(new GossipNodeOptions(cluster.options).addSeedNode("former.test:7280"));

            cluster.simulation.sleep(ofMinutes(6));

            assertThat(problems(added))
                    .singleElement()
                    .satisfies(problem -> assertThat(problem.message()).contains("[former.test:7280]"));
        });
    }

    @Test
    void aNameThatHasLostItsAddressesIsReportedAlthoughTheirMembersRun() {
        run(cluster -> {
            cluster.form();
            cluster.simulation.nameServer().put("former.test", () -> List.copyOf(cluster.listed));
            Member added = cluster.other.start(new GossipNodeOptions(cluster.options).addSeedNode("former.test:7280"));
            cluster.simulation.sleep(ofSeconds(40));
            cluster.simulation.nameServer().put("former.test", List::of);

            cluster.simulation.sleep(ofMinutes(7));

            assertThat(problems(added))
                    .singleElement()
                    .satisfies(problem -> assertThat(problem.message()).contains("[former.test:7280]"));
        });
    }

    @Test
    void shorterAbsencesDoNotAddUp() {
        run(cluster -> {
            cluster.form();
            for (int i = 0; i < 2; i++) {
                cluster.listed.add(cluster.other);
                cluster.simulation.sleep(ofMinutes(4));
                cluster.listed.remove(cluster.other);
                cluster.simulation.sleep(ofMinutes(1));
            }

            assertThat(cluster.log("STALE_SEED")).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"load balancer", "loopback", "durable", "bootstrap-timeout"})
    void aSeedThatWouldBlockNothingIsNotReported(String kind) {
        run(cluster -> {
            switch (kind) {
                case "load balancer" -> cluster.options.setStartHold(StartHold.OFF); // the hold contacts it too
                case "loopback" -> cluster.options.addSeedNode("127.0.0.1:7999");
                case "durable" -> cluster.options.setConsistentDataDir("/data");
                case "bootstrap-timeout" -> cluster.options.setBootstrapTimeout(ofMinutes(1));
                default -> throw new IllegalArgumentException(kind);
            }
            cluster.form();
            if (kind.equals("load balancer")) {
                cluster.simulation.network().forwardGossip(cluster.other, cluster.listed.getFirst());
                for (String name : List.of("a", "b")) { // with as many peers as seeds, the rounds no longer contact it
                    cluster.simulation
                            .addHost(name)
                            .startNode(new GossipNodeOptions().addSeedNode("members.test:7280"));
                }
            }
            if (!kind.equals("loopback")) {
                cluster.listed.add(cluster.other);
            }

            cluster.simulation.sleep(ofMinutes(7));

            assertThat(cluster.log("STALE_SEED")).isEmpty();
        });
    }

    private static List<Problem> problems(Member member) {
        return Health.problems(Objects.requireNonNull(member.node()));
    }

    private static void run(Consumer<Cluster> body) {
        Simulation.run(1, simulation -> body.accept(new Cluster(simulation)));
    }

    private static final class Cluster {
        final Simulation simulation;
        final GossipNodeOptions options =
                new GossipNodeOptions().setExpectedMembers(2).addSeedNode("members.test:7280");
        final List<Host> listed = new ArrayList<>();
        final List<Member> members = new ArrayList<>();
        final Host other;

        Cluster(Simulation simulation) {
            this.simulation = simulation;
            listed.addAll(List.of(simulation.addHost("m0"), simulation.addHost("m1")));
            other = simulation.addHost("other");
            simulation.nameServer().put("members.test", () -> List.copyOf(listed));
        }

        void form() {
            listed.forEach(host -> members.add(host.start(new GossipNodeOptions(options))));
            simulation.sleep(ofSeconds(15));
            assertThat(GroupAdmin.status(simulation, members.getFirst()).trouble())
                    .isNull();
        }

        List<String> log(String text) {
            return simulation
                    .timeline()
                    .toString()
                    .lines()
                    .filter(line -> line.contains(text))
                    .toList();
        }
    }
}
