/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import static io.gossip.browser.DashboardCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.OfferOptions;
import io.gossip.eventbus.ServiceRegistry;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.Test;

/** Tests that the dashboard shows a service on the event bus like any other. */
class BusServicesIT {
    @Test
    void anOfferedConsumerHasItsRowAlsoAfterItsMemberWasKilled() {
        try (Applications applications = new Applications();
                Browser browser = Browser.open()) {
            Applications.Member caller = applications.start(options -> options.setNodeId("caller"));
            Applications.Member provider = applications.start(options -> options.setNodeId("provider"), caller);
            Vertx vertx = provider.vertx();
            await(vertx.deployVerticle(new GossipVerticle(new GossipOptions(), provider.node())));
            caller.openDashboard(browser);

            ServiceRegistry services = ServiceRegistry.create(vertx);
            await(services.offer("quotes", 8080));
            await(services.offer(
                    "portfolio",
                    vertx.eventBus().consumer("service.portfolio", message -> message.reply("done")),
                    new OfferOptions().putMetadata("note", "<img src=x>")));

            browser.awaitText("#service-list", "portfolio1 of 1 ready");
            browser.awaitText("#member-view tr:has([value=provider]) .c-service", "portfolio, quotes");
            browser.click("[data-service=portfolio]");
            browser.awaitText("#service-list .offer", "readyevent busprovidernote = <img src=x>");

            await(provider.node().abort());
            await(caller.node().reconfigure(caller.node().options().setPhiThreshold(8)));

            browser.awaitText("#service-list .offer", "deadevent busprovider");
            browser.awaitText("#event-view", "portfolio: offer is deadevent bus");
            caller.openDashboard(browser);
            browser.awaitText("#service-list tr:first-child", "downportfolionone ready");
            browser.awaitText("#problems", "no live member provides portfolio");
            assertThat(browser.text("#member-view tr.dead .c-service")).isEqualTo("portfolio, quotes");
            browser.screenshot("bus-service");
        }
    }
}
