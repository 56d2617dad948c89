/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Connection.Direction;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of one sender's messages under {@code keep-messages}, and its price. */
@Tag("slow")
class BusOrderTest {
    enum Hiccup {
        OUTAGE,
        OWN_OUTAGE,
        CUT_LINK,
        CUT_FORTH,
        CUT_BACK,
        PAUSE,
        OWN_PAUSE,
        BLOCKED_CONSUMER;

        Fault begin(BusTrio trio) {
            var network = trio.simulation.network();
            return switch (this) {
                case OUTAGE -> trio.cutOff(trio.consumer);
                case OWN_OUTAGE -> trio.cutOff(trio.sender);
                case CUT_LINK -> network.partition(List.of(trio.consumer.host()), List.of(trio.third.host()));
                case CUT_FORTH -> network.cut(trio.sender.host(), trio.consumer.host());
                case CUT_BACK -> network.cut(trio.consumer.host(), trio.sender.host());
                case PAUSE -> trio.consumer.pause();
                case OWN_PAUSE -> trio.sender.pause();
                case BLOCKED_CONSUMER -> trio.consumer.stallApplication();
            };
        }
    }

    private final String secretFile;

    BusOrderTest(@TempDir Path directory) throws IOException {
        secretFile = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4))
                .toString();
    }

    /** The age of the connection decides when Vert.x pings it. At 0, there is none yet. */
    @ParameterizedTest
    @CsvSource({"OUTAGE, 8, 1, true", "OWN_OUTAGE, 30, 19, false", "CUT_LINK, 30, 19, false"})
    void aHiccupKeepsTheOrder(Hiccup hiccup, int seconds, int age, boolean hasSecret) {
        run(options -> options.setSecretFile(hasSecret ? secretFile : null), (trio, received) -> {
            trio.stream(age, 4);
            hiccup.begin(trio).endAfter(ofSeconds(seconds));

            trio.stream(2 * seconds + 5, 4);

            assertThat(received).as("%s s at the age of %s s", seconds, age).isEqualTo(trio.all());
            assertThat(trio.simulation.network().connections(trio.sender.host(), trio.consumer.host(), Port.BUS))
                    .hasSize(1);
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void everyHiccupKeepsTheOrder(Hiccup hiccup) {
        for (int seconds : List.of(3, 5, 14, 22, 27, 30)) {
            for (int age : List.of(0, 1, 12, 19)) {
                aHiccupKeepsTheOrder(hiccup, seconds, age, (seconds + age) % 2 == 0);
            }
        }
    }

    @Test
    void requestsPreferAnotherConsumerUntilTheOldConnectionAnswers() {
        run((trio, received) -> {
            trio.respond(trio.consumer);
            trio.respond(trio.third);
            streamThroughOutage(trio, 15);

            assertThat(trio.responders()).containsOnly(trio.third.toString());
            trio.simulation.await(() -> received.equals(trio.all()));
            assertThat(trio.responders()).containsOnly(trio.third.toString(), trio.consumer.toString());
        });
    }

    @Test
    void nothingWaitsForARetransmissionIfNoMessageWasUnderWay() {
        run((trio, received) -> {
            trio.stream(1, 4);
            trio.cutOff(trio.consumer).endAfter(ofSeconds(34));
            trio.simulation.sleep(ofSeconds(10));

            trio.stream(27, 4);

            assertThat(received).isEqualTo(trio.all());
        });
    }

    @Test
    void aForgetfulFirewallLosesOnlyWhatWasSentBeforeTheMemberWasDeclaredDead() {
        run((trio, received) -> {
            trio.simulation.network().forgetIdleConnections(trio.consumer.host(), ofSeconds(21));
            trio.stream(1, 4);
            trio.cutOff(trio.consumer).endAfter(ofSeconds(25));
            trio.stream(1, 4);
            trio.simulation.await(() -> trio.sender.reachable().size() == 2);

            trio.stream(67, 4);

            assertThat(received)
                    .isEqualTo(trio.all().stream()
                            .filter(number -> number < 4 || number >= 8)
                            .toList());
            assertThat(trio.fleet.problems(trio.sender)).contains(Kind.BUS_STALLED);
        });
    }

    /** It is dropped just after it was opened, which is as far from the next ping as can be. */
    @Test
    void aDeadConnectionIsReportedAfter40SecondsAndReplacedAfter85() {
        run((trio, received) -> {
            trio.stream(1, 4);
            trio.simulation
                    .network()
                    .connections(trio.sender.host(), trio.consumer.host(), Port.BUS)
                    .get(0)
                    .drop(Direction.BOTH);
            trio.stream(40, 4);
            assertThat(trio.fleet.problems(trio.sender)).contains(Kind.BUS_STALLED);
            int reported = trio.writes.size();

            trio.stream(45, 4);

            assertThat(received).isSorted().containsAll(trio.all().subList(reported, trio.writes.size()));
        });
    }

    /** A frozen sender reads no pong, so it cannot hold that time against the connection. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWaitForADeadConnectionStandsStillWhileTheSenderIsFrozen(boolean isPaused) {
        run((trio, received) -> {
            trio.stream(1, 4);
            trio.simulation
                    .network()
                    .connections(trio.sender.host(), trio.consumer.host(), Port.BUS)
                    .get(0)
                    .drop(Direction.BOTH);
            trio.stream(45, 4);
            (isPaused ? trio.sender.pause() : trio.sender.stallApplication()).endAfter(ofSeconds(50));
            trio.simulation.sleep(ofSeconds(50));
            int resumed = trio.writes.size();

            trio.stream(30, 4);
            assertThat(received).hasSize(4);
            trio.stream(10, 4);

            assertThat(received).isSorted().containsAll(trio.all().subList(resumed, trio.writes.size()));
        });
    }

    @Test
    void theMessagesBehindAConnectionToALostMachineFailAtNodeLeft() {
        run((trio, received) -> {
            trio.respond(trio.consumer);
            trio.stream(1, 4);
            trio.consumer.host().powerOff();
            trio.stream(6, 4);
            Future<String> request = trio.request();

            trio.simulation.await(() -> trio.sender.manager().getNodes().size() == 2);

            trio.assertFails(request, ReplyFailure.ERROR);
            assertThat(trio.queuedBytes()).isZero();
            trio.simulation.sleep(ofSeconds(10));
            assertThat(trio.fleet.problems(trio.sender)).doesNotContain(Kind.BUS_STALLED);
        });
    }

    @Test
    void aClosingSenderDeliversWhatHasWaitedForTheOldConnection() {
        run(options -> options.setSecretFile(secretFile), (trio, received) -> {
            streamThroughOutage(trio, 15);
            assertThat(received).hasSize(4);
            trio.simulation.network().delay(trio.consumer.host(), Duration.ofMillis(20));

            Future<Void> stopped = trio.sender.stop();
            trio.simulation.sleep(ofSeconds(3));

            assertThat(stopped.succeeded()).isTrue();
            assertThat(received).contains(trio.writes.size() - 1);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutEitherSettingNewMessagesDoNotWaitForTheOldConnection(boolean keepsMessages) {
        run(
                options -> options.setKeepMessages(keepsMessages).setNodeLeftDelay(ofSeconds(keepsMessages ? 0 : 60)),
                (trio, received) -> {
                    streamThroughOutage(trio, 15);

                    assertThat(received).contains(trio.writes.size() - 1).doesNotContain(4);
                });
    }

    /** The outage swallows Vert.x's first ping. In the simulation, unlike on Linux, a ping after the healing would end TCP's backoff. */
    private static void streamThroughOutage(BusTrio trio, int seconds) {
        trio.stream(1, 4);
        trio.simulation.sleep(ofSeconds(18));
        trio.cutOff(trio.consumer).endAfter(ofSeconds(seconds));
        trio.stream(seconds + 4, 4);
        assertThat(trio.sender.reachable()).hasSize(3);
    }

    private static void run(BiConsumer<BusTrio, List<Integer>> body) {
        run(options -> {}, body);
    }

    private static void run(Consumer<GossipNodeOptions> settings, BiConsumer<BusTrio, List<Integer>> body) {
        Fleet.run(1, fleet -> {
            settings.accept(fleet.options.setExpectedMembers(null));
            fleet.start(3, 0);
            BusTrio trio = new BusTrio(fleet);
            body.accept(trio, trio.subscribe(trio.consumer));
        });
    }
}
