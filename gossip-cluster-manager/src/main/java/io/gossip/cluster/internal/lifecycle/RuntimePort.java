/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.lifecycle;

import io.gossip.cluster.internal.eventbus.EventBusMemberAndConsumerRegistry;
import io.gossip.cluster.internal.status.BusBacklog;
import io.gossip.cluster.internal.status.ClusterManagerStatusRecorder;
import io.gossip.common.internal.status.BusUsage;
import io.gossip.common.internal.status.ManagerPort;
import io.gossip.common.status.ClusterManagerStatus;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.LongFunction;

/** Offers a running cluster manager to the other modules. */
record RuntimePort(
        ClusterManagerStatusRecorder recorder,
        BusBacklog backlog,
        EventBusMemberAndConsumerRegistry members,
        LongFunction<Future<Void>> departure)
        implements ManagerPort {
    @Override
    public ClusterManagerStatus status() {
        return recorder.status();
    }

    @Override
    public ClusterManagerStatus summary() {
        return recorder.summary();
    }

    @Override
    public BusUsage busUsage() {
        return backlog.usage();
    }

    @Override
    public List<String> reachable() {
        return members.reachable();
    }

    @Override
    public Future<Void> afterVote(long waitedMillis) {
        return departure.apply(waitedMillis);
    }
}
