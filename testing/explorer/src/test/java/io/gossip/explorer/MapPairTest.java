/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipSessionStore;
import io.gossip.common.internal.status.Health;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.vertx.core.Future;
import io.vertx.ext.web.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two data members wait for each other as long as three wait for a majority, but not for one that has ended. All times are virtual. */
@Tag("slow")
class MapPairTest {
    private static final long SEED = Long.getLong("gossip.randomSeed", 1);

    /** A request takes up to three round trips of 0.6 ms, and some changes of threads. Any wait for a timer takes longer. */
    private static final long ROLLING_MILLIS = 3;

    private static String logIn(Fleet fleet, Member member) {
        return fleet.at(member, vertx -> {
            GossipSessionStore store = GossipSessionStore.create(vertx);
            Session session = store.createSession(1_800_000).put("user", "ada");
            return store.put(session).map(session.id());
        });
    }

    private static Future<Void> logOut(Member member, String session) {
        return member.call(vertx -> GossipSessionStore.create(vertx).delete(session));
    }

    /** Reads a session and writes it back. */
    private static Future<Void> request(Member member, String id) {
        return member.call(vertx -> {
            GossipSessionStore store = GossipSessionStore.create(vertx);
            return store.get(id)
                    .compose(session -> store.put(
                            session.put("visits", Objects.requireNonNullElse(session.<Integer>get("visits"), 0) + 1)));
        });
    }

    private static boolean isReady(Member member) {
        return Health.isReady(Health.problems(requireNonNull(member.node())));
    }

    @ParameterizedTest(name = "{0} s")
    @ValueSource(ints = {5, 30})
    void aLogoutInAnOutageHoldsAndBothMembersStayReady(int seconds) {
        Fleet.run(SEED, fleet -> {
            fleet.start(3, 0);
            Member one = fleet.data.get(0);
            Member other = fleet.data.get(1);
            String session = logIn(fleet, one);
            fleet.simulation.await(fleet.data.get(2).stop());
            fleet.simulation.network().partition(List.of(one.host())).endAfter(ofSeconds(seconds));

            Future<Void> logout = logOut(one, session);

            assertThat(fleet.simulation.runUntil(
                            () -> logout.isComplete() || !isReady(one) || !isReady(other), ofSeconds(seconds)))
                    .isFalse();
            fleet.simulation.await(logout);
            Session found =
                    fleet.at(other, vertx -> GossipSessionStore.create(vertx).get(session));
            assertThat(found).isNull();
        });
    }

    @Test
    void theSurvivorOfALostMachineStaysReadyAndANewMemberDoesNotShortenItsWait() {
        Fleet.run(SEED, fleet -> {
            fleet.options.setExpectedMembers(2);
            fleet.start(2, 0);
            Member survivor = fleet.data.get(0);
            String session = logIn(fleet, survivor);
            fleet.data.get(1).host().powerOff();
            Future<Void> request = request(survivor, session);
            fleet.simulation.sleep(ofSeconds(5));

            Member replacement = fleet.launch(fleet.newHost("data"));

            assertThat(fleet.simulation.runUntil(() -> request.isComplete() || !isReady(survivor), ofSeconds(25)))
                    .isFalse();
            fleet.simulation.sleep(ofSeconds(7));
            assertThat(request.succeeded()).isTrue();
            fleet.simulation.await(replacement.ready());
            assertThat(List.of(survivor, replacement)).allMatch(MapPairTest::isReady);
        });
    }

    /** The life lines form a ring, so it matters which member survives. */
    @ParameterizedTest(name = "killed: {0}, secret: {1}, {2} ms after the third member left")
    @CsvSource({"false, false, 0", "true, false, 0", "true, true, 0", "true, true, 5000"})
    void aPartnerThatLeavesOrIsKilledCostsUnderASecond(
            boolean isKilled, boolean hasSecret, int millis, @TempDir Path directory) throws IOException {
        String secretFile = hasSecret
                ? Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4))
                        .toString()
                : null;
        for (int first = 0; first < 3; first++) {
            int index = first;
            Fleet.run(SEED, fleet -> {
                fleet.options.setSecretFile(secretFile);
                fleet.start(3, 0);
                Member survivor = fleet.data.get(index);
                Member partner = fleet.data.get((index + 1) % 3);
                String session = logIn(fleet, survivor);
                fleet.simulation.await(fleet.data.get((index + 2) % 3).stop());
                fleet.simulation.sleep(ofMillis(millis));

                if (isKilled) {
                    partner.kill();
                } else {
                    partner.stop();
                }

                do {
                    assertCompletes(fleet, request(survivor, session), 999);
                } while (!partner.hasEnded());
                assertCompletes(fleet, request(survivor, session), 1);
            });
        }
    }

    @ParameterizedTest(name = "surge: {0}")
    @ValueSource(booleans = {false, true})
    void aRollingUpdateOfThreeMembersMakesNoRequestWaitForATimer(boolean isSurge) {
        Fleet.run(SEED, fleet -> {
            fleet.start(3, 0);
            Visitors visitors = new Visitors(fleet);
            List<Member> old = List.copyOf(fleet.data);
            old.forEach(visitors::sendTo);

            for (Member member : old) {
                if (!isSurge) {
                    visitors.stop(member);
                }
                Member added = fleet.launch(fleet.newHost("data"));
                fleet.data.add(added);
                fleet.simulation.await(added.ready());
                fleet.simulation.await(() -> isReady(added));
                visitors.sendTo(added);
                if (isSurge) {
                    visitors.stop(member);
                }
            }
            fleet.simulation.sleep(ofSeconds(3));
            fleet.data.forEach(visitors::drain);

            assertThat(visitors.failures).isEmpty();
            assertThat(Duration.ofNanos(visitors.longestNanos)).isPositive().isLessThan(ofMillis(ROLLING_MILLIS));
        });
    }

    /** The absent member knows only the two that have left, and learns of that from their successors. */
    @ParameterizedTest(name = "seed {0}, paused: {1}")
    @CsvSource({"1, false", "2, false", "3, false", "1, true", "2, true", "3, true"})
    void aLogoutHoldsAtAMemberThatMissesTheReplacementOfBothOthers(long seed, boolean isPaused) {
        Fleet.run(seed, fleet -> {
            fleet.start(3, 0);
            Member absent = fleet.data.removeFirst();
            String session = logIn(fleet, absent);
            Fault outage =
                    isPaused ? absent.pause() : fleet.simulation.network().partition(List.of(absent.host()));
            outage.endAfter(ofSeconds(29));
            Future<Void> pending = isPaused ? Future.succeededFuture() : logOut(absent, "another");
            fleet.simulation.await(logOut(fleet.data.getFirst(), session));
            for (int i = 0; i < 2; i++) {
                fleet.start(1, 0);
                fleet.simulation.await(fleet.data.removeFirst().stop());
            }
            assertThat(isPaused || !pending.isComplete()).isTrue();

            List<Future<Session>> reads = new ArrayList<>();
            for (int i = 0; i < 350; i++) {
                reads.add(absent.call(vertx -> GossipSessionStore.create(vertx).get(session)));
                fleet.simulation.sleep(ofMillis(100));
            }

            fleet.simulation.await(pending);
            assertThat(reads).map(fleet.simulation::await).containsOnlyNulls();
        });
    }

    /** One user at each serving member, who sends the next request 10 ms after the last response. */
    private static final class Visitors {
        final List<Throwable> failures = new ArrayList<>();
        long longestNanos;
        private final Fleet fleet;
        private final Map<Member, Future<Void>> requests = new HashMap<>();

        Visitors(Fleet fleet) {
            this.fleet = fleet;
        }

        void sendTo(Member member) {
            visit(member, logIn(fleet, member));
        }

        private void visit(Member member, String session) {
            long sentNanos = fleet.simulation.nowNanos();
            requests.put(
                    member, request(member, session).onFailure(failures::add).onComplete(response -> {
                        longestNanos = Math.max(longestNanos, fleet.simulation.nowNanos() - sentNanos);
                        fleet.simulation.after(ofMillis(10), () -> {
                            if (requests.containsKey(member)) {
                                visit(member, session);
                            }
                        });
                    }));
        }

        void drain(Member member) {
            Future<Void> last = requests.remove(member);
            if (last != null) {
                fleet.simulation.await(last);
            }
        }

        void stop(Member member) {
            drain(member);
            fleet.simulation.await(member.stop());
        }
    }

    private static void assertCompletes(Fleet fleet, Future<Void> request, long millis) {
        fleet.simulation.runUntil(request::isComplete, ofMillis(millis));
        assertThat(request.succeeded()).as("%s within %d ms", request, millis).isTrue();
    }
}
