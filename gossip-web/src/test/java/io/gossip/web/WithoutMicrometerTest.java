/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.testkit.FreePorts;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.UdpTransport;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.WebClient;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that everything except metrics works without Micrometer on the class path. */
@Tag("slow")
class WithoutMicrometerTest {
    @Test
    void everythingElseIsServed() throws Exception {
        assertThat(run(Program.class, "micrometer", "prometheus")).isEqualTo(List.of(200, 200, 404));
    }

    @Test
    void theVerticlesWithoutOptionsServeEverythingElse() throws Exception {
        assertThat(run(Verticles.class, "micrometer", "prometheus")).isEqualTo(List.of(200, 200, 404));
    }

    @Test
    void theAdminServerServesEverythingElse() throws Exception {
        assertThat(run(Application.class, "micrometer", "prometheus")).isEqualTo(List.of(200, 200, 404));
    }

    @Test
    void theAdminServerHasMetricsWithoutTheOptionalPrometheusRegistry() throws Exception {
        assertThat(run(Application.class, "prometheus")).isEqualTo(List.of(200, 200, 200));
    }

    private static Object run(Class<? extends Supplier<?>> type, String... absentJars) throws Exception {
        URL[] classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> Arrays.stream(absentJars).noneMatch(entry::contains))
                .map(WithoutMicrometerTest::url)
                .toArray(URL[]::new);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader restricted = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(restricted); // Vert.x loads verticles from here
            Class<?> program = restricted.loadClass(type.getName());
            return ((Supplier<?>) program.getConstructor().newInstance()).get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static URL url(String entry) {
        try {
            return Path.of(entry).toUri().toURL();
        } catch (MalformedURLException e) {
            throw new AssertionError(entry, e);
        }
    }

    /** Waits until the member is served, and returns the statuses of the API, the readiness check and the metrics. */
    private static List<Integer> statuses(Vertx vertx, int port) {
        WebClient client = WebClient.create(vertx);
        Function<String, Integer> status = path ->
                WebFixture.await(client.get(port, "127.0.0.1", path).send()).statusCode();
        WebFixture.await("the member is served", () -> status.apply("/members") != 503);
        // While the node's event loop loads its classes, it can be more than 2 s late, and is rightly not ready.
        WebFixture.await("the member is ready", () -> status.apply("/health/ready") != 503);
        List<Integer> statuses =
                Stream.of("/members", "/health/ready", "/metrics").map(status).toList();
        client.close();
        return statuses;
    }

    /** Runs a cluster manager with its admin server in the restricted class loader. */
    public static final class Application implements Supplier<List<Integer>> {
        /** Creates the application; called by reflection. */
        public Application() {}

        @Override
        public List<Integer> get() {
            int port = FreePorts.next();
            GossipClusterManager manager = new GossipClusterManager(
                    new GossipNodeOptions().setListenAddress("127.0.0.1:0").setAdminAddress("127.0.0.1:" + port));
            Vertx vertx =
                    WebFixture.await(Vertx.builder().withClusterManager(manager).buildClustered());
            try {
                return statuses(vertx, port);
            } finally {
                WebFixture.await(vertx.close());
            }
        }
    }

    /** Deploys the verticles by name in the restricted class loader. */
    public static final class Verticles implements Supplier<List<Integer>> {
        /** Creates the program; called by reflection. */
        public Verticles() {}

        @Override
        public List<Integer> get() {
            Vertx vertx = Vertx.vertx();
            int port = FreePorts.next();
            JsonObject member = JsonObject.of("node", JsonObject.of("listenAddress", "127.0.0.1:0"));
            try {
                WebFixture.await(vertx.deployVerticle(
                        GossipWebVerticle.class.getName(),
                        new DeploymentOptions().setConfig(JsonObject.of("port", port))));
                WebFixture.await(vertx.deployVerticle(
                        GossipVerticle.class.getName(), new DeploymentOptions().setConfig(member)));
                return statuses(vertx, port);
            } finally {
                WebFixture.await(vertx.close());
            }
        }
    }

    /** Runs a member and an HTTP client in the restricted class loader. */
    public static final class Program implements Supplier<List<Integer>> {
        /** Creates the program; called by reflection. */
        public Program() {}

        @Override
        public List<Integer> get() {
            Vertx vertx = Vertx.vertx();
            try {
                GossipOptions gossip =
                        new GossipOptions().setNode(new GossipNodeOptions().setListenAddress("127.0.0.1:0"));
                GossipServerOptions options = new GossipServerOptions(gossip, new GossipWebOptions().setPort(0));
                GossipServer server = WebFixture.await(GossipServer.start(vertx, options, new UdpTransport(65_536)));
                return statuses(vertx, server.httpPort());
            } finally {
                WebFixture.await(vertx.close());
            }
        }
    }
}
