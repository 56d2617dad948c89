/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.eventbus.Offer;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.explorer.history.Lookup;
import io.gossip.explorer.history.Offering;
import io.gossip.explorer.history.ServiceCall;
import io.gossip.explorer.history.ServiceCall.Treatment;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One deployment that offers a server. Its port tells its version, so that the version is right even at a reused address. */
final class Orders {
    /** A check runs every second, and may have to wait for one that hangs for 2 s. */
    private static final long CHECK_MILLIS = 3_500;

    private static final List<Treatment> ILLNESSES = List.of(Treatment.SLOW, Treatment.FAILING, Treatment.HANGING);

    private final Site site;
    private final int port;
    private final boolean hasCheck;
    private Offering offering;
    private @Nullable Offer offer;
    private String deployment = "";
    private boolean isHealthy = true;
    private boolean isWithdrawn;
    private Treatment illness = Treatment.HEALTHY;
    private double illUntil;

    Orders(Site site, int port) {
        this.site = site;
        this.port = port;
        hasCheck = site.random.nextBoolean();
        offering = site.offering(ServiceCall.SERVICE, port, port % 3 == 0 ? "2" : "1");
    }

    Future<?> deploy() {
        return site.vertx()
                .deployVerticle(Server::new, new DeploymentOptions().setInstances(site.random.nextInt(1, 3)))
                .onSuccess(id -> {
                    deployment = id;
                    offering.due = site.now();
                });
    }

    Future<?> undeploy() {
        return end(() -> site.vertx().undeploy(deployment));
    }

    Future<?> withdraw() {
        return end(Objects.requireNonNull(offer)::withdraw).otherwiseEmpty();
    }

    private Future<?> end(Supplier<Future<?>> step) {
        isWithdrawn = true;
        offering.end(site.now(), site.now());
        return step.get();
    }

    void toggleHealth() {
        if (!hasCheck || isWithdrawn) {
            return;
        }
        isHealthy = !isHealthy;
        if (isHealthy) {
            offering = site.offering(offering.name, port, offering.version);
            offering.due = site.now() + CHECK_MILLIS;
        } else {
            offering.end(site.now(), site.now() + 2 * CHECK_MILLIS);
        }
    }

    /** Adds the states that are right for this server once its checks have had time. */
    void addIntendedStates(Map<Lookup.Entry, List<String>> states) {
        if (!isWithdrawn) {
            states.put(offering.entry(), site.intendedStates(offering.name, isHealthy));
        }
    }

    /** Makes the server slow, failing or hanging for some time. Its check does not notice. */
    void fallIll() {
        illness = ILLNESSES.get(site.random.nextInt(ILLNESSES.size()));
        illUntil = site.now() + site.random.nextLong(1_000, 20_000);
    }

    private final class Server extends VerticleBase {
        private boolean hasJustFailed = true;

        @Override
        public Future<?> start() {
            Router router = Router.router(vertx);
            router.post("/orders/:id").handler(this::handle);
            OfferOptions options =
                    new OfferOptions().putMetadata("version", offering.version).setCheck(hasCheck ? this::check : null);
            return vertx.createHttpServer()
                    .connectionHandler(connection -> connection.exceptionHandler(broken -> {}))
                    .requestHandler(router)
                    .listen(port)
                    .compose(server -> ServiceRegistry.create(vertx).offer(offering.name, server, options))
                    .onSuccess(made -> offer = made)
                    .onComplete(started -> site.life.hasLateStart |= site.life.leaving <= site.now());
        }

        private void handle(RoutingContext request) {
            ServiceCall call = site.history.calls.get(Integer.parseInt(request.pathParam("id")));
            call.handlers.add(offering.address());
            call.treatment = site.now() < illUntil ? illness : Treatment.HEALTHY;
            if (call.treatment == Treatment.SLOW) {
                call.workMillis = site.random.nextLong(1_000, 4_000);
            }
            if (call.treatment == Treatment.FAILING) {
                request.response().setStatusCode(503).end();
            } else if (call.treatment != Treatment.HANGING) {
                vertx.setTimer(call.workMillis, timer -> request.end(request.pathParam("id")));
            }
        }

        /** A healthy server fails single checks, which must not end its offer. */
        private Future<?> check() {
            hasJustFailed = !isHealthy || (!hasJustFailed && site.random.nextInt(4) == 0);
            if (!hasJustFailed) {
                return Future.succeededFuture();
            }
            return isHealthy || site.random.nextBoolean()
                    ? Future.failedFuture("unhealthy")
                    : Promise.promise().future();
        }
    }
}
