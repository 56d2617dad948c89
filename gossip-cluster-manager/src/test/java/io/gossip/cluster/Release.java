/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The version of the library that a member's process runs. {@code .ci/lib/baseline} builds the previous one. */
public enum Release {
    /** The code under test. */
    CURRENT,

    /** The previous release with {@code defaults=0.7}, as its manual recommends. */
    PREVIOUS,

    /** The previous release without that setting. It keeps no vote, tolerates no pause, and its operations do not wait. */
    PREVIOUS_WITHOUT_DEFAULTS;

    /** The {@code @MethodSource} of a test that runs beside both forms of the previous release. */
    public static final String BOTH_PREVIOUS = "io.gossip.cluster.Release#previous";

    /** The version of the previous release. */
    public static final String PREVIOUS_VERSION = "0.9.0";

    private static final List<String> MODULES = List.of(
            "core", "config", "transport-vertx", "cluster-common", "persistence", "consistent", "cluster-manager");
    private static final Pattern OWN_MODULE =
            Pattern.compile(".*[/\\\\]gossip-(?!test-kit)[^/\\\\]+(\\.jar|[/\\\\]target[/\\\\]classes)");

    /** {@return both forms of the previous release} */
    public static Stream<Release> previous() {
        return Stream.of(PREVIOUS, PREVIOUS_WITHOUT_DEFAULTS);
    }

    /** {@return the class path of the tests, with this release's modules} */
    public String classPath() {
        String current = System.getProperty("java.class.path");
        return this == CURRENT ? current : withPreviousModules(current);
    }

    /** {@return the JVM options that set this release's settings} */
    public List<String> settings() {
        return this == PREVIOUS ? List.of("-Dgossip.defaults=0.7") : List.of();
    }

    private static String withPreviousModules(String classPath) {
        List<String> entries = new ArrayList<>(List.of(classPath.split(File.pathSeparator, -1)));
        entries.removeIf(OWN_MODULE.asMatchPredicate());
        Path group = Path.of("..", "target", "baseline", "repository", "io", "gossip");
        for (String module : MODULES) {
            String artifact = "gossip-" + module;
            Path jar = group.resolve(Path.of(artifact, PREVIOUS_VERSION, artifact + "-" + PREVIOUS_VERSION + ".jar"));
            assertThat(jar).as("the jar that .ci/lib/baseline builds").exists();
            entries.add(jar.toString());
        }
        return String.join(File.pathSeparator, entries);
    }
}
