/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The version of the library that a member's process runs. {@code .ci/lib/baseline} builds the previous one. */
public enum Release {
    /** The code under test. */
    CURRENT,

    /** The previous release. */
    PREVIOUS;

    /** The version of the previous release. */
    public static final String PREVIOUS_VERSION = "0.10.0";

    private static final Pattern OWN_MODULE =
            Pattern.compile(".*[/\\\\]gossip-(?!test-kit)[^/\\\\]+(\\.jar|[/\\\\]target[/\\\\]classes)");

    /** {@return the class path of the tests, with this release's modules} */
    public String classPath() {
        String current = System.getProperty("java.class.path");
        return this == CURRENT ? current : withPreviousModules(current);
    }

    /** The libraries of the release come last, and so only supply those that the current code no longer has. */
    private static String withPreviousModules(String classPath) {
        List<String> entries = new ArrayList<>(List.of(classPath.split(File.pathSeparator, -1)));
        entries.removeIf(OWN_MODULE.asMatchPredicate());
        Path jars = Path.of("..", "target", "baseline", "cluster-manager-" + PREVIOUS_VERSION);
        assertThat(jars).as("the jars that .ci/lib/baseline builds").isDirectory();
        entries.add(jars + File.separator + "*");
        return String.join(File.pathSeparator, entries);
    }
}
