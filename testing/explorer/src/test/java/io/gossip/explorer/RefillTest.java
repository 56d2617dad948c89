/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Network;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.transport.internal.node.NodeInternals;
import io.vertx.core.Future;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A partition outlasts a tombstone, so a member's keys are fetched again, and its rewritten keys come last. */
@Tag("slow")
class RefillTest {
    private static final String KEPT = ReservedKeys.PREFIX + "kept";
    private static final String WITHDRAWN = ReservedKeys.PREFIX + "withdrawn";

    private final List<Object> received = new ArrayList<>();
    private final List<Object> jobs = new ArrayList<>();

    /** The owner is either silent and still listed, or has left the bus and lost its routes. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void announcementsAndConsumersStayUntilTheRefillEnds(boolean keepsMessages) {
        Fleet.run(1, fleet -> {
            fleet.options.setMaxDatagramBytes(1_232).setTombstoneGraceMillis(5_000);
            if (keepsMessages) {
                fleet.options.setKeepMessages(true).setNodeLeftDelay(ofSeconds(60));
            }
            fleet.start(3, 0);
            Member reader = fleet.data.get(0);
            Member owner = fleet.data.get(2);
            rewriteDuringPartition(fleet, owner);

            NodeIdentity identity = requireNonNull(owner.node()).self();
            MemberTable table = NodeInternals.of(requireNonNull(reader.node())).members();
            var seen = requireNonNull(table.find(identity));
            fleet.simulation.await(() -> seen.isLive() && seen.copy().isRefilling());
            List<Object> published = new ArrayList<>();
            List<Connection> links = List.of();
            while (seen.copy().isRefilling() && published.size() < 600) {
                assertThat(seen.announces(KEPT))
                        .as("the rewritten announcement")
                        .isTrue();
                links = peerConnections(fleet, reader, owner);
                int number = published.size();
                published.add(number);
                fleet.at(
                        reader, vertx -> Future.succeededFuture(vertx.eventBus().publish("news", number)));
                fleet.at(
                        reader, vertx -> Future.succeededFuture(vertx.eventBus().send("jobs", number)));
                fleet.simulation.sleep(ofMillis(100));
            }

            assertThat(seen.announced(KEPT)).isEqualTo("new");
            assertThat(seen.announces(WITHDRAWN)).isFalse();
            assertThat(fleet.failureAt(reader, vertx -> vertx.eventBus().request("closed", "")))
                    .isInstanceOfSatisfying(
                            ReplyException.class,
                            failure -> assertThat(failure.failureType()).isEqualTo(ReplyFailure.NO_HANDLERS));
            fleet.simulation.sleep(ofSeconds(5));
            assertThat(published).hasSizeGreaterThan(5);
            assertThat(received).isEqualTo(published);
            assertThat(jobs).as("messages avoid the unregistered consumer").isEqualTo(published);
            assertThat(links)
                    .as("the end of a refill does not interrupt map replication")
                    .isNotEmpty()
                    .allMatch(Connection::isOpen);
            assertGetsJobsAgain(fleet, reader, owner);
        });
    }

    private static void assertGetsJobsAgain(Fleet fleet, Member reader, Member owner) {
        List<Object> share = new ArrayList<>();
        consume(fleet, owner, "jobs", share);
        fleet.at(
                reader,
                vertx -> Future.succeededFuture(vertx.eventBus().send("jobs", 1).send("jobs", 2)));
        fleet.simulation.sleep(ofSeconds(1));
        assertThat(share).hasSize(1);
    }

    private static List<Connection> peerConnections(Fleet fleet, Member one, Member other) {
        Network network = fleet.simulation.network();
        List<Connection> both = new ArrayList<>(network.connections(one.host(), other.host(), Port.PEER));
        both.addAll(network.connections(other.host(), one.host(), Port.PEER));
        return both;
    }

    private void rewriteDuringPartition(Fleet fleet, Member owner) {
        consume(fleet, owner, "news", received);
        MessageConsumer<Object> closed = consume(fleet, owner, "closed", new ArrayList<>());
        MessageConsumer<Object> retired = consume(fleet, owner, "jobs", jobs);
        consume(fleet, fleet.data.get(1), "jobs", jobs);
        announce(fleet, owner, KEPT, Optional.of("old"));
        announce(fleet, owner, WITHDRAWN, Optional.of("old"));
        fleet.simulation.sleep(ofSeconds(2));

        Fault partition = fleet.simulation.network().partition(List.of(owner.host()));
        announce(fleet, owner, WITHDRAWN, Optional.empty());
        fleet.at(owner, vertx -> Future.all(closed.unregister(), retired.unregister()));
        fleet.at(
                owner,
                vertx -> requireNonNull(owner.node()).withState(access -> {
                    new Random(1).longs(1_500).forEach(number -> access.set("key" + number, "value"));
                    return true;
                }));
        announce(fleet, owner, KEPT, Optional.of("new"));
        consume(fleet, owner, "news", new ArrayList<>());
        fleet.simulation.sleep(ofSeconds(20));
        fleet.simulation.network().delay(owner.host(), ofMillis(100));
        partition.end();
    }

    private static MessageConsumer<Object> consume(Fleet fleet, Member member, String address, List<Object> bodies) {
        return fleet.at(member, vertx -> {
            MessageConsumer<Object> consumer =
                    vertx.eventBus().consumer(address, message -> bodies.add(message.body()));
            return consumer.completion().map(consumer);
        });
    }

    private static void announce(Fleet fleet, Member member, String key, Optional<String> value) {
        fleet.at(member, vertx -> requireNonNull(member.node()).withState(access -> access.setReserved(key, value)));
    }
}
