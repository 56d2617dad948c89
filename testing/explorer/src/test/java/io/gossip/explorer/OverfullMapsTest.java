/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Network;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that have dropped each other's entries keep the guarantees for all other keys. All times are virtual. */
@Tag("slow")
class OverfullMapsTest {
    /** Fills the maps on both sides of a long partition, which cuts off the last of three members. */
    private static void run(Consumer<Fleet> body) {
        Fleet.run(1, fleet -> {
            fleet.options.setExpectedMembers(null).setMaxMapBytes(1L << 20);
            fleet.start(3, 0);
            fleet.simulation.await(put(fleet.data.get(0), "key", "old"));
            Fault partition = fleet.simulation
                    .network()
                    .partition(List.of(fleet.data.get(2).host()));
            fleet.simulation.sleep(ofSeconds(40));
            fleet.simulation.await(put(fleet.data.get(0), "first", "x".repeat(900_000)));
            fleet.simulation.await(put(fleet.data.get(2), "second", "x".repeat(900_000)));
            partition.end();
            fleet.simulation.sleep(ofSeconds(20));
            for (Member member : fleet.data) {
                assertThat(Health.problems(requireNonNull(member.node())))
                        .anyMatch(problem -> problem.message().contains("has dropped entries"));
            }
            body.accept(fleet);
        });
    }

    private static Future<Void> put(Member member, String key, String value) {
        return member.call(vertx -> vertx.sharedData().getAsyncMap("map").compose(map -> map.put(key, value)));
    }

    private static Future<String> read(Member member) {
        return member.call(
                vertx -> vertx.sharedData().<String, String>getAsyncMap("map").compose(map -> map.get("key")));
    }

    private static void cut(Fleet fleet, Member one, Member other) {
        Network network = fleet.simulation.network();
        network.cut(one.host(), other.host());
        network.cut(other.host(), one.host());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFrozenMemberStopsNobody(boolean writes) {
        run(fleet -> {
            fleet.data.get(0).pause();

            for (int i = 0; i < 10; i++) {
                Member reader = fleet.data.get(1 + i % 2);
                if (writes) {
                    Future<Void> write = put(fleet.data.get(2 - i % 2), "key", "v-" + i);
                    fleet.simulation.sleep(ofMillis(1_200));
                    assertThat(write.succeeded()).as("write %d", i).isTrue();
                }
                Future<String> read = read(reader);
                fleet.simulation.sleep(ofMillis(500));
                assertThat(read.result()).as("read %d", i).isEqualTo(writes ? "v-" + i : "old");
                assertThat(Health.isReady(Health.problems(requireNonNull(reader.node()))))
                        .isTrue();
            }
        });
    }

    @Test
    void aWriteIsReadAfterItsWriterHasCrashed() {
        run(fleet -> {
            Member writer = fleet.data.get(0);
            Member reader = fleet.data.get(2);
            cut(fleet, writer, reader);
            fleet.simulation.await(put(writer, "key", "new"));
            writer.kill();

            for (int i = 0; i < 20; i++) {
                assertThat(fleet.simulation.await(read(reader))).isEqualTo("new");
                fleet.simulation.sleep(ofMillis(500));
            }
        });
    }

    @Test
    void aMemberReportsTheWritesThatItHasAcknowledgedAfterAGap() {
        run(fleet -> {
            Member writer = fleet.data.get(0);
            Member reader = fleet.data.get(1);
            cut(fleet, writer, reader);

            for (int i = 0; i < 10; i++) {
                Future<Void> write = put(writer, "key", "v-" + i);
                fleet.simulation.sleep(ofMillis(1_200));
                assertThat(write.succeeded()).as("write %d", i).isTrue();
                assertThat(fleet.simulation.await(read(reader))).isEqualTo("v-" + i);
            }
        });
    }

    @Test
    void anAnswerThatOvertakesWritesOnASlowLinkDoesNotEndTheWait() {
        run(fleet -> {
            Member writer = fleet.data.get(0);
            Member reader = fleet.data.get(2);
            fleet.simulation.network().throttle(reader.host(), 2_000_000);
            for (int i = 0; i < 8; i++) {
                fleet.simulation.await(
                        put(writer, "first", String.valueOf(i).repeat(900_000)).otherwiseEmpty());
            }
            fleet.simulation.await(put(writer, "key", "new"));

            assertThat(fleet.simulation.await(read(reader))).isEqualTo("new");
        });
    }
}
