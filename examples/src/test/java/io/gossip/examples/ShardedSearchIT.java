/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.internal.ownership.Rendezvous;
import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the example and its poller as real processes, whose members have a secret. */
final class ShardedSearchIT {
    private final Cluster<Part> cluster = new Cluster<>("sharded-search", "rolling-restart");
    private final int seedPort = FreePorts.next();
    private final int httpPort = FreePorts.next();

    @AfterEach
    void killAll() {
        cluster.close();
    }

    @Test
    void aRollingRestartFailsNoCallAndBothTablesEndRight() {
        Part coordinator = member(seedPort, "coordinator");
        Part poller = poller();
        Part a = member(0, "a", "1", "2");
        Part b = member(0, "b", "2", "3");
        Part c = member(0, "c", "3", "1");
        coordinator.awaitLatest("results: ", "[a searched 2 shards, b searched 2 shards, c searched 2 shards]");
        coordinator.awaitLatest("table: ", "{shard:1=[a, c], shard:2=[a, b], shard:3=[b, c]}");
        poller.awaitLatest("table: ", """
                {"shard:1": ["a", "c"], "shard:2": ["a", "b"], "shard:3": ["b", "c"]}""");

        restart(a, coordinator, "[b searched 2 shards, c searched 2 shards]", "1");
        coordinator.awaitLatest("results: ", "[a searched 1 shards, b searched 2 shards, c searched 2 shards]");
        restart(b, coordinator, "[a searched 1 shards, c searched 2 shards]", "2", "3", "4");
        coordinator.awaitLatest("results: ", "[a searched 1 shards, b searched 3 shards, c searched 2 shards]");
        restart(c, coordinator, "[a searched 1 shards, b searched 3 shards]", "4");
        coordinator.awaitLatest("results: ", "[a searched 1 shards, b searched 3 shards, c searched 1 shards]");

        coordinator.awaitLatest("table: ", "{shard:1=[a], shard:2=[b], shard:3=[b], shard:4=[b, c]}");
        poller.awaitLatest("table: ", """
                {"shard:1": ["a"], "shard:2": ["b"], "shard:3": ["b"], "shard:4": ["b", "c"]}""");
        String owner = Rendezvous.of(List.of("a", "b", "c"), name -> name).owner(Rendezvous.hash("acme"));
        int rounds = coordinator.printed("owner of acme: ").size() + 1; // one may have begun before the last start
        Waiting.until(
                () -> coordinator.printed("owner of acme: ").size() >= rounds + 10, () -> coordinator.printed(""));
        assertThat(coordinator.printed("owner of acme: ").subList(rounds, rounds + 10))
                .containsOnly(owner);
        assertThat(coordinator.printed("failed: ")).isEmpty();
    }

    private void restart(Part indexer, Part coordinator, String resultsMeanwhile, String... shards) {
        indexer.terminate();
        indexer.awaitEnd();
        coordinator.awaitLatest("results: ", resultsMeanwhile);
        member(0, indexer.name(), shards);
    }

    private Part member(int gossipPort, String name, String... shards) {
        List<String> options = new ArrayList<>(List.of(
                "-XX:TieredStopAtLevel=1",
                "-Dinterval=10",
                "-Dgossip.node-id=" + name,
                "-Dgossip.gossip-addr=127.0.0.1:" + gossipPort,
                "-Dgossip.seed=127.0.0.1:" + seedPort,
                "-Dgossip.secret-file=" + cluster.secretFile(),
                "-Dgossip.phi-threshold=1000",
                "-Dgossip.silence-timeout=0s",
                "-cp",
                System.getProperty("java.class.path")));
        if (shards.length == 0) {
            options.add("-Dgossip.listen-addr=127.0.0.1:" + httpPort);
        }
        List<String> arguments = Stream.concat(
                        Stream.of(shards.length == 0 ? "coordinator" : "indexer"), Stream.of(shards))
                .toList();
        ProcessBuilder command = new ProcessBuilder(ChildProcess.java(options, ShardedSearch.class, arguments));
        return cluster.add(name, log -> new Part(name, command, log));
    }

    private Part poller() {
        ProcessBuilder command = new ProcessBuilder("python3", "watch_shards.py", "http://127.0.0.1:" + httpPort);
        command.environment().put("no_proxy", "127.0.0.1");
        return cluster.add("poller", log -> new Part("poller", command, log));
    }

    /** A process, with the lines that it has printed. */
    private static final class Part extends ChildProcess {
        private final List<String> lines = Collections.synchronizedList(new ArrayList<>());

        Part(String name, ProcessBuilder command, Path log) {
            super(name, command.redirectError(log.toFile()), Program.TIMEOUT);
            readLines(lines::add, () -> {});
        }

        /** Returns the rest of each line that has a prefix. */
        List<String> printed(String prefix) {
            return List.copyOf(lines).stream()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> line.substring(prefix.length()))
                    .toList();
        }

        void awaitLatest(String prefix, String expected) {
            Waiting.until(
                    () -> printed(prefix).reversed().stream().limit(1).anyMatch(expected::equals),
                    () -> name() + " to print " + expected + ": "
                            + printed("").stream().distinct().toList());
        }
    }
}
