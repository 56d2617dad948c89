/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.examples.manual.ManualCluster.Setup;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shop of {@code getting-started/first-application.md}. Its project is not a module, so this test compiles it. */
@Tag("slow")
class FirstApplicationTest {
    private static final String SOURCES = "launcher/src/main/java";

    /** Includes the processes that have ended. */
    private final List<App> processes = new ArrayList<>();

    @Test
    void oneMemberPlacesOrdersAllShipThemAndNoNumberRepeats(@TempDir Path classes)
            throws IOException, ClassNotFoundException {
        compile(classes);
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Class<? extends Deployable> shop =
                    loader.loadClass("com.example.Shop").asSubclass(Deployable.class);
            ManualCluster.bare(Setup.MANAGER, "shop-1", "shop-2", "shop-3")
                    .set("expected-members", "3")
                    .set("consistent-data-dir", "/var/lib/shop")
                    .allowFailure("an order failed")
                    .deploy(1, app -> {
                        processes.add(app);
                        return app.vertx().deployVerticle(shop, new DeploymentOptions());
                    })
                    .check(this::assertOrders);
        }
    }

    private void assertOrders(ManualCluster cluster) {
        Set<String> earlier = Set.copyOf(printed());
        cluster.simulation().sleep(Duration.ofSeconds(50)); // one order for each customer
        List<List<String>> recent = cluster.apps().stream()
                .map(app -> app.printed().stream()
                        .filter(line -> !earlier.contains(line))
                        .toList())
                .toList();

        assertThat(recent).allSatisfy(lines -> assertThat(lines).anyMatch(line -> line.startsWith("shipped order")));
        assertThat(recent)
                .filteredOn(lines -> lines.stream().anyMatch(line -> line.startsWith("placed order")))
                .hasSize(1);
        assertThat(recent.stream().flatMap(List::stream))
                .filteredOn(line -> line.startsWith("placed order"))
                .hasSizeBetween(99, 101);
        assertThat(printed()).doesNotHaveDuplicates();
    }

    private List<String> printed() {
        return processes.stream().flatMap(app -> app.printed().stream()).toList();
    }

    private static void compile(Path classes) {
        String[] arguments = {
            "-proc:none",
            "-cp",
            System.getProperty("java.class.path"),
            "-sourcepath",
            SOURCES,
            "-d",
            classes.toString(),
            SOURCES + "/com/example/Shop.java"
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }
}
