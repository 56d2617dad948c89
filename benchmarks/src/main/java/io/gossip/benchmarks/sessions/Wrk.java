/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The load generator: one process of wrk, with a thread per member, so that its latency percentiles cover all members. */
final class Wrk {
    /**
     * The outcome of one period of load.
     *
     * @param successes responses with status 200
     * @param errors other responses, socket errors, and responses that took more than ten seconds
     */
    record Load(long successes, long errors, double seconds, long p50Micros, long p99Micros, long maxMicros) {
        double perSecond() {
            return successes / seconds;
        }
    }

    private final Side side;
    private final Path directory;
    private final RunSettings settings;
    private final Deadline deadline;
    private final int members;

    /** Prepares the load on these sessions, which are listed per member. Further members get no load. */
    Wrk(Side side, RunSettings settings, Deadline deadline, List<List<String>> sessionIds) throws IOException {
        this.side = side;
        this.directory =
                Files.createDirectories(BenchmarkPaths.WORK.resolve("ids").resolve(side.id()));
        this.settings = settings;
        this.deadline = deadline;
        this.members = sessionIds.size();
        for (int member = 0; member < sessionIds.size(); member++) {
            Files.write(directory.resolve("sessions-" + member + ".txt"), sessionIds.get(member));
        }
    }

    Load run(int seconds) throws IOException {
        return run(seconds, List.of("/visit"));
    }

    /** Requests each of the paths equally often. */
    Load run(int seconds, List<String> paths) throws IOException {
        Path log = BenchmarkPaths.LOGS.resolve("wrk.log");
        Process wrk = new ProcessBuilder(
                        "wrk",
                        "--threads=" + members,
                        "--connections=" + settings.connections() / settings.members() * members,
                        "--duration=" + seconds + "s",
                        "--timeout=10s",
                        "--script=" + BenchmarkPaths.WRK_SCRIPT,
                        "http://" + SessionServer.HOST + ":" + side.httpPort(0),
                        directory.toString(),
                        String.join(",", paths))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            deadline.await(wrk.onExit());
        } finally {
            wrk.destroyForcibly();
        }
        List<String> output = Files.readAllLines(log);
        if (wrk.exitValue() != 0
                || output.isEmpty()
                || !output.get(output.size() - 1).startsWith("{")) {
            throw new IllegalStateException("wrk failed: " + String.join(" ", output));
        }
        JsonObject result = new JsonObject(output.get(output.size() - 1));
        return new Load(
                result.getLong("responses") - result.getLong("badStatus"),
                result.getLong("badStatus") + result.getLong("socketErrors") + result.getLong("timeouts"),
                result.getLong("micros") / 1e6,
                result.getLong("p50"),
                result.getLong("p99"),
                result.getLong("max"));
    }
}
