/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.core.engine.Input;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.internal.table.SeedReplies;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.address.AddressSelectionRules;
import io.gossip.transport.internal.discovery.PeriodicSeedRefresher;
import io.gossip.transport.internal.discovery.SecretMismatches;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tells the engine of a node where its seeds are, and notices seeds that are silent or have another secret. Confined to the node's
 * context, except for {@link #hasLookedUp}.
 */
public final class NodeSeeds {
    private static final long ALONE_WARNING_MILLIS = 3_000;

    private final EngineDriver driver;
    private final PeriodicSeedRefresher refresher;
    private final LocalNeighbours neighbours;
    private final Supplier<GossipNodeOptions> options;
    private final SecretMismatches mismatches;
    private final GossipAddress listen;
    private final boolean isInPod;
    private final Logger logger;
    private volatile boolean hasLookedUp;
    private boolean isOnlySeed;

    /** Whether the seeds have listed another node, or a pod looks them up. A lone pod may have an address that another cluster still contacts. */
    private boolean mayListOthers;

    NodeSeeds(
            EngineDriver driver,
            PeriodicSeedRefresher refresher,
            LocalNeighbours neighbours,
            Supplier<GossipNodeOptions> options,
            GossipAddress listen,
            boolean isInPod,
            Logger logger) {
        this.driver = driver;
        this.refresher = refresher;
        this.neighbours = neighbours;
        this.options = options;
        this.mismatches = new SecretMismatches(driver.nanoTime());
        this.listen = listen;
        this.isInPod = isInPod;
        this.logger = logger;
    }

    /** Starts the lookups. {@code afterFirst} runs when the first one has ended, successfully or not. */
    void begin(boolean isClusterManager, Runnable afterFirst) {
        driver.after(ALONE_WARNING_MILLIS, () -> warnIfAlone(isClusterManager));
        classify(Set.of());
        refresher.onLookup(
                (all, confirmed) -> driver.step(nowNanos -> driver.engine().seedsLookedUp(all, confirmed, nowNanos)));
        refresher.start(this::resolved).onComplete(lookedUp -> {
            afterFirst.run();
            hasLookedUp = true;
        });
    }

    private void resolved(Set<GossipAddress> addresses) {
        classify(addresses);
        mismatches.setSeeds(addresses);
        driver.handle(new Input.SeedNodesResolved(addresses));
    }

    /** A node without seeds counts as the only seed node, because the first member of a cluster often has none. */
    private void classify(Set<GossipAddress> addresses) {
        boolean hasSeeds = options.get().hasSeeds();
        mayListOthers |=
                hasSeeds && (isInPod || !addresses.stream().allMatch(seed -> isOwn(seed) || isOtherVersion(seed)));
        boolean lacksAddresses = hasSeeds && addresses.isEmpty();
        isOnlySeed = !mayListOthers && !lacksAddresses && !isLoopback(advertised());
    }

    /**
     * {@return whether a seed address has the other IP version, and its name also lists this node's} Such a name lists each member
     * twice, and a member may listen on only one version.
     */
    public boolean isOtherVersion(GossipAddress seed) {
        boolean isIpv6 = advertised().isIpv6();
        return seed.isIpv6() != isIpv6 && refresher.listedWith(seed).anyMatch(address -> address.isIpv6() == isIpv6);
    }

    /** Some systems resolve their own name to the loopback, where this node need not listen. */
    private boolean isOwn(GossipAddress seed) {
        return seed.equals(advertised())
                || seed.equals(listen)
                || (isLoopback(seed) && !isLoopback(listen) && seed.port() == listen.port());
    }

    private GossipAddress advertised() {
        return driver.engine().config().self().gossipAddress();
    }

    private static boolean isLoopback(GossipAddress address) {
        return AddressSelectionRules.ip(address).isLoopbackAddress();
    }

    /** Warns that no seed responds, because a mistyped seed address has no other symptom. A cluster manager warns itself. */
    private void warnIfAlone(boolean isClusterManager) {
        List<String> asked = new ArrayList<>(options.get().otherSeedNodes());
        if (options.get().getSeedSource() != null) {
            asked.add("those of the seed source");
        }
        if (!isClusterManager && driver.isRunning() && driver.members().isAlone() && !asked.isEmpty()) {
            logger.log(
                    Level.WARNING,
                    "no seed node has responded within " + ALONE_WARNING_MILLIS / 1_000 + " s ("
                            + String.join(", ", asked)
                            + "): this member is alone and keeps trying. Check the seed addresses and"
                            + " the cluster id, that UDP is not blocked, and that all members have the same secret or none");
        }
    }

    void secretMismatched(GossipAddress source) {
        if (!driver.isRunning() || neighbours.contains(source)) {
            return;
        }
        if (isOnlySeed) {
            mismatches.receivedAtOnlySeed(source, driver.nanoTime());
        }
        switch (mismatches.received(source, driver.nanoTime())) {
            case NONE -> {}
            case CONTACT -> driver.contact(source, null);
            case LOOK_UP -> refresher.refresh();
        }
    }

    void tableChanged() {
        refresher.alone(driver.members().isAloneButForLite());
    }

    /** The address of a member that has ended may no longer be that of a seed. */
    void changed(List<ClusterEvent> changes) {
        for (ClusterEvent change : changes) {
            if (change instanceof ClusterEvent.MemberDead || change instanceof ClusterEvent.MemberLeft) {
                confirm(change.identity().gossipAddress());
            }
        }
    }

    /** See {@link PeriodicSeedRefresher#confirm}. */
    void confirm(GossipAddress address) {
        refresher.confirm(address);
    }

    void reconfigured() {
        refresher.change(options.get().getSeedNodes(), options.get().getSeedRefreshMillis());
    }

    void stop() {
        refresher.stop();
    }

    /** {@return the lookups of the seed names and of the seed source} */
    public PeriodicSeedRefresher refresher() {
        return refresher;
    }

    /** {@return whether this node is on a network, and no seed has led it to another} It then cannot ask anybody for its cluster, and must be found. */
    public boolean isOnlySeed() {
        return isOnlySeed;
    }

    public boolean hasLookedUp() {
        return hasLookedUp;
    }

    public SeedReplies replies() {
        return driver.engine().readClosed(SeedReplies::of, driver.nanoTime());
    }

    public List<GossipAddress> withOtherSecret() {
        return mismatches.recent(driver.nanoTime());
    }
}
