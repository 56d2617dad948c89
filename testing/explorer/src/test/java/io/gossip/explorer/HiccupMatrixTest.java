/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Lock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The promise of {@code docs/operations/hiccups.md}. With {@code -Dgossip.hiccups=long}, every hiccup strikes every role for 2 to 30 s,
 * from ten random seeds, which take turns among the set-ups.
 */
class HiccupMatrixTest {
    enum Setup {
        PLAIN,
        DURABLE,
        LITE,
        SECRET
    }

    enum Hiccup {
        PAUSE,
        OUTAGE,
        CUT_LINK,
        OUTAGE_OF_HOLDER
    }

    enum Role {
        LEADER,
        FOLLOWER,
        LITE
    }

    @SuppressWarnings("MixedMutabilityReturnType") // callers only read the result
    static List<Arguments> cases() {
        if (!"long".equals(System.getProperty("gossip.hiccups"))) {
            return List.of(
                    Arguments.of(Setup.PLAIN, Hiccup.OUTAGE, Role.LEADER, 30, 1),
                    Arguments.of(Setup.DURABLE, Hiccup.PAUSE, Role.FOLLOWER, 20, 2),
                    Arguments.of(Setup.LITE, Hiccup.OUTAGE, Role.LITE, 8, 3),
                    Arguments.of(Setup.SECRET, Hiccup.CUT_LINK, Role.LEADER, 8, 4),
                    Arguments.of(Setup.PLAIN, Hiccup.OUTAGE_OF_HOLDER, Role.FOLLOWER, 20, 5));
        }
        List<Arguments> cases = new ArrayList<>();
        for (int seed = 0; seed < 10; seed++) {
            Setup setup = Setup.values()[seed % Setup.values().length];
            for (Hiccup hiccup : Hiccup.values()) {
                for (Role role : setup == Setup.LITE ? List.of(Role.values()) : List.of(Role.LEADER, Role.FOLLOWER)) {
                    IntStream.of(2, 8, 20, 30)
                            .forEach(seconds -> cases.add(Arguments.of(setup, hiccup, role, seconds, cases.size())));
                }
            }
        }
        return cases;
    }

    @ParameterizedTest(name = "{0}: {1} at {2} for {3} s, random seed {4}")
    @MethodSource("cases")
    void aHiccupDoesNoHarm(Setup setup, Hiccup hiccup, Role role, int seconds, int seed, @TempDir Path directory)
            throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4));
        Fleet.run(seed, fleet -> {
            fleet.options
                    .setConsistentDataDir(setup == Setup.DURABLE ? "/data" : null)
                    .setSecretFile(setup == Setup.SECRET ? secret.toString() : null);
            fleet.start(3, setup == Setup.LITE ? 1 : 0);
            String leader = fleet.group(fleet.data.get(0)).leader();
            int first = fleet.data.stream()
                    .map(member -> member.host().toString())
                    .toList()
                    .indexOf(leader);
            Member victim = switch (role) {
                case LEADER -> fleet.data.get(first);
                case FOLLOWER -> fleet.data.get((first + 1) % 3);
                case LITE -> fleet.workers.get(0);
            };
            Member other = fleet.data.get(role == Role.LITE ? first : (first + 2) % 3);
            if (hiccup == Hiccup.OUTAGE_OF_HOLDER) {
                cutOffHolder(fleet, victim, other, seconds);
            } else {
                disturbApplication(fleet, hiccup, victim, other, seconds);
            }
        });
    }

    private static void disturbApplication(Fleet fleet, Hiccup hiccup, Member victim, Member other, int seconds) {
        Simulation world = fleet.simulation;
        TrustingApplication application = new TrustingApplication(
                fleet,
                Stream.concat(fleet.data.stream(), fleet.workers.stream()).toList());
        world.sleep(ofSeconds(2 + world.random("phase").nextInt(20)));
        application.awaitOperationsOf(victim);

        List<Fault> faults = switch (hiccup) {
            case PAUSE -> List.of(victim.pause());
            case OUTAGE, OUTAGE_OF_HOLDER -> List.of(world.network().partition(List.of(victim.host())));
            case CUT_LINK ->
                List.of(
                        world.network().cut(victim.host(), other.host()),
                        world.network().cut(other.host(), victim.host()));
        };
        world.sleep(ofSeconds(seconds));
        faults.forEach(Fault::end);
        world.sleep(ofSeconds(8));

        application.stopAndCheck();
    }

    /** The holder writes at once, after a read, and after its lease. That may fail, but must not replace the next holder's value. */
    private static void cutOffHolder(Fleet fleet, Member holder, Member next, int seconds) {
        Lock lock = fleet.at(holder, vertx -> vertx.sharedData().getLock("guard"));
        fleet.simulation.network().partition(List.of(holder.host())).endAfter(ofSeconds(seconds));

        Future<?> former = holder.call(vertx -> Future.join(
                        vertx.timer(1_500).compose(later -> guarded(vertx).put("key", "former")),
                        vertx.timer(1_500)
                                .compose(later -> guarded(vertx).get("other"))
                                .compose(read -> guarded(vertx).put("key", "former")),
                        vertx.timer(seconds >= 20 ? 12_000 : 1)
                                .compose(later -> guarded(vertx).put("key", "former")))
                .onComplete(done -> lock.release()));
        fleet.at(
                next,
                vertx -> vertx.sharedData()
                        .withLock(
                                "guard",
                                TrustingApplication.TIMEOUT_MILLIS,
                                () -> guarded(vertx).put("key", "next")));
        fleet.simulation.await(former::isComplete);
        fleet.simulation.sleep(ofSeconds(seconds + 10));

        String value = fleet.at(holder, vertx -> guarded(vertx).get("key"));
        assertThat(value).isEqualTo("next");
    }

    private static AsyncMap<String, String> guarded(Vertx vertx) {
        return ConsistentData.of(vertx).map("guarded");
    }
}
