/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.gossip.junit.Fault;
import io.gossip.junit.internal.simulation.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Ends three durable members in a random order and in random ways, under writes. Any two of them must
 * then serve every acknowledged write, without an operator. {@code gossip.stops} is the number of cases, and {@code gossip.randomSeed}
 * the seed of the first cluster.
 */
@Tag("slow")
class StopOrderTest {
    private static final int CASES_PER_CLUSTER = 20;

    private enum End {
        CLOSE,
        EXIT,
        EXIT_WITH_CLOSE,
        KILL,
        POWER_CUT
    }

    static LongStream seeds() {
        long first = Long.getLong("gossip.randomSeed", 1);
        int cases = Integer.getInteger("gossip.stops", CASES_PER_CLUSTER);
        return LongStream.range(first, first + (cases + CASES_PER_CLUSTER - 1) / CASES_PER_CLUSTER);
    }

    @ParameterizedTest(name = "-Dgossip.randomSeed={0}")
    @MethodSource("seeds")
    void anyTwoResumeWithEveryAcknowledgedWrite(long seed) {
        DurableCluster.run(seed, cluster -> {
            cluster.form(3);
            Cases cases = new Cases(cluster);
            for (int i = 0; i < CASES_PER_CLUSTER; i++) {
                cases.endAll();
                cases.resume();
            }
        });
    }

    private static final class Cases {
        private final DurableCluster cluster;
        private final SplittableRandom random;
        private final Ledger ledger;

        Cases(DurableCluster cluster) {
            this.cluster = cluster;
            this.random = cluster.simulation.random("stops");
            this.ledger = new Ledger(cluster.simulation);
        }

        /** The ends overlap or follow each other, and one member may return in between, to be ended again. */
        void endAll() {
            List<Fault> slowDisks = IntStream.range(0, 3)
                    .filter(host -> random.nextBoolean())
                    .mapToObj(host -> cluster.host(host).disk().slow(ofMillis(random.nextLong(1, 80))))
                    .toList();
            List<Integer> running = new ArrayList<>(List.of(0, 1, 2));
            boolean restarts = random.nextInt(4) == 0;
            while (!running.isEmpty()) {
                running.stream().filter(this::serves).forEach(host -> ledger.write(cluster.member(host), 8));
                sleepUpTo(60);
                int host = running.remove(/* index */ random.nextInt(running.size()));
                end(host, List.of(End.values()).get(random.nextInt(End.values().length)));
                if (random.nextBoolean()) {
                    awaitEnd(host);
                    if (restarts) {
                        restarts = false;
                        cluster.launch(host, host);
                        running.add(host);
                    }
                }
                sleepUpTo(1_500);
            }
            IntStream.range(0, 3).forEach(this::awaitEnd);
            slowDisks.forEach(Fault::end);
        }

        private void end(int host, End how) {
            Member member = cluster.member(host);
            cluster.simulation.timeline().note(how + " of " + member);
            CompletableFuture<Void> exit = (how == End.EXIT || how == End.EXIT_WITH_CLOSE) && serves(host)
                    ? cluster.drain(host)
                    : CompletableFuture.completedFuture(null);
            switch (how) {
                case CLOSE, EXIT_WITH_CLOSE -> member.stop();
                case EXIT -> killAfter(exit, member);
                case KILL -> member.kill();
                case POWER_CUT -> cluster.powerOff(host);
            }
        }

        private void killAfter(CompletableFuture<Void> exit, Member member) {
            if (exit.isDone()) {
                member.kill();
            } else {
                cluster.simulation.after(ofMillis(10), () -> killAfter(exit, member));
            }
        }

        void resume() {
            int absent = random.nextInt(3);
            int first = (absent + 1 + random.nextInt(2)) % 3;
            int second = 3 - absent - first;
            cluster.launch(first, first);
            sleepUpTo(2_000);
            cluster.launch(second, second);
            cluster.await(() -> serves(first) && serves(second));
            cluster.await(() -> ledger.audit(cluster.member(first)));
            cluster.start(absent);
        }

        private boolean serves(int host) {
            return cluster.member(host).ready().succeeded();
        }

        private void awaitEnd(int host) {
            if (!cluster.simulation.runUntil(cluster.member(host)::hasEnded, ofSeconds(60))) {
                throw new AssertionError(cluster.member(host) + " has not ended");
            }
        }

        /** Short times are the most likely. */
        private void sleepUpTo(long millis) {
            cluster.simulation.sleep(ofMillis(random.nextLong(1 + (millis >> random.nextInt(8)))));
        }
    }
}
