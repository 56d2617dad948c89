/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the files in which the version is written by hand. */
class VersionsTest {
    @Test
    void theBillOfMaterialsListsEveryModuleWithAnApi() throws IOException {
        String bom = SourceTree.read(SourceTree.path("gossip-bom/pom.xml"));
        assertThat(bom).contains("<version>" + SourceTree.version() + "</version>");
        Set<String> listed = new TreeSet<>(found("<artifactId>(gossip-[a-z-]+)</artifactId>", bom));
        listed.remove("gossip-bom");
        assertThat(listed).isEqualTo(modulesWithAnApi()).isNotEmpty();
    }

    /** The BOM has no parent to inherit them from. */
    @Test
    void theBillOfMaterialsIsBuiltWithThePluginsOfTheOtherModules() {
        String parent = SourceTree.read(SourceTree.path("pom.xml"));
        String bom = SourceTree.read(SourceTree.path("gossip-bom/pom.xml"));
        assertThat(List.of("clean", "install", "deploy")).allSatisfy(plugin -> {
            String version =
                    found("<" + plugin + "-plugin.version>([^<]+)<", parent).get(0);
            assertThat(found("<artifactId>maven-" + plugin + "-plugin</artifactId>\\s*<version>([^<]+)<", bom))
                    .containsExactly(version);
        });
    }

    @Test
    void thePageOnEmbeddingNamesThisVersion() {
        assertThat(found(
                        "gossip-bom</artifactId>\\s*<version>([^<]+)<",
                        SourceTree.read(SourceTree.path("docs/getting-started/embedding.md"))))
                .containsExactly(SourceTree.version());
    }

    @Test
    void theDependenciesInTheDocsNameThisVersion() {
        assertThat(List.of(
                        "README.md",
                        "docs/getting-started/migrating.md",
                        "docs/guides/clustered-event-bus.md",
                        "docs/guides/locks-and-consistent-data.md",
                        "docs/guides/testing.md"))
                .allSatisfy(page -> assertThat(found(
                                "gossip-[a-z-]+</artifactId>\\s*<version>([^<]+)<",
                                SourceTree.read(SourceTree.path(page))))
                        .containsOnly(SourceTree.version()));
    }

    @Test
    void theDocsNameTheVertxOfThisBuild() {
        String parent = SourceTree.read(SourceTree.path("pom.xml"));
        assertThat(List.of(
                        "README.md",
                        "docs/getting-started/starting.md",
                        "docs/guides/service-discovery.md",
                        "docs/guides/sessions-and-maps.md",
                        "docs/operations/monitoring.md"))
                .allSatisfy(page -> assertThat(found(
                                "io.vertx:vertx-(?!core)[a-z-]+:([0-9.]+)", SourceTree.read(SourceTree.path(page))))
                        .containsOnly(found("<vertx.version>([^<]+)<", parent).getFirst()));
        assertThat(List.of(
                        "README.md",
                        "docs/getting-started/embedding.md",
                        "docs/guides/clustered-event-bus.md",
                        "docs/guides/verticles.md"))
                .allSatisfy(page -> assertThat(found(
                                "vertx-core(?:[: ]|</artifactId>\\s*<version>)([0-9.]+)",
                                SourceTree.read(SourceTree.path(page))))
                        .containsOnly(
                                found("<vertx-core.version>([^<]+)<", parent).getFirst()));
    }

    /** They are projects of their own, so that users can copy them. */
    @Test
    void theExampleProjectsNameTheVersionsOfThisBuild() {
        String parent = SourceTree.read(SourceTree.path("pom.xml"));
        String launcher = SourceTree.read(SourceTree.path("examples/launcher/pom.xml"));
        String spring = SourceTree.read(SourceTree.path("examples/spring-boot/pom.xml"));
        assertThat(found("<gossip.version>([^<]+)<", launcher + spring))
                .containsExactly(SourceTree.version(), SourceTree.version());
        assertThat(List.of(
                        "<vertx.version>([^<]+)<",
                        "<vertx-core.version>([^<]+)<",
                        "<netty.version>([^<]+)<",
                        "<shade-plugin.version>([^<]+)<"))
                .allSatisfy(property -> assertThat(found(property, launcher))
                        .containsExactly(found(property, parent).get(0)));
        assertThat(List.of("<vertx-core.version>([^<]+)<", "<netty.version>([^<]+)<"))
                .allSatisfy(property -> assertThat(found(property, spring))
                        .containsExactly(found(property, parent).getFirst()));
    }

    @Test
    void chartAndManifestsNameThisVersion() {
        String chart = SourceTree.read(SourceTree.path("deploy/helm/gossip/Chart.yaml"));
        assertThat(Manifests.tree(chart).path("version").asString()).isEqualTo(SourceTree.version());
        assertThat(Manifests.tree(chart).path("appVersion").asString()).isEqualTo(SourceTree.version());
        String base = SourceTree.read(SourceTree.path("deploy/kubernetes/base/kustomization.yaml"));
        assertThat(Manifests.tree(base).path("images").path(0).path("newTag").asString())
                .isEqualTo(SourceTree.version());
        String shop = SourceTree.read(SourceTree.path("deploy/shop/kustomization.yaml"));
        assertThat(found("/gossip, newTag: ([^}]+)}", shop)).containsExactly(SourceTree.version());
    }

    private static Set<String> modulesWithAnApi() throws IOException {
        try (Stream<Path> entries = Files.list(SourceTree.path("."))) {
            Set<String> modules = new TreeSet<>();
            entries.map(module -> module.resolve("pom.xml"))
                    .filter(Files::exists)
                    .map(SourceTree::read)
                    .filter(pom -> pom.contains("<japicmp.skip>false<"))
                    .forEach(pom -> modules.addAll(found("</parent>\\s*<artifactId>([a-z-]+)</artifactId>", pom)));
            return modules;
        }
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
