/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The version of the library that a member runs. */
enum Release {
    /** The code under test. */
    CURRENT,

    /** The last release that keeps maps in gossip keys, as built by {@code .ci/baseline}. */
    V0_2_0;

    static final String OLD_VERSION = "0.2.0";

    private static final List<String> OLD_MODULES =
            List.of("gossip-core", "gossip-transport-vertx", "gossip-cluster-manager");
    private static final Pattern OWN_MODULE =
            Pattern.compile(".*[/\\\\]gossip-[^/\\\\]+(\\.jar|[/\\\\]target[/\\\\]classes)");

    String classPath() {
        String current = System.getProperty("java.class.path");
        return switch (this) {
            case CURRENT -> current;
            case V0_2_0 -> withOldModules(current);
        };
    }

    private static String withOldModules(String classPath) {
        List<String> entries = new ArrayList<>(List.of(classPath.split(File.pathSeparator, -1)));
        entries.removeIf(OWN_MODULE.asMatchPredicate());
        Path repository = Path.of(System.getProperty("gossip.sessions.baseline", "../target/baseline/repository"));
        for (String module : OLD_MODULES) {
            Path jar = repository.resolve(
                    Path.of("io", "gossip", module, OLD_VERSION, module + "-" + OLD_VERSION + ".jar"));
            assertThat(jar).as("the jar that .ci/baseline builds").exists();
            entries.add(jar.toString());
        }
        return String.join(File.pathSeparator, entries);
    }
}
