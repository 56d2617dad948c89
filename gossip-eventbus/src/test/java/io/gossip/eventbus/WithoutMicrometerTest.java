/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.testkit.Waiting;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests that a member runs without the optional Micrometer dependency, even when it is deployed by class name. */
class WithoutMicrometerTest {
    @Test
    void memberRunsWithoutMicrometer() throws Exception {
        URL[] classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.contains("micrometer"))
                .map(WithoutMicrometerTest::url)
                .toArray(URL[]::new);
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (URLClassLoader isolated = new URLClassLoader(classPath, ClassLoader.getPlatformClassLoader())) {
            assertThatThrownBy(() -> isolated.loadClass("io.micrometer.core.instrument.MeterRegistry"))
                    .isInstanceOf(ClassNotFoundException.class);
            Class<?> program = isolated.loadClass(Program.class.getName());

            thread.setContextClassLoader(isolated); // Vert.x loads verticles from it
            Object nodeId = ((Supplier<?>) program.getConstructor().newInstance()).get();

            assertThat(nodeId).isEqualTo("isolated");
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

    /** Deploys a member in the isolated class loader, and returns its node id. */
    public static final class Program implements Supplier<String> {
        /** Creates the program; called by reflection. */
        public Program() {}

        @Override
        public String get() {
            Vertx vertx = Vertx.vertx();
            try {
                JsonObject node = new JsonObject().put("nodeId", "isolated").put("listenAddress", "127.0.0.1:0");
                DeploymentOptions options = new DeploymentOptions().setConfig(new JsonObject().put("node", node));
                Waiting.result(vertx.deployVerticle(GossipVerticle.class.getName(), options));
                return Waiting.result(GossipService.create(vertx, "gossip").status())
                        .self()
                        .nodeId();
            } finally {
                Waiting.result(vertx.close());
            }
        }
    }
}
