/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import static io.gossip.simulator.internal.study.PartlyModelledCluster.SECOND;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.EngineStats;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.wire.ProtocolVersion;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Measures one row of the scale study in a {@link PartlyModelledCluster}. The engines join and stay idle, one of them writes,
 * and then 1 % of the members crash.
 */
final class PartlyModelledScaleRun {
    /** The time until heartbeats lag among the modelled members as they do in a long-running cluster. */
    private static final int SETTLE_SECONDS = 5;

    /** At the crash, the engines are as old as in the study without a model. Younger engines would detect it sooner. */
    private static final int IDLE_SECONDS = 60;

    private static final int TIMEOUT_SECONDS = 120;
    private static final int CRASH_ONE_IN = 100;
    private static final long POLL_NANOS = 1_000_000;

    private final PartlyModelledCluster cluster;
    private final ModelledMemberStateMatrix model;
    private final int members;
    private final int engines;
    private final int nodeIdBytes;

    // Totals over all engines.
    private long live;
    private long wholeStates;
    private long knowingTheWrite;
    private long deaths;
    private long falseDeaths;
    private long sentBytes;
    private int synBytes;

    PartlyModelledScaleRun(int members, int engines, int nodeIdBytes, LongSupplier cpuNanos) {
        this.members = members;
        this.engines = engines;
        this.nodeIdBytes = nodeIdBytes;
        this.cluster = new PartlyModelledCluster(members, engines, nodeIdBytes, cpuNanos, this::observe);
        this.model = cluster.model;
    }

    ScaleRow measure() {
        cluster.run(SETTLE_SECONDS * SECOND);
        cluster.startEngines();
        double joined = secondsUntil(this::haveJoined);
        cluster.run(SETTLE_SECONDS * SECOND);

        sentBytes = 0;
        cluster.engineNanos = 0;
        cluster.run(IDLE_SECONDS * SECOND);
        double bytesPerSecond = (double) sentBytes / engines / IDLE_SECONDS;
        double cpuMillis = cluster.engineNanos / 1e6 / engines / IDLE_SECONDS;
        int digestBytes = synBytes;

        int writer = members - 1;
        cluster.write(writer, model.history.get(model.firstVersion()));
        double spread = secondsUntil(() -> knowingTheWrite == engines && allModelledHave(writer, model.history.size()));

        for (int member = 1; member < model.modelled; member += CRASH_ONE_IN) {
            cluster.crashed.set(member);
        }
        long due = (long) engines * cluster.crashed.cardinality();
        double half = secondsUntil(() -> 2 * deaths >= due);
        double all = half + secondsUntil(() -> deaths == due);
        return new ScaleRow(
                members,
                nodeIdBytes,
                ProtocolVersion.V2,
                digestBytes,
                false,
                bytesPerSecond,
                Math.ceil(joined),
                spread,
                half,
                all,
                falseDeaths,
                cpuMillis);
    }

    /** {@return whether each engine sees all others as live, and every member has the keys of all members} */
    private boolean haveJoined() {
        return live == engines * (members - 1L)
                && wholeStates == (long) engines * members
                && IntStream.range(model.modelled, members)
                        .allMatch(engine -> allModelledHave(engine, model.firstVersion()));
    }

    private boolean allModelledHave(int owner, int version) {
        return IntStream.range(0, model.modelled).allMatch(reader -> model.version(reader, owner) == version);
    }

    private double secondsUntil(BooleanSupplier condition) {
        for (long nanos = 0; nanos < TIMEOUT_SECONDS * SECOND; nanos += POLL_NANOS) {
            if (condition.getAsBoolean()) {
                return (double) nanos / SECOND;
            }
            cluster.run(POLL_NANOS);
        }
        return Double.NaN;
    }

    private void observe(Effect effect) {
        if (effect instanceof Effect.Send send) {
            sentBytes += send.datagram().length;
            synBytes = send.type() == EngineStats.DatagramType.SYN ? send.datagram().length : synBytes;
        } else if (effect instanceof Effect.Changed changed) {
            changed(changed.event());
        }
    }

    private void changed(ClusterEvent event) {
        int crashed = cluster.crashed.get(model.numberAt(event.identity().gossipAddress())) ? 1 : 0;
        switch (event) {
            case ClusterEvent.MemberAlive _ -> {
                live++;
                deaths -= crashed;
            }
            case ClusterEvent.MemberDead _ -> {
                live--;
                deaths += crashed;
                falseDeaths += 1 - crashed;
            }
            case ClusterEvent.KeysChanged keys -> {
                wholeStates += keys.maxVersion() == model.firstVersion() ? 1 : 0;
                knowingTheWrite += keys.maxVersion() > model.firstVersion() ? 1 : 0;
            }
            case ClusterEvent.MemberJoined _, ClusterEvent.MemberLeft _, ClusterEvent.MemberRemoved _ -> {}
        }
    }
}
