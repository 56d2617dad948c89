/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import io.gossip.eventbus.GossipVerticle;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/** Deploys the member once, and the HTTP server four times. */
public class MainVerticle extends VerticleBase {
    @Override
    public Future<?> start() {
        return vertx.deployVerticle(new MemberLog())
                .compose(id -> vertx.deployVerticle(new GossipWebVerticle()))
                .compose(id -> vertx.deployVerticle(new GossipVerticle()))
                .compose(id -> vertx.deployVerticle(
                        OrdersApi::new, new DeploymentOptions().setInstances(4).setConfig(config())));
    }
}
