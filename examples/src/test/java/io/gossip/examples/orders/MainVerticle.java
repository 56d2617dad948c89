/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import io.gossip.eventbus.GossipVerticle;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonObject;

/** Deploys the member once, and the HTTP server four times. */
public class MainVerticle extends VerticleBase {
    @Override
    public Future<?> start() {
        DeploymentOptions shared = new DeploymentOptions()
                .setConfig(JsonObject.of("gossip", JsonObject.of()).mergeIn(config()));
        return vertx.deployVerticle(new MemberLog())
                .compose(id -> vertx.deployVerticle(new GossipWebVerticle(), shared))
                .compose(id -> vertx.deployVerticle(new GossipVerticle(), shared))
                .compose(id -> vertx.deployVerticle(OrdersApi::new, new DeploymentOptions(shared).setInstances(4)));
    }
}
