/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks;

import io.gossip.core.engine.Effect;
import io.gossip.core.wire.ProtocolVersion;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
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

/** Measures decoding a SYN of known members and responding to it, which is a node's most frequent task. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(1)
public class AnswerSynBenchmark {
    private static final int HEADER_BYTES = 4;

    /** The number of members that both sides know. With 10,000, each digest lists as many as fit into a datagram. */
    @Param({"10", "100", "1000", "10000"})
    public int members;

    /** The protocol version of the handshake. */
    @Param({"V0", "V1"})
    public ProtocolVersion version = ProtocolVersion.V0;

    private PopulatedEngine cluster;
    private byte[] syn;
    private long beats;

    /** Populates the engine with its members. */
    @Setup
    public void setUp() {
        cluster = new PopulatedEngine(members, 2_000, version);
        syn = cluster.synOfTheSameDigest();
    }

    /** Handles the same SYN repeatedly, so nothing in it is new. */
    @Benchmark
    public List<Effect> nothingNew() {
        return cluster.answer(syn);
    }

    /**
     * Handles a SYN in which every heartbeat is fresh, which exercises the failure detector. In V1 the SYN stays
     * unchanged, because compressing each digest again is the sender's work and must not be measured.
     */
    @Benchmark
    public List<Effect> freshHeartbeats() {
        if (version == ProtocolVersion.V0) {
            raiseHeartbeats();
        }
        return cluster.answer(syn);
    }

    private void raiseHeartbeats() {
        beats++;
        ByteBuffer bytes = ByteBuffer.wrap(syn).order(ByteOrder.LITTLE_ENDIAN);
        int count = bytes.getShort(HEADER_BYTES) & 0xffff;
        int at = HEADER_BYTES + Short.BYTES;
        for (int i = 0; i < count; i++) {
            int heartbeatAt = at + Short.BYTES + (bytes.getShort(at) & 0xffff) + Long.BYTES + 1 + 4 + Short.BYTES;
            if (i > 0) { // The first entry is the engine's own, which no other member may raise.
                bytes.putLong(heartbeatAt, 1_000 + beats);
            }
            at = heartbeatAt + 3 * Long.BYTES;
        }
    }
}
