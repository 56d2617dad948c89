/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.core.engine.Input;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.socket.SocketReopenSupervisor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** Changes the options of a running node. */
public final class Reloader {
    private final AtomicReference<GossipNodeOptions> options;
    private final Environment environment;
    private final NodeIdentity self;
    private final EngineDriver driver;
    private final SocketReopenSupervisor socket;
    private final Liveness liveness;
    private final Rounds rounds;
    private final NodeSeeds seeds;

    Reloader(
            AtomicReference<GossipNodeOptions> options,
            Environment environment,
            EngineDriver driver,
            SocketReopenSupervisor socket,
            Liveness liveness,
            Rounds rounds,
            NodeSeeds seeds) {
        this.options = options;
        this.environment = environment;
        this.self = driver.engine().config().self();
        this.driver = driver;
        this.socket = socket;
        this.liveness = liveness;
        this.rounds = rounds;
        this.seeds = seeds;
    }

    /** Returns what {@link #apply} would do. Throws if one of the keys could not be set afterwards. May be called from any thread. */
    public Reconfiguration preview(GossipNodeOptions wanted, Map<String, String> keyValues) {
        return plan(wanted).outcomeWith(keyValues);
    }

    /** Applies new options, on the node's context. Throws without changing anything if they are invalid. */
    public Reconfiguration apply(GossipNodeOptions wanted) {
        ReconfigurationPlan change = plan(wanted);
        List<String> applied = change.outcome().applied();
        if (!applied.isEmpty()) {
            driver.perform(driver.engine().handle(new Input.Reconfigured(change.config()), driver.nanoTime()));
            options.set(change.options());
            liveness.reconfigured();
            socket.setPlaintextPolicy(change.options().getPlain());
            rounds.reconfigured();
            if (applied.contains("seedNodes") || applied.contains("seedRefreshMillis")) {
                seeds.reconfigured();
            }
        }
        return change.outcome();
    }

    private ReconfigurationPlan plan(GossipNodeOptions wanted) {
        return ReconfigurationPlan.of(
                Objects.requireNonNull(options.get()), wanted, self, socket.transport(), environment.maxHeapBytes());
    }
}
