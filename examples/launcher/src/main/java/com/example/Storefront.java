/* SPDX-License-Identifier: Apache-2.0 */
package com.example;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.cluster.GossipSessionStore;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.SessionHandler;
import java.util.Objects;

/** Counts a browser's visits in a web session that all members share. It listens only if HTTP_PORT is set, by default on the loopback. */
class Storefront extends VerticleBase {
    @Override
    public Future<?> start() {
        String port = System.getenv("HTTP_PORT");
        if (port == null) {
            return Future.succeededFuture();
        }
        Router router = Router.router(vertx);
        // A lite member has no sessions, and listens only for its startup probe.
        if (!GossipClusterManager.of(vertx).node().options().isLiteMember()) {
            countVisits(router);
        }
        String host = Objects.requireNonNullElse(System.getenv("HTTP_HOST"), "127.0.0.1");
        return vertx.createHttpServer().requestHandler(router).listen(Integer.parseInt(port), host);
    }

    private void countVisits(Router router) {
        SessionHandler sessions = SessionHandler.create(GossipSessionStore.create(vertx));
        router.get("/").handler(sessions).handler(context -> {
            int visits = Objects.requireNonNullElse(context.session().<Integer>get("visits"), 0) + 1;
            context.session().put("visits", visits);
            sessions.flush(context)
                    .onSuccess(stored -> context.end("visit " + visits + "\n"))
                    .onFailure(context::fail);
        });
    }
}
