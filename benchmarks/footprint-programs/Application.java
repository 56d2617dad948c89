/* SPDX-License-Identifier: Apache-2.0 */

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterImpl;
import io.scalecube.transport.netty.tcp.TcpTransportFactory;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.List;

/**
 * An application with one route, for {@code benchmarks/footprint}. It prints a line when it has found its seed. For each byte of its
 * input, it prints the bytes of heap in use after a full collection.
 *
 * <p>Arguments: {@code bare}, {@code gossip} for both verticles, {@code member} for {@code GossipVerticle} alone, or {@code scalecube};
 * its port; and the port of the seed. With {@code GOSSIP_SECRET_FILE}, the verticles get no options and read the variables.
 */
public final class Application {
    private Application() {}

    public static void main(String[] args) throws Exception {
        int port = Integer.parseInt(args[1]);
        int seedPort = Integer.parseInt(args[2]);
        Vertx vertx = Vertx.vertx();
        Router router = Router.router(vertx);
        router.get("/").handler(context -> context.end("hello"));
        vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1").await();
        if (args[0].equals("gossip") || args[0].equals("member")) {
            WithGossip.join(vertx, args[0].equals("gossip"), port, seedPort);
        } else if (args[0].equals("scalecube")) {
            WithScaleCube.join(port, seedPort);
        }
        System.out.println("ready");
        while (System.in.read() >= 0) {
            System.gc();
            System.out.println(Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
        }
    }

    /** A class of its own, so that the other sides do not load its library. */
    private static final class WithGossip {
        static void join(Vertx vertx, boolean hasWeb, int port, int seedPort) {
            if (System.getenv("GOSSIP_SECRET_FILE") != null) {
                if (hasWeb) {
                    vertx.deployVerticle(new GossipWebVerticle()).await();
                }
                vertx.deployVerticle(new GossipVerticle()).await();
            } else {
                GossipNodeOptions node = new GossipNodeOptions()
                        .setListenAddress("127.0.0.1:" + port)
                        .setSeedNodes(List.of("127.0.0.1:" + seedPort));
                if (hasWeb) {
                    vertx.deployVerticle(new GossipWebVerticle(new GossipWebOptions().setPort(port))).await();
                }
                vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(node))).await();
            }
            ServiceRegistry services = ServiceRegistry.create(vertx);
            if (port == seedPort) {
                services.offer("stock", 8080).await();
            }
            services.awaitProviders("stock", 1, Duration.ofMinutes(1)).await();
        }
    }

    private static final class WithScaleCube {
        static void join(int port, int seedPort) throws InterruptedException {
            String[] seeds = port == seedPort ? new String[0] : new String[] {"127.0.0.1:" + seedPort};
            Cluster cluster = new ClusterImpl()
                    .config(config -> config.externalHost("127.0.0.1").metadata("stock"))
                    .transport(transport -> transport.port(port))
                    .transportFactory(TcpTransportFactory::new)
                    .membership(membership -> membership.seedMembers(seeds))
                    .startAwait();
            while (port != seedPort && cluster.otherMembers().isEmpty()) {
                Thread.sleep(5);
            }
        }
    }
}
