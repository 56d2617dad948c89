/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.persistence.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.persistence.FileMemberStore;
import io.gossip.testkit.RandomSeed;
import io.gossip.transport.store.MemberMemory;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeatedly kills a writing member with SIGKILL at a random moment, and restarts it with the same directory. For more
 * rounds, use {@code -Dgossip.killRounds=1000}.
 */
class KilledMemberIT {
    private static final int ROUNDS = Integer.getInteger("gossip.killRounds", 5);

    /** The write numbers of each round start at a multiple of this. */
    private static final long STRIDE = 10_000_000;

    private static final int START_SECONDS = 120;

    private static final String DELETED = "deleted";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    /** The last acknowledged value of each key. */
    private final Map<String, String> expected = new HashMap<>();

    private long generation;
    private long writes;

    @Test
    void losesNoKeyThatWasAcknowledged() throws Exception {
        SplittableRandom random = new SplittableRandom(RandomSeed.get());
        Path data = directory.resolve("data");
        System.out.println("data directory, which a failure keeps: " + data);
        for (int round = 1; round <= ROUNDS; round++) {
            long first = round * STRIDE;
            List<String> lines = runAndKill(data, first, random.nextLong(TimeUnit.MILLISECONDS.toNanos(150)));
            long last = recordAcknowledged(data, lines, first);
            verify(read(data), last);
            if (round % 50 == 0) {
                System.out.println(round + " kills, " + writes + " acknowledged writes");
            }
        }
        System.out.println(
                ROUNDS + " kills, " + writes + " acknowledged writes, " + damagedCopies(data) + " damaged files");
        assertThat(damagedCopies(data)).isZero();
    }

    /** Starts a member, kills it {@code nanos} after its first write, and returns its output. */
    private static List<String> runAndKill(Path data, long first, long nanos) throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xshare:auto",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx128m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WritingMemberProcess.class.getName(),
                        data.toString(),
                        Long.toString(first))
                .redirectError(errors(data).toFile()) // kept apart from the lines that are parsed
                .start();
        CompletableFuture<Void> writing = new CompletableFuture<>();
        CompletableFuture<Void> killed = writing.orTimeout(START_SECONDS, TimeUnit.SECONDS)
                .whenCompleteAsync((started, tooLate) -> {
                    LockSupport.parkNanos(nanos); // the random moment
                    process.toHandle()
                            .destroyForcibly(); // unlike Process.destroyForcibly, this keeps the output readable
                });
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            List<String> lines = new ArrayList<>();
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(line);
                if (line.startsWith("stored")) {
                    writing.complete(null);
                }
            }
            killed.join();
            process.onExit().join(); // its output ends before its lock on the directory does
            return lines;
        } finally {
            process.destroyForcibly();
        }
    }

    /** Records the acknowledged writes, and returns the number of the last one. */
    private long recordAcknowledged(Path data, List<String> lines, long first) throws IOException {
        String errors = Files.readString(errors(data));
        long last = first - 1;
        for (String line : lines) {
            assertThat(line).as(errors).doesNotStartWith("failed");
            if (line.startsWith("generation ")) {
                long used = Long.parseLong(line.substring("generation ".length()));
                assertThat(used).isGreaterThan(generation);
                generation = used;
            } else if (line.startsWith("stored ")) {
                long number = number(line);
                // The last line may be truncated, which yields a number that is too small.
                if (number >= first) {
                    assertThat(number).as("in order, " + errors).isEqualTo(last + 1);
                    last = number;
                    expected.put(WritingMemberProcess.key(number), effect(number));
                    writes++;
                }
            }
        }
        return last;
    }

    private static String effect(long number) {
        return WritingMemberProcess.isDelete(number) ? DELETED : Long.toString(number);
    }

    private static Path errors(Path data) {
        return data.resolveSibling("errors");
    }

    private static long number(String line) {
        String digits = line.substring("stored ".length());
        return digits.isEmpty() ? 0 : Long.parseLong(digits);
    }

    private static MemberMemory read(Path data) throws IOException {
        FileMemberStore store = new FileMemberStore(data);
        try {
            return store.open();
        } finally {
            store.close();
        }
    }

    /** Checks that each key has the value of its last acknowledged write, or of a write that was in flight. */
    private void verify(MemberMemory memory, long last) {
        assertThat(memory.highestGeneration()).contains(new MemberMemory.Generation(generation));
        Map<String, String> values = new HashMap<>();
        memory.keys().forEach(key -> values.put(key.key(), key.value()));
        assertThat(values).containsEntry("configured", "once");
        Map<String, String> inFlight = new HashMap<>();
        for (long number = last + 1; number <= last + WritingMemberProcess.WRITES_IN_FLIGHT; number++) {
            inFlight.put(WritingMemberProcess.key(number), effect(number));
        }
        expected.replaceAll((key, acknowledged) -> {
            String value = values.getOrDefault(key, DELETED);
            assertThat(value).as(key).isIn(acknowledged, inFlight.getOrDefault(key, acknowledged));
            return value;
        });
    }

    private static long damagedCopies(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.filter(file -> file.toString().contains("damaged")).count();
        }
    }
}
