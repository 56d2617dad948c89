/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Maven reads the pom of every module, also of those that the image does not need. */
class BuildContextTest {
    @Test
    void includesEveryModuleWithoutAWildcardBelowTheRoot() {
        List<String> rules =
                SourceTree.read(SourceTree.path(".dockerignore")).lines().toList();
        List<String> modules = Pattern.compile("<module>(.+)</module>")
                .matcher(SourceTree.read(SourceTree.path("pom.xml")))
                .results()
                .map(match -> match.group(1).replaceFirst("^gossip-.*", "gossip-*"))
                .toList();
        assertThat(modules)
                .isNotEmpty()
                .allSatisfy(module -> assertThat(rules).containsAnyOf("!" + module, "!" + module + "/pom.xml"));
    }
}
