/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.simulator.internal.law.LawBook;
import io.gossip.simulator.scenario.Expectation;
import io.gossip.simulator.scenario.Scenario;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/** Collects the statistics of a run, and hashes everything that happens into a fingerprint. */
final class RunStatisticsCollector {
    private static final int BUCKETS = 240;
    private static final int MAX_TRACKED_WRITES = 8;
    private static final int MAX_DETECTIONS = 100_000;
    private static final int MAX_ACCUSATIONS = 100_000;

    /** A write whose propagation is measured. */
    private static final class TrackedWrite {
        final String label;
        final long atNanos;
        final NodeIdentity owner;
        final long version;
        final BitSet knownBy = new BitSet();
        final List<double[]> points = new ArrayList<>();

        TrackedWrite(String label, long atNanos, NodeIdentity owner, long version) {
            this.label = label;
            this.atNanos = atNanos;
            this.owner = owner;
            this.version = version;
        }
    }

    final long bucketNanos;
    final long[] bytesPerBucket;
    final long[] datagramsPerBucket;
    final double[] liveSeenPerBucket;
    final int[] runningPerBucket;
    final List<Long> detectionNanos = new ArrayList<>();
    final List<RunResult.Accusation> accusations = new ArrayList<>();
    final List<String> milestones = new ArrayList<>();
    long datagrams;
    long bytes;
    long lost;
    long overflowed;
    long falseDeaths;
    long events;
    int largestDatagram;
    int running;

    /** The number of time buckets that have ended. A run can end long before its maximum duration. */
    int completedBuckets;

    long fingerprint = 0xcbf29ce484222325L;

    private final boolean falseDeathsForbidden;
    private final NoFalseDeathExpectations noFalseDeathExpectations;
    private final Map<NodeIdentity, Long> stoppedAt = new HashMap<>();
    private final List<TrackedWrite> writes = new ArrayList<>();
    private final CRC32C crc = new CRC32C();

    RunStatisticsCollector(Scenario scenario) {
        long duration = Math.max(1, scenario.duration().toNanos());
        bucketNanos = Math.max(scenario.engine().interval().toNanos(), duration / BUCKETS + 1);
        int buckets = (int) (duration / bucketNanos) + 1;
        bytesPerBucket = new long[buckets];
        datagramsPerBucket = new long[buckets];
        liveSeenPerBucket = new double[buckets];
        runningPerBucket = new int[buckets];
        noFalseDeathExpectations = new NoFalseDeathExpectations(scenario);
        falseDeathsForbidden = scenario.expectations().stream().anyMatch(Expectation.NoFalseDeaths.class::isInstance);
    }

    int bucket(long nanos) {
        return (int) Math.min(bytesPerBucket.length - 1L, nanos / bucketNanos);
    }

    void started(SimulatedMember member, long nowNanos) {
        running++;
        stoppedAt.remove(member.identity());
        fold(nowNanos, member.number, member.run);
    }

    void stopped(SimulatedMember member, long nowNanos) {
        running--;
        stoppedAt.putIfAbsent(member.identity(), nowNanos);
        fold(nowNanos, member.number, -member.run);
    }

    /** Notes a graceful leave. Others may now declare the member dead, and their delay is not a detection time. */
    void leaving(SimulatedMember member) {
        stoppedAt.put(member.identity(), Long.MIN_VALUE);
    }

    void resumed(SimulatedMember member, long nowNanos) {
        fold(nowNanos, member.number, 0);
    }

    void sent(long nowNanos, int from, GossipAddress target, byte[] datagram, int copies) {
        datagrams++;
        bytes += datagram.length;
        lost += copies == 0 ? 1 : 0;
        largestDatagram = Math.max(largestDatagram, datagram.length);
        int bucket = bucket(nowNanos);
        bytesPerBucket[bucket] += datagram.length;
        datagramsPerBucket[bucket]++;
        crc.reset();
        crc.update(datagram, 0, datagram.length);
        fold(nowNanos, from * 31L + target.hashCode(), crc.getValue() * 4 + copies);
    }

    void changed(SimulatedMember member, ClusterEvent event, long nowNanos, SimulatedClusterDriver cluster) {
        events++;
        if (event instanceof ClusterEvent.KeysChanged keys) {
            fold(nowNanos, keys.identity().hashCode(), keys.maxVersion() * 31 + keys.lastGcVersion());
            spread(member, keys, nowNanos);
        } else {
            fold(
                    nowNanos,
                    event.identity().hashCode(),
                    event.getClass().getSimpleName().hashCode());
            if (event instanceof ClusterEvent.MemberDead dead) {
                died(member, dead.identity(), nowNanos, cluster);
            }
        }
    }

    private void died(SimulatedMember observer, NodeIdentity dead, long nowNanos, SimulatedClusterDriver cluster) {
        SimulatedMember accused = cluster.at(dead.gossipAddress());
        if (accused == null) {
            return;
        }
        Long stopped = stoppedAt.get(dead);
        boolean isFalsePositive =
                stopped == null && accused.isStaying() && accused.identity().equals(dead);
        if (accusations.size() < MAX_ACCUSATIONS) {
            accusations.add(new RunResult.Accusation(
                    nowNanos / 1e9, observer.number, accused.number, isFalsePositive, accused.paused));
        }
        if (stopped != null) {
            if (stopped != Long.MIN_VALUE && detectionNanos.size() < MAX_DETECTIONS) {
                detectionNanos.add(nowNanos - stopped);
            }
        } else if (isFalsePositive) {
            falseDeaths++;
            if (falseDeathsForbidden || noFalseDeathExpectations.forbids(observer.number, accused.number)) {
                cluster.invariants.broken(
                        LawBook.NO_FALSE_DEATHS,
                        observer.identity() + " declares the running member " + dead + " dead");
            }
        }
    }

    /** Measures the propagation of a write. Only the first few writes of a run are tracked. */
    void track(String label, SimulatedMember owner, long version, long nowNanos) {
        if (writes.size() < MAX_TRACKED_WRITES) {
            TrackedWrite write = new TrackedWrite(label, nowNanos, owner.identity(), version);
            write.knownBy.set(owner.number);
            writes.add(write);
        }
    }

    private void spread(SimulatedMember member, ClusterEvent.KeysChanged keys, long nowNanos) {
        for (int i = 0; i < writes.size(); i++) {
            TrackedWrite write = writes.get(i);
            if (Long.compareUnsigned(keys.maxVersion(), write.version) >= 0
                    && write.owner.equals(keys.identity())
                    && !write.knownBy.get(member.number)) {
                write.knownBy.set(member.number);
                write.points.add(new double[] {
                    (nowNanos - write.atNanos) / 1e9, write.knownBy.cardinality() / (double) Math.max(1, running)
                });
            }
        }
    }

    List<RunResult.Spread> spreads() {
        return writes.stream()
                .map(w -> new RunResult.Spread(
                        w.label,
                        w.atNanos / 1e9,
                        w.points.stream()
                                .map(p -> new RunResult.Point(p[0], Math.min(1, p[1])))
                                .toList()))
                .toList();
    }

    private void fold(long a, long b, long c) {
        fingerprint = (fingerprint ^ a) * 0x100000001b3L;
        fingerprint = (fingerprint ^ b) * 0x100000001b3L;
        fingerprint = (fingerprint ^ c) * 0x100000001b3L;
        fingerprint ^= fingerprint >>> 32;
    }
}
