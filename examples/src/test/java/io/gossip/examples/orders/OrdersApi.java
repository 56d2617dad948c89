/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import io.gossip.eventbus.ServiceRegistry;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.micrometer.PrometheusScrapingHandler;

/** The application's own HTTP server. */
class OrdersApi extends VerticleBase {
    @Override
    public Future<?> start() {
        Router router = Router.router(vertx);
        router.get("/orders/:id").handler(request -> request.json(JsonObject.of("id", request.pathParam("id"))));
        router.get("/metrics").handler(PrometheusScrapingHandler.create());
        return vertx.createHttpServer()
                .requestHandler(router)
                .listen(config().getInteger("port", 8080), config().getString("host", "0.0.0.0"))
                .compose(server -> ServiceRegistry.create(vertx).offer("orders", server));
    }
}
