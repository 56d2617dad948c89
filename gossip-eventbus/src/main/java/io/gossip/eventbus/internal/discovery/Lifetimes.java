/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.discovery;

import io.gossip.eventbus.internal.vertx.LastingContext;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.vertx.CloseSteps;
import io.gossip.transport.internal.vertx.PerVertx;
import io.gossip.transport.internal.vertx.RequestDrain;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ties the offers of a Vert.x instance to its deployments and to its close. It is created with the first offer.
 *
 * <p>Vert.x stops a child verticle before it calls the parent's {@code stop()} and closes the parent's servers, also after a failed
 * start. So each deployment with offers gets a child that ends them. A close stops all deployments at once, including those that
 * the last requests need, so it ends all offers before that.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class Lifetimes {
    final OfferTable table;

    private final Vertx vertx;
    private final RequestDrain close;
    private final Claim.Owner process = new Claim.Owner();
    private final Map<String, Future<Claim.Owner>> deployments = new ConcurrentHashMap<>();

    private Lifetimes(Vertx vertx, RequestDrain close) {
        this.vertx = vertx;
        this.close = close;
        LastingContext loop = new LastingContext(vertx);
        table = new OfferTable(loop, Environment.of(vertx)::nanoTime);
        // The result has no context, because that of the caller of close() may be blocked.
        close.set(() -> CloseSteps.track(loop.context(), loop.start(table.shutdowns::endAll, Promise.promise())));
    }

    static Lifetimes of(Vertx vertx) {
        RequestDrain close = RequestDrain.of(vertx);
        return PerVertx.get(vertx, Lifetimes.class.getName(), Lifetimes.class, () -> new Lifetimes(vertx, close));
    }

    boolean isClosing() {
        return close.hasBegun();
    }

    /** {@return the owner of the offers that the current context makes} */
    Future<Claim.Owner> owner() {
        String id = vertx.getOrCreateContext().deploymentID();
        if (id == null || isClosing()) {
            return Future.succeededFuture(process);
        }
        Promise<Claim.Owner> deployed = Promise.promise();
        Future<Claim.Owner> known = deployments.putIfAbsent(id, deployed.future());
        if (known != null) {
            return known;
        }
        OfferVerticle child = new OfferVerticle(id);
        vertx.deployVerticle(child).map(child.owner).onComplete(deployed);
        return deployed.future();
    }

    private final class OfferVerticle extends VerticleBase {
        private final Claim.Owner owner = new Claim.Owner();
        private final String parentId;

        OfferVerticle(String parentId) {
            this.parentId = parentId;
        }

        @Override
        public Future<?> stop() {
            deployments.remove(parentId);
            return table.loop.call(() -> table.shutdowns.end(owner));
        }
    }
}
