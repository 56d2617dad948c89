/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.sessions;

import java.nio.file.Path;

/** The files that the benchmark shares with its start script, relative to the root of the source tree. */
final class BenchmarkPaths {
    static final Path CLASSES = Path.of("benchmarks/target/classes");
    static final Path WORK = Path.of("benchmarks/target/sessions");
    static final Path LOGS = WORK.resolve("logs");
    static final Path DEFAULT_RAW = Path.of("benchmarks/target/sessions.jsonl");
    static final Path WRK_SCRIPT = Path.of("benchmarks/sessions/visit.lua");
    static final Path HAZELCAST_CONFIG = Path.of("benchmarks/sessions/hazelcast.xml");

    private BenchmarkPaths() {}
}
