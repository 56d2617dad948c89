/* SPDX-License-Identifier: Apache-2.0 */
package app;

import io.gossip.eventbus.ClusterView;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Vertx;
import java.time.Duration;

/** Two members with a secret exchange a value that is large enough to be compressed. */
public class Main {
    public static void main(String[] args) {
        Vertx first = Vertx.vertx();
        Vertx second = Vertx.vertx();
        try {
            first.deployVerticle(new GossipVerticle(options("first", args[0]))).await();
            first.deployVerticle(new GossipWebVerticle(new GossipWebOptions().setPort(0))).await();
            ClusterView view = ClusterView.follow(first, "gossip").await();
            GossipOptions options = options("second", args[0]);
            options.getNode().addSeedNode(view.current().self().gossipAddress().toString());
            second.deployVerticle(new GossipVerticle(options)).await();

            for (String key : new String[] {"while-joining", "afterwards"}) {
                GossipService.create(second, "gossip").set(key, "tea ".repeat(1_250)).await();
                view.await(picture -> picture.member("second").flatMap(member -> member.value(key)).isPresent(), Duration.ofMinutes(1))
                        .await();
                System.out.println("arrived " + key);
            }
        } finally {
            second.close().await();
            first.close().await();
        }
    }

    private static GossipOptions options(String nodeId, String secretFile) {
        GossipOptions options = new GossipOptions();
        options.getNode().setNodeId(nodeId).setListenAddress("127.0.0.1:0").setSecretFile(secretFile);
        return options;
    }
}
