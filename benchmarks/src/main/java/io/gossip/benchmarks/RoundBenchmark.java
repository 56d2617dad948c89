/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.core.engine.Effect;
import io.gossip.core.wire.ProtocolVersion;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Measures a whole round: peer selection, failure detection, garbage collection and encoding the SYN. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class RoundBenchmark {
    /** The number of known members. 10,000 do not fit into one datagram. */
    @Param({"10", "100", "1000", "10000"})
    public int members;

    private PopulatedEngine cluster;

    /** Populates the engine with its members. */
    @Setup
    public void setUp() {
        cluster = new PopulatedEngine(members, 10, ProtocolVersion.V0);
    }

    /** Runs one round. */
    @Benchmark
    public List<Effect> round() {
        return cluster.round();
    }
}
