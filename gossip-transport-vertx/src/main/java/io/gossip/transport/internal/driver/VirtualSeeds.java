/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.socket.FlowTransport;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Finds all members behind a virtual seed address, such as a Kubernetes Service with a cluster IP. Such an address leads a node's
 * socket to the same backend for good, which may be the node itself, so rounds alone can leave several clusters.
 *
 * <p>No node can tell that its cluster is complete, so the attempts never end. Every two seconds, each of {@code n} live members
 * makes one with the probability {@code 1/n}: it contacts a seed that {@linkplain NodeSeeds#mayBeVirtual may be virtual} from a new
 * port. A cluster of any size thus pays for one handshake in that time. If the backends are chosen evenly, two parts of any sizes
 * miss each other with a probability of at most {@code 1/e} each time. No timer runs while no seed may be virtual.
 *
 * <p><b>Threads:</b> confined to the node's context.
 */
final class VirtualSeeds {
    private static final long PERIOD_MILLIS = 2_000;

    private final EngineDriver driver;
    private final NodeSeeds seeds;
    private final FlowTransport flows;
    private final RandomGenerator random;
    private final Logger logger;
    private boolean isResting;
    private long restNanos;

    VirtualSeeds(EngineDriver driver, NodeSeeds seeds, FlowTransport flows, RandomGenerator random, Logger logger) {
        this.driver = driver;
        this.seeds = seeds;
        this.flows = flows;
        this.random = random;
        this.logger = logger;
    }

    /** Addresses of a transport that does not use the machine's network are never virtual. */
    void begin() {
        if (flows.hasTcp()) {
            schedule(PERIOD_MILLIS);
        }
    }

    private void schedule(long delayMillis) {
        if (driver.isRunning()) {
            driver.after(delayMillis, this::tick);
        }
    }

    /** A seed that was only late gets its datagrams from the advertised address again, as soon as its member is known. */
    void tableChanged() {
        flows.retain(seeds::mayBeVirtual);
        wake();
    }

    /** Ends a rest. The period keeps its phase, or all members would make their attempts together after an event. */
    void wake() {
        if (isResting) {
            isResting = false;
            schedule(PERIOD_MILLIS - TimeUnit.NANOSECONDS.toMillis(driver.nanoTime() - restNanos) % PERIOD_MILLIS);
        }
    }

    private void tick() {
        List<GossipAddress> candidates =
                seeds.addresses().stream().filter(seeds::mayBeVirtual).toList();
        flows.retain(candidates::contains);
        if (candidates.isEmpty()) {
            isResting = true;
            restNanos = driver.nanoTime();
        } else {
            attempt(candidates).onComplete(ended -> schedule(PERIOD_MILLIS));
        }
    }

    private Future<Void> attempt(List<GossipAddress> candidates) {
        if (random.nextLong(liveMembers()) != 0) {
            return Future.succeededFuture();
        }
        GossipAddress seed = candidates.get(random.nextInt(candidates.size()));
        // An address that no lookup has just returned gets a probe, and the response to that has all keys. Only a
        // member that is alone needs them.
        Future<Void> lookedUp = driver.members().isAlone() ? Future.succeededFuture() : seeds.refresh();
        return lookedUp.compose(ended -> flows.openFlow(seed, () -> contact(seed)))
                .onFailure(failure -> logger.log(Level.DEBUG, "cannot contact " + seed + " from a new port", failure));
    }

    /** Lite members do not slow the others down, which need an answer of their own for a bootstrap. */
    private long liveMembers() {
        boolean isLite = driver.members().self().isLite();
        return 1
                + driver.members()
                        .others(true)
                        .filter(member -> member.isLive() && (isLite || !member.isLite()))
                        .count();
    }

    private void contact(GossipAddress seed) {
        if (driver.isRunning() && seeds.addresses().contains(seed) && seeds.mayBeVirtual(seed)) {
            driver.contact(seed, null);
        }
    }
}
