/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.orders;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;

/** Deploys the member once, and the HTTP server four times. */
public class MainVerticle extends VerticleBase {
    private final GossipOptions member;
    private final GossipWebOptions web;

    public MainVerticle() {
        this(GossipOptions.ofProcess(), GossipWebOptions.ofProcess());
    }

    MainVerticle(GossipOptions member, GossipWebOptions web) {
        this.member = member;
        this.web = web;
    }

    @Override
    public Future<?> start() {
        return vertx.deployVerticle(new MemberLog())
                .compose(id -> vertx.deployVerticle(new GossipWebVerticle(web)))
                .compose(id -> vertx.deployVerticle(new GossipVerticle(member)))
                .compose(id -> vertx.deployVerticle(
                        OrdersApi::new, new DeploymentOptions().setInstances(4).setConfig(config())));
    }
}
