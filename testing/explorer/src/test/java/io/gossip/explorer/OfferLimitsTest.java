/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.OfferCluster.discovery;
import static io.gossip.explorer.OfferCluster.node;
import static io.gossip.explorer.OfferCluster.registry;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.internal.discovery.Drains;
import io.gossip.eventbus.internal.discovery.Offers;
import io.gossip.eventbus.internal.index.OfferState;
import io.gossip.explorer.OfferCluster.Kind;
import io.gossip.junit.internal.simulation.Member;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The states of offers must never delay or displace an offer, whatever the limits of the members. */
@Tag("slow")
class OfferLimitsTest {
    private static final long STATE_BYTES = 1 << 20;

    private final Set<Integer> failing = new HashSet<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFullCallerUnlistsConfirmsAndListsAgain(boolean oneByOne) {
        OfferCluster.run(cluster -> {
            Member filler = cluster.add();
            Member caller = cluster.add(Kind.VERTICLE, node -> node.setMaxStateBytes(STATE_BYTES));
            Member provider = cluster.add();
            List<Offer> offers = offer(cluster, provider, 200);
            fill(cluster, filler, caller);

            for (int i = 2; i < 200; i++) {
                failing.add(i);
                cluster.sleep(oneByOne ? 100 : 0);
            }
            cluster.sleep(5_000);
            assertThat(listed(caller)).isEqualTo(2);
            cluster.call(provider, vertx -> offers.get(0).withdraw());
            assertThat(drain(cluster, provider, name(1)).unconfirmed()).isEmpty();
            assertThat(listed(caller)).isZero();

            failing.clear();
            cluster.sleep(10_000);
            assertThat(listed(caller)).isEqualTo(198);
            assertThat(drain(cluster, provider, null).unconfirmed()).isEmpty();
            assertThat(listed(caller)).isZero();
        });
    }

    @Test
    void aFullCallerListsEveryJobWhileEarlierOnesExpire() {
        OfferCluster.run(cluster -> {
            Member filler = cluster.add();
            Member caller = cluster.add(Kind.VERTICLE, node -> node.setMaxStateBytes(STATE_BYTES));
            Member provider = cluster.add();
            Offer steady = offer(cluster, provider, 1).get(0);
            fill(cluster, filler, caller);

            for (int i = 0; i < 300; i++) {
                String job = "job" + i;
                cluster.call(
                        provider,
                        vertx -> discovery(provider)
                                .offers()
                                .lease(job, 9_000, new OfferOptions(), Duration.ofMillis(1_900)));
                cluster.sleep(1_800);
                assertThat(registry(caller).providers(job)).as(job).hasSize(1);
                cluster.sleep(200);
            }

            cluster.call(provider, vertx -> steady.withdraw());
            assertThat(listed(caller)).isZero();
            assertThat(discovery(provider).index().offers()).hasSize(16);
        });
    }

    @Test
    void unlistedOffersTakeNoRoomFromOthers() {
        OfferCluster.run(cluster -> {
            Member plain = cluster.add();
            Member burdened = cluster.add();
            for (int i = 0; i < 16; i++) {
                String job = "job" + i;
                cluster.call(
                        burdened,
                        vertx -> discovery(burdened)
                                .offers()
                                .lease(
                                        job,
                                        9_000,
                                        new OfferOptions().putMetadata("a", "x".repeat(800)),
                                        Duration.ofSeconds(1)));
            }
            cluster.sleep(2_000);
            int admitted = offer(cluster, plain, 1_000).size();
            int bytes = cluster.call(
                    plain,
                    vertx -> node(plain)
                            .withState(access -> access.keys(access.self(), "gossip:service/").stream()
                                    .mapToInt(entry ->
                                            entry.key().length() + entry.value().length())
                                    .sum()));

            assertThat(bytes).as("the released limit, less one offer").isBetween(16_384 - 90, 16_384);
            IntStream.range(0, 1_000).forEach(failing::add);
            assertThat(offer(cluster, burdened, 1_000)).hasSize(admitted);
        });
    }

    @Test
    void smallDatagramsCarrySomeStatesAndEveryOffer() {
        OfferCluster.run(cluster -> {
            Member caller = cluster.add(Kind.VERTICLE, node -> node.setMaxDatagramBytes(1_200));
            Member provider = cluster.add(Kind.VERTICLE, node -> node.setMaxDatagramBytes(1_200));
            offer(cluster, provider, 60);
            drain(cluster, provider, name(0));
            IntStream.range(1, 59).forEach(failing::add);
            cluster.sleep(15_000);

            assertThat(listed(caller)).isOne();
            assertThat(discovery(caller).index().offers())
                    .filteredOn(offer -> !offer.state().isProvider())
                    .hasSizeBetween(10, 57)
                    .allMatch(offer -> offer.state() == OfferState.FAILING);
            assertThat(drain(cluster, provider, name(59)).unconfirmed()).isEmpty();
            assertThat(listed(caller)).isZero();

            failing.clear();
            cluster.sleep(15_000);
            assertThat(listed(caller)).isEqualTo(58);
        });
    }

    /** {@return the offers that the member has admitted} */
    private List<Offer> offer(OfferCluster cluster, Member provider, int count) {
        List<Offer> offers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int index = i;
            OfferOptions options = new OfferOptions()
                    .setCheck(() -> failing.contains(index) ? Future.failedFuture("down") : Future.succeededFuture());
            Future<Offer> made = provider.call(vertx -> registry(provider).offer(name(index), index + 1, options));
            cluster.simulation.await(made::isComplete);
            if (made.failed()) {
                assertThat(made.cause()).isInstanceOf(Offers.TooLargeException.class);
                break;
            }
            offers.add(made.result());
        }
        cluster.sleep(3_000);
        return offers;
    }

    private static String name(int index) {
        return index < 26 ? Character.toString('a' + index) : Integer.toString(index, 26);
    }

    private static int listed(Member caller) {
        return discovery(caller).index().size();
    }

    private static Drains.Result drain(OfferCluster cluster, Member member, @Nullable String name) {
        return cluster.call(member, vertx -> discovery(member).offers().drain(name));
    }

    /** The filler has more small keys than the caller can hold, so they take any room that becomes free. */
    private static void fill(OfferCluster cluster, Member filler, Member caller) {
        for (int i = 0; i < 30; i++) {
            String key = "large" + i;
            cluster.call(filler, vertx -> node(filler).withState(access -> access.set(key, "x".repeat(32_000))));
        }
        cluster.sleep(10_000);
        cluster.call(
                filler,
                vertx -> node(filler).withState(access -> {
                    IntStream.range(0, 1_200).forEach(i -> access.set("k" + i, ""));
                    return true;
                }));
        cluster.sleep(10_000);
        long used = cluster.call(caller, vertx -> node(caller).withState(OfferLimitsTest::bytes));
        assertThat(used).isGreaterThan(STATE_BYTES - 140);
    }

    private static long bytes(ClusterAccess access) {
        return access.liveNodes().stream()
                .flatMap(member -> access.node(member).orElseThrow().entries().stream())
                .mapToLong(KeyMutation::footprint)
                .sum();
    }
}
