/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.core.engine.Input;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.health.AddressWatch;
import io.gossip.transport.internal.health.LoopWatch;
import io.gossip.transport.internal.health.NodeHealth;
import io.gossip.transport.internal.liveness.Prober;
import io.gossip.transport.internal.persistence.NodeStateRecorder;
import io.gossip.transport.internal.timer.GossipRoundScheduler;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Runs the gossip rounds of a node, and the work that is due once in each. Confined to the node's context. */
final class Rounds {
    /** The first round waits at most this long for the seed names, so that a slow name server cannot delay joining. */
    private static final long FIRST_LOOKUP_MILLIS = 5_000;

    private final EngineDriver driver;
    private final Prober prober;
    private final @Nullable NodeStateRecorder persistence;
    private final AddressWatch address;
    private final Supplier<GossipNodeOptions> options;
    private final LoopWatch.Pulse pulse;
    private final GossipRoundScheduler scheduler;

    Rounds(
            NodeEventLoopContext context,
            EngineDriver driver,
            Prober prober,
            @Nullable NodeStateRecorder persistence,
            NodeHealth health,
            Supplier<GossipNodeOptions> options,
            RandomGenerator jitter) {
        this.driver = driver;
        this.prober = prober;
        this.persistence = persistence;
        this.address = health.address();
        this.options = options;
        this.pulse = health.loop().add(FIRST_LOOKUP_MILLIS);
        this.scheduler = new GossipRoundScheduler(
                context, driver::nanoTime, jitter, this::round, options.get().getGossipIntervalMillis());
    }

    /** Schedules the first round for the latest time. {@link #start} brings it forward. */
    void awaitSeeds() {
        scheduler.startWithin(FIRST_LOOKUP_MILLIS);
    }

    void start() {
        scheduler.start();
    }

    private void round() {
        long startNanos = driver.nanoTime();
        prober.roundBegan(startNanos);
        driver.handle(new Input.RoundDue());
        driver.endRefills();
        scheduler.next(driver.engine().nextRoundNanos());
        pulse.beat(maxGapMillis());
        prober.roundEnded();
        if (persistence != null) {
            persistence.roundDone().forEach(peer -> driver.contact(peer.address(), peer.nodeId()));
        }
        if (address.state() != AddressWatch.State.PRESENT) {
            address.check();
        }
        driver.listeners().rounds.publish(Duration.ofNanos(driver.nanoTime() - startNanos));
    }

    private long maxGapMillis() {
        return options.get().getGossipIntervalMillis() * 5 / 4; // the scheduler adds jitter
    }

    void reconfigured() {
        GossipNodeOptions now = options.get();
        scheduler.interval(now.getGossipIntervalMillis());
        pulse.beat(Math.max(maxGapMillis(), FIRST_LOOKUP_MILLIS)); // the first round may be pending
        if (persistence != null) {
            persistence.configureRejoin(now.getFanout(), EngineConfigFactory.gracePeriodRounds(now));
        }
    }

    void stop() {
        scheduler.stop();
    }
}
