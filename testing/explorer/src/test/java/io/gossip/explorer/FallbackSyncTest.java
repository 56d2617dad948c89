/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus;
import io.gossip.common.status.ClusterManagerStatus.Operation;
import io.gossip.explorer.run.Defaults;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member in the gossip fallback serves as soon as it has its peers' writes, and no sooner. All times are virtual. */
@Tag("slow")
class FallbackSyncTest {
    private static final int RUNS = Integer.getInteger("gossip.runs", 1);

    private static String secretFile = "";

    @BeforeAll
    static void writeSecret(@TempDir Path directory) throws IOException {
        secretFile = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4))
                .toString();
    }

    /** Runs a scenario with a pair of members that cannot connect, and have one session. */
    private static void run(boolean hasSecret, BiConsumer<Simulation, List<Member>> scenario) {
        run(Defaults.CURRENT, hasSecret, scenario);
    }

    private static void run(Defaults defaults, boolean hasSecret, BiConsumer<Simulation, List<Member>> scenario) {
        for (int randomSeed = 1; randomSeed <= RUNS; randomSeed++) {
            Simulation.run(randomSeed, simulation -> {
                List<Host> hosts = hosts(simulation, 2);
                hosts.forEach(host -> host.block(Port.PEER));
                GossipNodeOptions options = defaults.applyTo(options(hosts)).setMaxDatagramBytes(1_400);
                if (hasSecret) {
                    options.setSecretFile(secretFile);
                }
                List<Member> members = start(simulation, hosts, options);
                simulation.await(call(members.get(1), map -> map.put("session", "alice")));
                scenario.accept(simulation, members);
            });
        }
    }

    private static List<Host> hosts(Simulation simulation, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> simulation.addHost("m" + i))
                .toList();
    }

    private static GossipNodeOptions options(List<Host> seeds) {
        return new GossipNodeOptions()
                .setSeedNodes(seeds.stream().map(Host::gossipAddress).toList());
    }

    private static List<Member> start(Simulation simulation, List<Host> hosts, GossipNodeOptions options) {
        List<Member> members = hosts.stream().map(host -> host.start(options)).toList();
        members.forEach(member -> simulation.await(member.ready()));
        simulation.sleep(ofSeconds(15));
        return members;
    }

    private static <T extends @Nullable Object> Future<T> call(
            Member member, Function<AsyncMap<String, String>, Future<T>> operation) {
        return member.call(vertx -> vertx.sharedData()
                .<String, String>getAsyncMap("vertx-web.sessions")
                .compose(operation));
    }

    private static Future<String> read(Member member) {
        return call(member, map -> map.get("session"));
    }

    private static void pauseBriefly(Simulation simulation, Member member) {
        Fault pause = member.pause();
        simulation.sleep(ofMillis(900));
        pause.end();
    }

    private static boolean isReady(Simulation simulation, Member member) {
        return simulation.await(member.call(vertx ->
                Future.succeededFuture(Health.isReady(Health.problems(Objects.requireNonNull(member.node()))))));
    }

    private static void assertSeesTheLogoutWithoutATimeout(Simulation simulation, Member member) {
        assertThat(simulation.await(read(member))).isNull();
        ClusterManagerStatus status = simulation.await(member.call(vertx -> Future.succeededFuture(
                Health.managerSummary(Objects.requireNonNull(member.node())).orElseThrow())));
        assertThat(status.timeouts()).containsEntry(Operation.JOIN, 0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shortPausesDelayReadsOnlyBrieflyUnderSteadyWrites(boolean hasSecret) {
        run(hasSecret, (simulation, members) -> {
            members.get(1)
                    .call(vertx -> vertx.sharedData()
                            .getAsyncMap("vertx-web.sessions")
                            .map(map -> vertx.setPeriodic(20, timer -> map.put("other", "value"))));
            for (int i = 0; i < 3; i++) {
                pauseBriefly(simulation, members.get(0));
                Future<String> read = read(members.get(0));

                assertThat(simulation.runUntil(read::isComplete, ofMillis(500))).isTrue();
                assertThat(read.result()).isEqualTo("alice");
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neitherSilenceNorAResponseThatWaitedDuringThePauseEndsTheWait(boolean hasSecret) {
        run(hasSecret, (simulation, members) -> {
            Member paused = members.get(0);
            simulation.network().delay(paused.host(), ofMillis(50));
            pauseBriefly(simulation, paused);
            simulation.sleep(ofMillis(30)); // the request is on its way
            Fault pause = paused.pause();
            simulation.sleep(ofMillis(300));
            Fault cut = simulation.network().cut(members.get(1).host(), paused.host());
            simulation.await(call(members.get(1), map -> map.remove("session")));
            pause.end();
            cut.endAfter(ofMillis(1_500));

            assertSeesTheLogoutWithoutATimeout(simulation, paused);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberIsNotReadyWhileItReceivesALongBacklog(boolean hasSecret) {
        run(hasSecret, (simulation, members) -> {
            Member paused = members.get(0);
            simulation.network().delay(paused.host(), ofMillis(40));
            Fault pause = paused.pause();
            Random random = new Random(1);
            for (int i = 0; i < 150; i++) {
                String key = "key " + i;
                String fillsADatagram = new BigInteger(5_000, random).toString(32);
                call(members.get(1), map -> map.put(key, fillsADatagram));
            }
            call(members.get(1), map -> map.remove("session"));
            simulation.sleep(ofMillis(1_200));
            pause.end();
            simulation.sleep(ofMillis(2_200));
            assertThat(isReady(simulation, paused)).isFalse();

            for (int i = 0; i < 300 && !isReady(simulation, paused); i++) {
                simulation.sleep(ofMillis(100));
            }
            assertThat(isReady(simulation, paused)).isTrue();
            assertSeesTheLogoutWithoutATimeout(simulation, paused);
        });
    }

    @ParameterizedTest
    @CsvSource({"CURRENT, false", "CURRENT, true", "NONE, false", "NONE, true"})
    void aMemberThatWasDeclaredDeadGetsTheWritesThatWereNotPublished(Defaults defaults, boolean hasSecret) {
        run(defaults, hasSecret, (simulation, members) -> {
            Fault pause = members.get(0).pause();
            simulation.await(() -> members.get(1).manager().getNodes().size() == 1);
            simulation.await(call(members.get(1), map -> map.remove("session")));
            simulation.sleep(ofSeconds(20));
            pause.end();

            assertSeesTheLogoutWithoutATimeout(simulation, members.get(0));
        });
    }

    @Test
    void aResumedMemberReadsNoOldValueWhileTwoPeersOverwriteEachOther() {
        for (int randomSeed = 1; randomSeed <= RUNS; randomSeed++) {
            Simulation.run(randomSeed, simulation -> {
                List<Host> hosts = hosts(simulation, 3);
                hosts.forEach(host -> host.block(Port.PEER));
                List<Member> members = start(simulation, hosts, options(hosts));
                for (int round = 0; round < 3; round++) {
                    String value = "round " + round;
                    Fault pause = members.get(0).pause();
                    simulation.await(call(members.get(1), map -> map.put("session", value)));
                    simulation.sleep(ofMillis(900));
                    pause.end();
                    Future<String> read = read(members.get(0));
                    for (int i = 0; i < 50 && !read.isComplete(); i++) {
                        call(members.get(1 + i % 2), map -> map.put("session", value));
                        simulation.sleep(ofMillis(20));
                    }
                    assertThat(read.result()).isEqualTo(value);
                }
            });
        }
    }

    @Test
    void aJoiningMemberGetsTheEntriesThatTheOwnerOfAShareLacks() {
        for (int randomSeed = 1; randomSeed <= 2 * RUNS; randomSeed++) {
            Simulation.run(randomSeed, simulation -> {
                List<Host> hosts =
                        Stream.of("a", "b", "c", "d").map(simulation::addHost).toList();
                Member writer =
                        start(simulation, hosts.subList(0, 3), options(hosts)).get(0);
                simulation.network().delay(hosts.get(3), ofMillis(510)); // every attempt to connect times out
                Member joining = hosts.get(3).start(options(hosts));
                simulation.sleep(ofSeconds(3));
                simulation.network().cut(hosts.get(0), hosts.get(2));
                simulation.network().cut(hosts.get(2), hosts.get(0));
                simulation.await(call(
                        writer,
                        map -> Future.all(IntStream.range(0, 100)
                                .mapToObj(i -> map.put("key " + i, "value"))
                                .toList())));
                assertThat(joining.ready().isComplete()).isFalse();

                simulation.await(joining.ready());

                int size = simulation.await(call(joining, AsyncMap::size));
                assertThat(size).isEqualTo(100);
            });
        }
    }

    @Test
    void aMemberThatLosesItsConnectionLagsUntilTheFallbackHasDeliveredTheWrites() {
        Simulation.run(1, simulation -> {
            List<Host> hosts = hosts(simulation, 3);
            List<Member> members = start(simulation, hosts, options(hosts));
            Member writer = members.get(0);
            Member reader = members.get(2);
            hosts.forEach(host -> host.block(Port.PEER));
            simulation.network().delay(reader.host(), ofMillis(100));
            simulation.await(call(writer, map -> map.put("session", "alice")).otherwiseEmpty());
            String readerId = Objects.requireNonNull(reader.node()).self().nodeId();
            BooleanSupplier lags = () -> Health.managerSummary(Objects.requireNonNull(writer.node()))
                    .orElseThrow()
                    .laggingMembers()
                    .contains(readerId);
            simulation.await(lags);

            simulation.await(() -> !lags.getAsBoolean());

            assertThat(simulation.await(read(reader))).isEqualTo("alice");
        });
    }

    @Test
    void aMemberThatAlwaysPausesAgainBeforeItHasCaughtUpIsNotReady() {
        run(false, (simulation, members) -> {
            Member paused = members.get(0);
            simulation.network().delay(paused.host(), ofMillis(300));
            for (int i = 0; i < 5; i++) {
                pauseBriefly(simulation, paused);
                simulation.sleep(ofMillis(400));
            }
            assertThat(isReady(simulation, paused)).isFalse();

            assertThat(simulation.await(read(paused))).isEqualTo("alice");
            assertThat(isReady(simulation, paused)).isTrue();
        });
    }
}
