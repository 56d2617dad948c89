/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.EnvVar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Parses the manifests with the Kubernetes model classes. */
class ManifestsTest {
    @Test
    void parsesEveryFile() throws IOException {
        try (Stream<Path> files = Files.walk(SourceTree.path("deploy/kubernetes"))) {
            List<Path> manifests = files.filter(file -> file.toString().endsWith(".yaml"))
                    .filter(file -> !file.endsWith("kustomization.yaml"))
                    .filter(file -> !file.toString().contains("container-name")) // read by kustomize only
                    .toList();
            assertThat(manifests).hasSizeGreaterThan(4);
            assertThat(manifests)
                    .allSatisfy(file -> assertThat(
                                    Manifests.parse(SourceTree.read(file)).resources())
                            .isNotEmpty());
        }
    }

    @Test
    void rejectsUnknownFields() {
        String service = "apiVersion: v1\nkind: Service\nmetadata: {name: a}\nspec: {%s}\n";
        assertThat(Manifests.parse(service.formatted("clusterIP: None")).resources())
                .hasSize(1);
        assertThatThrownBy(() -> Manifests.parse(service.formatted("clusterIp: None")))
                .hasMessageContaining("clusterIp");
        assertThatThrownBy(() -> Manifests.parse(service.formatted("publishNotReadyAddresses: perhaps")))
                .hasMessageContaining("perhaps");
        assertThatThrownBy(() -> Manifests.parse(service.formatted("type: A, type: B")))
                .hasMessageContaining("type");
    }

    @Test
    void theBaseIsConsistent() {
        DeploymentAssertions members = new DeploymentAssertions(built("base"));
        members.areConsistent();
        members.areClosedBy("gossip", "gossip-tokens");
        assertThat(members.set().getSpec().getReplicas()).isEqualTo(3);
        assertThat(members.container().getImage()).isEqualTo("gossip:" + SourceTree.version());
    }

    @Test
    void theOverlayPersistsDataAndRequiresTokens() {
        DeploymentAssertions members = new DeploymentAssertions(built("overlays/production"));
        members.areConsistent();
        members.areClosedBy("gossip", "gossip-tokens");
        assertThat(members.set().getSpec().getReplicas()).isEqualTo(5);
        assertThat(members.set().getSpec().getVolumeClaimTemplates()).hasSize(1);
        assertThat(members.container().getEnv().stream().map(EnvVar::getName))
                .contains("GOSSIP_DATA_DIR", "GOSSIP_READ_TOKEN_FILE", "GOSSIP_WRITE_TOKEN_FILE");
    }

    @Test
    void theComponentSwitchesToIpv6(@TempDir(factory = InTarget.class) Path directory) throws IOException {
        Path manifests = directory
                .toRealPath()
                .relativize(SourceTree.path("deploy/kubernetes").toRealPath());
        Files.writeString(
                directory.resolve("kustomization.yaml"),
                "resources: ['" + manifests + "/overlays/production']\ncomponents: ['" + manifests
                        + "/components/ipv6']\n");
        DeploymentAssertions members = new DeploymentAssertions(built(directory.toString()));
        members.areConsistent();
        assertThat(members.container().getArgs()).contains("--gossip-addr=[::]:7280");
    }

    /** kustomize accepts only relative paths, and Windows has none from one drive to another. */
    static final class InTarget implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(SourceTree.path("distribution/target"), "overlay");
        }
    }

    private static Manifests built(String directory) {
        String path = SourceTree.path("deploy/kubernetes").resolve(directory).toString();
        Optional<Path> kustomize = SourceTree.program("kustomize");
        if (kustomize.isPresent()) {
            return Manifests.parse(SourceTree.run(List.of("kustomize", "build", path)));
        }
        assumeTrue(SourceTree.program("kubectl").isPresent(), "needs kustomize or kubectl");
        return Manifests.parse(SourceTree.run(List.of("kubectl", "kustomize", path)));
    }
}
