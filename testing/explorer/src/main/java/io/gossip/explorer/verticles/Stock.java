/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.explorer.history.BusCall;
import io.gossip.explorer.history.Lookup;
import io.gossip.explorer.history.Offering;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The event bus service of a process with a cluster manager, and its requests to that service. */
final class Stock {
    /** A check runs every second, and the second failure counts. */
    private static final long CHECK_MILLIS = 2_500;

    private final Site site;
    private @Nullable Offering offering;
    private @Nullable Offer offer;
    private String deployment = "";
    private boolean isHealthy;
    private boolean isOffered;

    Stock(Site site) {
        this.site = site;
    }

    Future<?> deploy() {
        isHealthy = true;
        Offering begun = begin();
        begun.registered = site.now();
        return site.vertx()
                .deployVerticle(Consumer::new, new DeploymentOptions().setInstances(site.random.nextInt(1, 3)))
                .onSuccess(id -> {
                    deployment = id;
                    isOffered = true;
                    begun.due = site.now();
                });
    }

    private Offering begin() {
        Offering begun = new Offering(site.life, BusCall.SERVICE, 0, "", site.now());
        site.history.consumers.add(begun);
        offering = begun;
        return begun;
    }

    /** Undeploys the consumers, at times after a withdrawal, and deploys new ones. */
    Future<?> replace() {
        isOffered = false;
        Objects.requireNonNull(offering).end(site.now(), site.now());
        Future<?> withdrawn = site.random.nextInt(3) == 0
                ? Objects.requireNonNull(offer).withdraw().otherwiseEmpty()
                : Future.succeededFuture();
        return withdrawn.compose(done -> site.vertx().undeploy(deployment)).compose(done -> deploy());
    }

    Future<?> toggleHealth() {
        isHealthy = !isHealthy;
        if (isHealthy) {
            begin().due = site.now() + CHECK_MILLIS;
        } else {
            Objects.requireNonNull(offering).end(site.now(), site.now() + CHECK_MILLIS);
        }
        return Future.succeededFuture();
    }

    /** Adds the states that are right for the offer once its checks have had time. */
    void addIntendedStates(Map<Lookup.Entry, List<String>> states) {
        if (isOffered) {
            states.put(Objects.requireNonNull(offering).entry(), site.intendedStates(BusCall.SERVICE, isHealthy));
        }
    }

    void call() {
        BusCall call = new BusCall(site.life, site.now());
        int id = site.history.busCalls.size();
        site.history.busCalls.add(call);
        site.vertx()
                .eventBus()
                .request(BusCall.SERVICE, id, new DeliveryOptions().setSendTimeout(BusCall.TIMEOUT_MILLIS))
                .onComplete(reply -> {
                    call.returned = site.now();
                    call.failure = reply.cause();
                });
    }

    private final class Consumer extends VerticleBase {
        @Override
        public Future<?> start() {
            OfferOptions options = new OfferOptions().setCheck(() -> Future.succeededFuture(isHealthy));
            return ServiceRegistry.create(vertx)
                    .offer(BusCall.SERVICE, vertx.eventBus().<Integer>consumer(BusCall.SERVICE, this::handle), options)
                    .onSuccess(made -> offer = made)
                    .onComplete(started -> site.life.hasLateStart |= site.life.leaving <= site.now());
        }

        private void handle(Message<Integer> request) {
            site.history.busCalls.get(request.body()).handlers.add(site.life);
            long workMillis = site.random.nextInt(4) == 0 ? site.random.nextLong(1, 2_000) : 1;
            vertx.setTimer(workMillis, done -> request.reply("ok"));
        }
    }
}
