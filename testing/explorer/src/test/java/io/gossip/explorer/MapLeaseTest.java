/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Connection;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.vertx.core.Future;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leases of the maps end in time, and the side with the latest writes serves behind a blocked port. All times are virtual. */
@Tag("slow")
class MapLeaseTest {
    /** Starts three members, the oldest first. */
    private static void run(Consumer<Fleet> body) {
        Fleet.run(1, fleet -> {
            fleet.options.setExpectedMembers(null);
            for (int i = 0; i < 3; i++) {
                fleet.start(1, 0);
            }
            body.accept(fleet);
        });
    }

    private static void put(Fleet fleet, Member member, String value) {
        fleet.simulation.await(
                member.call(vertx -> vertx.sharedData().getAsyncMap("map").compose(map -> map.put("key", value))));
    }

    private static Future<String> read(Member member) {
        return member.call(
                vertx -> vertx.sharedData().<String, String>getAsyncMap("map").compose(map -> map.get("key")));
    }

    private static String get(Fleet fleet, Member member) {
        return fleet.simulation.await(read(member));
    }

    private static void block(Host one, Host other) {
        one.reject(other, Port.PEER);
        other.reject(one, Port.PEER);
    }

    private static void blockTheOldest(Fleet fleet) {
        Host oldest = fleet.data.get(0).host();
        put(fleet, fleet.data.get(0), "old");
        fleet.data.subList(1, 3).forEach(other -> block(oldest, other.host()));
        fleet.simulation.network().connections(oldest).forEach(Connection::reset);
    }

    private static void assertOnlyTheYoungestServes(Fleet fleet) {
        fleet.simulation.sleep(ofSeconds(60));
        Future<String> atOldest = read(fleet.data.get(0));

        assertThat(get(fleet, fleet.data.get(2))).isEqualTo("new");
        fleet.simulation.sleep(ofSeconds(5));
        assertThat(atOldest.isComplete()).isFalse();
    }

    @Test
    void aSuspendThatIsTooShortToBeNoticedCountsAgainstALease() {
        run(fleet -> {
            Member reader = fleet.data.get(2);
            put(fleet, reader, "old");
            for (int round = 0; round < 10; round++) {
                for (int i = 0; i < 60 + round; i++) {
                    get(fleet, reader);
                    fleet.simulation.sleep(ofMillis(30));
                }
                reader.host().suspend().endAfter(ofMillis(650));

                put(fleet, fleet.data.get(0), "value " + round);

                assertThat(get(fleet, reader)).isEqualTo("value " + round);
            }
        });
    }

    @Test
    void aResumedMemberSeesTheWritesOfOneThatJoinedMeanwhile() {
        run(fleet -> {
            Member reader = fleet.data.get(2);
            Fault pause = reader.pause();
            fleet.simulation.sleep(ofSeconds(6));
            Member newcomer = fleet.launch(fleet.newHost("data"));
            fleet.simulation.await(newcomer.ready());
            fleet.simulation.sleep(ofSeconds(1));
            pause.end();

            for (int i = 0; i < 200; i++) {
                put(fleet, newcomer, "value " + i);
                assertThat(get(fleet, reader)).isEqualTo("value " + i);
                fleet.simulation.sleep(ofMillis(20));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void theMajorityGoesOnServingWhenItsWriterStops(int seconds) {
        run(fleet -> {
            blockTheOldest(fleet);
            fleet.simulation.sleep(ofSeconds(1));
            put(fleet, fleet.data.get(1), "new");
            fleet.simulation.sleep(ofSeconds(seconds));

            fleet.data.get(1).stop();

            assertOnlyTheYoungestServes(fleet);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {12, 50})
    void aMemberThatStandsAsideDoesNotTakeOverFromOneThatPauses(int seconds) {
        run(fleet -> {
            blockTheOldest(fleet);
            fleet.simulation.sleep(ofSeconds(60));
            put(fleet, fleet.data.get(2), "new");
            fleet.data.get(1).stop();
            fleet.simulation.sleep(ofSeconds(20));

            fleet.data.get(2).pause().endAfter(ofSeconds(seconds));
            fleet.simulation.sleep(ofSeconds(seconds));

            assertOnlyTheYoungestServes(fleet);
        });
    }

    @Test
    void aBlockedMemberOfAnIdleClusterDoesNotFailTheStartOfAnother() {
        run(fleet -> {
            blockTheOldest(fleet);
            Host host = fleet.newHost("data");
            block(fleet.data.get(0).host(), host);
            fleet.simulation.sleep(ofSeconds(60));

            Member newcomer = fleet.launch(host);
            fleet.simulation.await(newcomer.ready());

            assertThat(get(fleet, newcomer)).isEqualTo("old");
        });
    }
}
