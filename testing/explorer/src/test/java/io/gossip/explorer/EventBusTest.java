/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.BusUsage;
import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Connection.Direction;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.environment.Environment;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The event bus of a sender whose consumer does not read, or whose connection is dead, while gossip keeps both members live. */
@Tag("slow")
class EventBusTest {
    private static final long LIMIT = 2 << 20;
    private static final int MESSAGE_BYTES = 25_000;

    private String secretFile = "";

    @BeforeEach
    void writeSecret(@TempDir Path directory) throws IOException {
        secretFile = Files.writeString(directory.resolve("secret"), "0123456789abcdef0123456789abcdef")
                .toString();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void onlyMessagesToTheMemberThatIsBehindFailAtTheLimit(boolean hasSecret, boolean isPortBlocked) {
        run(hasSecret, bus -> {
            List<Integer> atThird = bus.consume(bus.start("third"));
            Fault fault = isPortBlocked ? bus.consumer.host().block(Port.BUS) : bus.consumer.stallApplication();

            bus.stream(38);
            Future<?> request = bus.sender.call(vertx -> vertx.eventBus().request("consumer", "?"));
            bus.simulation.sleep(ofMillis(10));
            assertThat(request.cause())
                    .isInstanceOfSatisfying(
                            ReplyException.class,
                            failure -> assertThat(failure.failureType()).isEqualTo(ReplyFailure.ERROR));
            for (int i = 0; i < 90; i++) {
                bus.stream(1);
                assertThat(bus.usage().queuedBytes()).isLessThan(LIMIT + 10 * MESSAGE_BYTES);
                assertThat(bus.problems())
                        .singleElement()
                        .asString()
                        .contains("consumer@")
                        .doesNotContain("third@");
            }
            assertThat(bus.usage().rejectedMessages()).isPositive();

            fault.end();
            bus.stream(10);
            assertThat(bus.received).contains(bus.sent - 1);
            assertThat(atThird).isEqualTo(bus.all());
            bus.simulation.sleep(ofSeconds(65));
            assertThat(bus.problems()).isEmpty();
            assertThat(bus.usage().queuedBytes()).isZero();
        });
    }

    /** The block begins before the connection exists, between two pings, or just before one. */
    @ParameterizedTest
    @CsvSource({"false, 0", "true, 0", "false, 5000", "true, 5000", "false, 19990", "true, 19990"})
    void aConsumerThatIsBlockedFor20SecondsLosesNothing(boolean hasSecret, int ageMillis) {
        run(hasSecret, bus -> {
            if (ageMillis > 0) {
                bus.publish(1, MESSAGE_BYTES);
                bus.simulation.sleep(ofMillis(ageMillis));
            }
            Fault block = bus.consumer.stallApplication();
            bus.stream(21);
            assertThat(bus.usage().queuedBytes()).isPositive();
            block.end();
            bus.stream(5);

            assertThat(bus.received).containsExactlyInAnyOrderElementsOf(bus.all());
            assertThat(bus.connections()).hasSize(1);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, BOTH",
        "false, true, BOTH",
        "true, false, BOTH",
        "true, true, BOTH",
        "false, true, TO_SERVER",
        "false, true, TO_CLIENT"
    })
    void withoutKeptMessagesADroppedConnectionIsReplacedWithinThePingTime(
            boolean hasSecret, boolean isBusy, Direction direction) {
        run(Tolerance.NONE, hasSecret, bus -> {
            bus.stream(1);
            Connection dead = bus.connections().get(0);
            dead.drop(direction);
            if (isBusy) {
                bus.stream(40);
            } else {
                bus.simulation.sleep(ofSeconds(40));
            }

            bus.stream(1);

            assertThat(bus.received).contains(bus.sent - 1);
            assertThat(bus.problems()).hasSize(1);
            bus.simulation.sleep(isBusy ? ofSeconds(100) : ofMinutes(5));
            assertThat(dead.isOpen()).isFalse();
            assertThat(bus.usage().queuedBytes()).isZero();
        });
    }

    /** The first message after the stall comes before or after the overdue ping. */
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, true"})
    void aSenderThatWasStalledLosesNothingInAConnectionThatAFirewallHasForgotten(boolean hasSecret, boolean isFirst) {
        run(hasSecret, bus -> {
            bus.simulation.network().forgetIdleConnections(bus.sender.host(), ofSeconds(21));
            for (int round = 0; round < 2; round++) {
                bus.stream(1);
                bus.sender.stallApplication().endAfter(ofSeconds(21));
                bus.simulation.sleep(ofMillis(isFirst ? 20_000 : 21_010));

                bus.stream(1);

                assertThat(bus.received).isEqualTo(bus.all());
                bus.stream(45);
                assertThat(bus.received).isEqualTo(bus.all());
                assertThat(bus.problems()).isEmpty();
            }
        });
    }

    @Test
    void aSenderThatWasStalledLosesNothingIfTheFirewallResetsTheForgottenConnection() {
        run(false, bus -> {
            bus.stream(1);
            Connection forgotten = bus.connections().get(0);
            Fault stall = bus.sender.stallApplication();
            bus.simulation.sleep(ofSeconds(21));
            forgotten.drop(Direction.BOTH);
            stall.end();
            bus.publish(1, MESSAGE_BYTES);
            bus.simulation.sleep(ofMillis(20));
            assertThat(bus.usage().queuedBytes()).isPositive();

            forgotten.reset();
            bus.stream(1);

            assertThat(bus.received).isEqualTo(bus.all());
        });
    }

    /** The consumer resumes later than the sender, and still has earlier messages to read. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSenderThatWasStalledKeepsAConnectionThatWorksAndItsOrder(boolean hasSecret) {
        run(hasSecret, bus -> {
            bus.stream(1);
            Connection before = bus.connections().get(0);
            Fault block = bus.consumer.stallApplication();
            bus.stream(2);
            bus.sender.stallApplication().endAfter(ofSeconds(25));

            bus.stream(12);
            block.end();
            bus.stream(5);

            assertThat(bus.received).isEqualTo(bus.all());
            assertThat(before.isOpen()).isTrue();
            assertThat(bus.connections()).hasSize(1);
        });
    }

    @Test
    void aConnectionIsStillWatchedWhenTheVerticleThatOpenedItHasEnded() {
        run(false, bus -> {
            bus.simulation.await(bus.sender.call(
                    vertx -> vertx.deployVerticle(context -> vertx.eventBus().request("consumer", "?"))
                            .compose(vertx::undeploy)));
            bus.connections().get(0).drop(Direction.BOTH);

            bus.stream(42);

            assertThat(bus.received).contains(bus.sent - 1);
        });
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 1", "false, 200", "true, 200"})
    void aSlowTransferKeepsItsConnectionAndItsOrder(boolean hasSecret, int messages) {
        run(hasSecret, bus -> {
            bus.stream(1);
            Connection connection = bus.connections().get(0);
            bus.simulation.network().throttle(bus.consumer.host(), 25_000);

            bus.publish(messages, 1_900_000 / messages);
            bus.simulation.sleep(ofSeconds(62));
            assertThat(bus.received).hasSizeLessThan(bus.sent);
            bus.publish(1, 4);
            bus.simulation.runUntil(() -> bus.received.size() == bus.sent, ofMinutes(5));

            assertThat(bus.received).isEqualTo(bus.all());
            assertThat(connection.isOpen()).isTrue();
        });
    }

    @Test
    void aConsumerThatShowsNoProgressForMoreThanAMinuteStillGetsItsMessagesBelowTheLimit() {
        run(false, bus -> {
            Fault block = bus.consumer.stallApplication();
            bus.publish(60, MESSAGE_BYTES);
            bus.simulation.sleep(ofSeconds(110));
            block.end();
            bus.simulation.sleep(ofSeconds(20));

            assertThat(bus.received).isEqualTo(bus.all());
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSenderClosesBesideAHungConsumer(boolean hasSecret) {
        run(hasSecret, bus -> {
            bus.stream(1);
            bus.consumer.stallApplication();
            bus.publish(60, MESSAGE_BYTES);
            bus.simulation.sleep(ofSeconds(1));

            Future<Void> stopped = bus.sender.stop();
            bus.simulation.sleep(ofSeconds(15));

            assertThat(stopped.succeeded()).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClosingSenderWaitsForAConsumerThatWasAlreadyBlocked(boolean hasSecret) {
        run(hasSecret, bus -> {
            bus.stream(1);
            Fault block = bus.consumer.stallApplication();
            bus.publish(60, MESSAGE_BYTES);
            bus.simulation.sleep(ofSeconds(35));

            block.endAfter(ofSeconds(5));
            bus.sender.stop();
            bus.simulation.sleep(ofSeconds(15));

            assertThat(bus.received).containsExactlyInAnyOrderElementsOf(bus.all());
        });
    }

    @Test
    void aPublicationThatIsQueuedForOneMemberKeepsItsBodyForTheOthers() {
        run(false, bus -> {
            bus.stream(1);
            bus.consumer.stallApplication();
            List<Integer> notYetConnected = bus.consume(bus.start("third"));
            List<Integer> local = bus.consume(bus.sender);
            int before = bus.sent;

            bus.publish(35, MESSAGE_BYTES);
            bus.simulation.sleep(ofSeconds(2));

            assertThat(notYetConnected).isEqualTo(local).isEqualTo(bus.all().subList(before, bus.sent));
        });
    }

    @Test
    void aBurstExceedsTheDefaultLimitUnlessItsMemberIsKnownToBeStalled() {
        Simulation.run(1, simulation -> {
            Bus bus = new Bus(simulation, new GossipNodeOptions().setPhiThreshold(1_000));
            int beyondLimit = (int)
                    (Environment.of(Objects.requireNonNull(bus.sender.vertx())).maxHeapBytes() / 7 / 250_000);
            Fault block = bus.consumer.stallApplication();
            bus.stream(45);

            bus.publish(beyondLimit, 250_000);
            long rejected = bus.usage().rejectedMessages();
            assertThat(rejected).isPositive();

            block.end();
            simulation.sleep(ofSeconds(30));
            bus.received.clear();
            bus.publish(beyondLimit, 250_000);
            assertThat(bus.usage().rejectedMessages()).isEqualTo(rejected);
            simulation.await(() -> bus.received.size() == beyondLimit);
        });
    }

    private void run(boolean hasSecret, Consumer<Bus> body) {
        run(Tolerance.FULL, hasSecret, body);
    }

    private void run(Tolerance tolerance, boolean hasSecret, Consumer<Bus> body) {
        GossipNodeOptions options = tolerance
                .applyTo(new GossipNodeOptions())
                .setMaxBusQueueBytes(LIMIT)
                .setPhiThreshold(1_000)
                .setSecretFile(hasSecret ? secretFile : null);
        Simulation.run(1, simulation -> body.accept(new Bus(simulation, options)));
    }

    /** A sender that publishes numbered messages, and a consumer. */
    private static final class Bus {
        final Simulation simulation;
        final GossipNodeOptions options;
        final Member sender;
        final Member consumer;
        final List<Integer> received;
        int sent;

        Bus(Simulation simulation, GossipNodeOptions options) {
            this.simulation = simulation;
            this.options = options;
            sender = start("sender");
            consumer = start("consumer");
            received = consume(consumer);
            simulation.await(consumer.call(vertx -> vertx.eventBus()
                    .consumer("consumer", message -> message.reply("!"))
                    .completion()));
        }

        Member start(String name) {
            Host host = simulation.addHost(name);
            options.addSeedNode(host.gossipAddress());
            Member member =
                    host.start(new GossipNodeOptions(options).setNodeId(name).setListenAddress(host.gossipAddress()));
            simulation.await(member.ready());
            return member;
        }

        List<Integer> consume(Member member) {
            List<Integer> numbers = new ArrayList<>();
            simulation.await(member.call(vertx -> vertx.eventBus()
                    .<Buffer>consumer(
                            "news", message -> numbers.add(message.body().getInt(0)))
                    .completion()));
            return numbers;
        }

        void publish(int count, int bytes) {
            simulation.await(sender.call(vertx -> {
                for (int i = 0; i < count; i++) {
                    vertx.eventBus()
                            .publish("news", Buffer.buffer(new byte[bytes]).setInt(0, sent++));
                }
                return Future.succeededFuture();
            }));
        }

        void stream(int seconds) {
            for (int i = 0; i < seconds; i++) {
                publish(3, MESSAGE_BYTES);
                simulation.sleep(ofSeconds(1));
            }
        }

        List<Integer> all() {
            return IntStream.range(0, sent).boxed().toList();
        }

        List<Connection> connections() {
            return simulation.network().connections(sender.host(), consumer.host(), Port.BUS);
        }

        BusUsage usage() {
            return BusUsage.of(Objects.requireNonNull(sender.node()));
        }

        List<String> problems() {
            return simulation.await(sender.call(vertx -> Health.probe(Objects.requireNonNull(sender.node())))).stream()
                    .filter(problem -> problem.kind() == Kind.BUS_STALLED)
                    .map(Problem::message)
                    .toList();
        }
    }
}
