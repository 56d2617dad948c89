/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Connection.Direction;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.messaging.MessageNode;
import io.gossip.messaging.MessagingOptions;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A firewall drops single connections silently, while the members and the rest of the network are healthy. */
@Tag("slow")
class DroppedConnectionTest {
    /** Between two members: two life lines, two connections for Raft, and one for the maps. */
    private static final int PEER_CONNECTIONS = 5;

    /** Any other map would be kept by Raft. */
    private static final String SESSIONS = "vertx-web.sessions";

    private final String secretFile;

    DroppedConnectionTest(@TempDir Path directory) throws IOException {
        secretFile = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4))
                .toString();
    }

    static Stream<Arguments> drops() {
        return Stream.of(Direction.values())
                .flatMap(direction -> Stream.of(false, true)
                        .flatMap(isBusy ->
                                Stream.of(false, true).map(hasSecret -> Arguments.of(direction, isBusy, hasSecret))));
    }

    private GossipNodeOptions options(boolean hasSecret) {
        return hasSecret ? new GossipNodeOptions().setSecretFile(secretFile) : new GossipNodeOptions();
    }

    @ParameterizedTest
    @MethodSource("drops")
    @Tag("long")
    void eachConnectionOfThePeerPortIsReplaced(Direction direction, boolean isBusy, boolean hasSecret) {
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 2, 0, options(hasSecret));
            simulation.sleep(ofSeconds(10));
            Member leader = cluster.leader();
            Member follower = cluster.follower();
            List<Connection> connections = peerConnections(simulation, leader);
            assertThat(connections).hasSize(PEER_CONNECTIONS);

            for (Connection connection : connections) {
                assertThat(connection.isOpen())
                        .as("unaffected by the earlier drops")
                        .isTrue();
                long droppedNanos = simulation.nowNanos();
                connection.drop(direction);
                if (isBusy) {
                    cluster.members.forEach(DroppedConnectionTest::overfillSendBuffers);
                } else {
                    simulation.sleep(ofSeconds(4));
                }

                simulation.await(Future.all(count(leader), count(follower)));
                assertWithin(5, simulation, droppedNanos);

                simulation.await(() -> !connection.isOpen()
                        && peerConnections(simulation, leader).size() == PEER_CONNECTIONS);
                String key = connection.toString();
                simulation.await(leader.call(
                        vertx -> vertx.sharedData().getAsyncMap(SESSIONS).compose(map -> map.put(key, "value"))));
                while (simulation.await(follower.call(vertx ->
                                vertx.sharedData().getAsyncMap(SESSIONS).compose(map -> map.get(key))))
                        == null) {
                    simulation.sleep(ofMillis(100));
                    assertWithin(15, simulation, droppedNanos);
                }
                assertWithin(15, simulation, droppedNanos);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void followersElectALeaderAfterAFirewallHasForgottenTheirConnections(boolean hasSecret) {
        Simulation.run(1, simulation -> {
            SingletonCluster cluster = new SingletonCluster(simulation, 3, 0, options(hasSecret));
            cluster.members.forEach(member -> simulation.network().forgetIdleConnections(member.host(), ofSeconds(25)));
            simulation.sleep(ofSeconds(10));
            cluster.leader().pause().endAfter(ofSeconds(3)); // so that the next followers have talked to each other
            simulation.sleep(ofSeconds(40));

            cluster.leader().kill();
            long killedNanos = simulation.nowNanos();

            cluster.members.stream()
                    .filter(member -> !member.hasEnded())
                    .forEach(member -> simulation.await(count(member)));
            assertWithin(5, simulation, killedNanos);
        });
    }

    @ParameterizedTest
    @MethodSource("drops")
    void directMessagesArriveOnANewConnection(Direction direction, boolean isBusy, boolean hasSecret) {
        Simulation.run(1, simulation -> {
            Host from = simulation.addHost("from");
            Host to = simulation.addHost("to");
            MessageNode sender =
                    startMessaging(simulation, from, options(hasSecret).addSeedNode(to.gossipAddress()));
            MessageNode receiver =
                    startMessaging(simulation, to, options(hasSecret).addSeedNode(from.gossipAddress()));
            List<Integer> lengths = new ArrayList<>();
            receiver.incoming().handler(message -> lengths.add(message.payload().length()));
            int length = isBusy ? 1_000_000 : 2;

            for (int age = 6; age <= 10; age += 2) { // at different times between two keep-alives
                simulation.sleep(ofSeconds(age));
                simulation.await(sender.direct("to", Buffer.buffer(new byte[1])));
                long droppedNanos = simulation.nowNanos();
                Connection connection =
                        simulation.network().connections(from, to, Port.BUS).get(0);
                connection.drop(direction);
                simulation.await(() -> isBusy || !connection.isOpen());

                simulation.await(sender.direct("to", Buffer.buffer(new byte[length])));
                assertWithin(15, simulation, droppedNanos);
                assertThat(connection.isOpen()).isFalse();
            }
            assertThat(lengths).containsExactly(1, length, 1, length, 1, length);
            simulation.await(Future.all(sender.close(), receiver.close()));
        });
    }

    private static MessageNode startMessaging(Simulation simulation, Host host, GossipNodeOptions options) {
        Member member = host.startVertx();
        simulation.await(member.ready());
        options.setNodeId(host.toString()).setListenAddress(host.gossipAddress());
        return simulation.await(member.call(vertx -> vertx.deployVerticle(
                        new GossipVerticle(new GossipOptions().setNode(options)))
                .compose(deployed -> MessageNode.join(
                        vertx, "gossip", new MessagingOptions().setListenAddress(host.address() + ":7300")))));
    }

    private static List<Connection> peerConnections(Simulation simulation, Member member) {
        return simulation.network().connections(member.host()).stream()
                .filter(connection -> connection.leadsTo(Port.PEER) && connection.deliveredBytes() > 0)
                .toList();
    }

    private static void overfillSendBuffers(Member member) {
        String value = "x".repeat(30_000);
        for (int i = 0; i < 10; i++) {
            String key = member + "-" + i;
            member.call(vertx -> vertx.sharedData().getAsyncMap(SESSIONS).compose(map -> map.put(key, value)));
            member.call(vertx -> SingletonCluster.data(member)
                    .compose(data -> data.map("map").put(key, value)));
        }
    }

    private static Future<Long> count(Member member) {
        return member.call(vertx -> SingletonCluster.data(member)
                .compose(data -> data.counter("count").incrementAndGet()));
    }

    private static void assertWithin(int seconds, Simulation simulation, long sinceNanos) {
        assertThat(Duration.ofNanos(simulation.nowNanos() - sinceNanos))
                .as(simulation.timeline()::toString)
                .isLessThan(ofSeconds(seconds));
    }
}
