/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.config.OfferEntry;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.internal.discovery.Discovery;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A member with the offers of the setting {@code offer}. Each is a child verticle, so it is withdrawn before the member stops.
 *
 * <p>The start includes the first check of each offer, whatever its result. HTTP starts afterwards, so a member that reports ready has
 * its offers. Waiting for a pass would deadlock a pod whose server starts only after its sidecar.
 *
 * <p><b>Threads:</b> thread-safe. The state is confined to the verticle's context.
 */
final class OfferingMember extends GossipVerticle {
    private final List<OfferEntry> initial;
    private final Map<OfferEntry, String> deployments = new LinkedHashMap<>();

    OfferingMember(GossipOptions options, List<OfferEntry> initial) {
        super(options);
        this.initial = initial;
    }

    @Override
    public Future<?> start() {
        return super.start()
                .compose(started -> replace(initial, true)
                        .recover(failure -> stop().transform(stopped -> Future.failedFuture(failure))));
    }

    /**
     * Starts the new offers, and then ends those that are no longer wanted. Calls must not overlap.
     *
     * @return fails with {@link IllegalArgumentException} if the member has no room for an offer; the old offers then stay
     */
    Future<Void> offer(List<OfferEntry> wanted) {
        Promise<Void> replaced = Promise.promise();
        context.runOnContext(now -> replace(wanted, false).onComplete(replaced));
        return replaced.future();
    }

    private Future<Void> replace(List<OfferEntry> wanted, boolean isStart) {
        List<OfferEntry> former = List.copyOf(deployments.keySet());
        List<OfferEntry> added =
                wanted.stream().filter(entry -> !former.contains(entry)).toList();
        // Without this check, callers would see the offers that fit until they are undone, and again at each retry.
        return Discovery.of(vertx, new GossipAddresses(GossipAddresses.DEFAULT_PREFIX))
                .offers()
                .requireRoom(node(), added.stream().map(OfferEntry::key).toList())
                .compose(fit -> Future.join(
                        added.stream().map(entry -> deploy(entry, isStart)).toList()))
                .compose(
                        started -> keepOnly(wanted),
                        failure -> keepOnly(former).transform(ended -> Future.failedFuture(failure)));
    }

    private Future<?> deploy(OfferEntry entry, boolean isStart) {
        return vertx.deployVerticle(
                        new ConfiguredOffer(entry, node().self().gossipAddress().host(), isStart))
                .andThen(deployed -> {
                    if (deployed.succeeded()) {
                        deployments.put(entry, deployed.result());
                    }
                });
    }

    private Future<Void> keepOnly(Collection<OfferEntry> kept) {
        List<OfferEntry> ending = deployments.keySet().stream()
                .filter(entry -> !kept.contains(entry))
                .toList();
        return Future.join(ending.stream()
                        .map(entry -> vertx.undeploy(deployments.remove(entry)))
                        .toList())
                .mapEmpty();
    }
}
