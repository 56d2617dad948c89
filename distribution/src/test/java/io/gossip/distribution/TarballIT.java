/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The tarball, unpacked and run. */
@Timeout(600)
class TarballIT {
    @TempDir
    static Path directory;

    private static Path home = Path.of("");

    @BeforeAll
    static void unpack() {
        SourceTree.run(List.of("tar", "-xzf", SourceTree.property("gossip.tarball"), "-C", directory.toString()));
        home = directory.resolve("gossip-" + SourceTree.version());
        SourceTree.run(List.of(home.resolve("bin/gossip-archive").toString()));
    }

    @Test
    void containsTheDocumentedFiles() {
        assertThat(List.of(
                        "bin/gossip",
                        "bin/gossip-archive",
                        "completion/gossip",
                        "conf/gossip.yaml",
                        "deploy/helm/gossip/Chart.yaml",
                        "deploy/kubernetes/base/kustomization.yaml",
                        "docs/operations/installation.md",
                        "lib/gossip.jar",
                        "lib/launch.sh",
                        "systemd/gossip.service",
                        "LICENSE",
                        "README.md",
                        "THIRD-PARTY.txt"))
                .allSatisfy(name -> assertThat(home.resolve(name)).isRegularFile());
        assertThat(home.resolve("completion/gossip")).content().contains("\ncomplete -F _complete_gossip ");
        assertThat(home.resolve("bin/gossip")).isExecutable();
        assertThat(home.resolve("conf/gossip.yaml").toFile().canExecute()).isFalse();
    }

    @Test
    void everyLinkOfItsPagesLeadsSomewhere() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files.filter(file -> file.toString().endsWith(".md")))
                    .isNotEmpty()
                    .allSatisfy(page -> assertThat(links(page))
                            .allSatisfy(link ->
                                    assertThat(page.resolveSibling(link)).exists()));
        }
    }

    private static List<String> links(Path page) {
        return Pattern.compile("]\\((?!https?:|#)([^)#\\s]+)")
                .matcher(SourceTree.read(page))
                .results()
                .map(link -> link.group(1))
                .toList();
    }

    @Test
    void theBillOfMaterialsListsWhatIsInTheJarAndNoTests() {
        assumeThat(SourceTree.property("gossip.build"))
                .as("an offline build writes no bill of materials")
                .isEqualTo("offline=false");
        JsonNode bom = Manifests.tree(SourceTree.read(home.resolve("sbom.cdx.json")));
        List<String> names = bom.path("components")
                .valueStream()
                .map(component -> component.path("name").asString())
                .toList();
        assertThat(names)
                .contains(
                        "gossip-core",
                        "gossip-cli",
                        "vertx-core",
                        "netty-transport",
                        "aircompressor",
                        "picocli",
                        "microraft")
                .doesNotContain("assertj-core", "junit-jupiter", "kubernetes-model-core", "helm-java");
    }

    @Test
    void theJarHoldsTheLicencesOfAllItsLibraries() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(home.resolve("lib/gossip.jar"))) {
            assertThat(SourceTree.read(jar.getPath("META-INF/LICENSE"))).contains("Apache License");
            assertThat(SourceTree.read(jar.getPath("META-INF/THIRD-PARTY.txt"))).contains("QOS.ch", "aircompressor");
        }
    }

    @Test
    void runsThroughASymbolicLink() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("gossip"), home.resolve("bin/gossip"));
        assertThat(SourceTree.run(List.of(link.toString(), "--version"))).contains(SourceTree.version());
    }

    /** The stand-in has the version file of a real JDK 17, and a program that would succeed. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOlderJavaIsRefusedWithTheRemedy(boolean isTarball, @TempDir Path jdk) throws IOException {
        Files.writeString(jdk.resolve("release"), "IMPLEMENTOR=\"Debian\"\nJAVA_VERSION=\"17.0.15\"\n");
        Files.createDirectory(jdk.resolve("bin"));
        Path java = Files.writeString(jdk.resolve("bin/java"), "#!/bin/sh\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Path launcher = isTarball ? home.resolve("bin/gossip") : SourceTree.path("gossip");

        assertThatThrownBy(() -> SourceTree.run(List.of("env", "JAVA_HOME=" + jdk, launcher.toString(), "--version")))
                .hasMessageContainingAll("is Java 17.0.15", "needs Java 25 or later", "set JAVA_HOME");
    }

    @Test
    void aLibraryThatUsesUnsafeCausesNoWarning(@TempDir Path sources) throws IOException {
        Path source = Files.writeString(sources.resolve("Zstd.java"), """
                void main() {
                    IO.println(new io.airlift.compress.zstd.ZstdCompressor()
                            .compress(new byte[100], 0, 100, new byte[200], 0, 200) > 0);
                }""");
        // The JVM takes the launcher's own arguments for those of this source file.
        String options = "JAVA_OPTS=-cp " + home.resolve("lib/gossip.jar") + " " + source;

        assertThat(SourceTree.run(List.of("env", options, "sh", "-c", "\"$0\" -V 2>&1", home + "/bin/gossip")))
                .isEqualTo("true\n");
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx8m, true",
        "-XX:MaxHeapSize=128m, true",
        "-XX:+ExitOnOutOfMemoryError, true",
        "-Xms64m, false",
        "-XX:+UseG1GC, false",
        "-XX:MaxHeapFreeRatio=50, false",
        "@/dev/null, false"
    })
    void usesASmallHeapByDefault(String option, boolean isTight) {
        String said = SourceTree.run(List.of(
                "env",
                "JAVA_OPTS=" + option + " -XX:+PrintCommandLineFlags -version",
                home.resolve("bin/gossip").toString()));

        assertThat(said).doesNotContain("warning");
        assertThat(said.contains("MinHeapFreeRatio=10")).isEqualTo(isTight);
    }

    @ParameterizedTest
    @CsvSource({
        "node, -Xmx64m, true",
        "--node-id=a, -Xmx64m, true",
        "simulate, -Xmx64m, false",
        "node, -XX:-ExitOnOutOfMemoryError, false"
    })
    void exitsOnOutOfMemoryErrorByDefault(String first, String option, boolean ends) {
        String said = SourceTree.run(List.of(
                "env",
                "JDK_JAVA_OPTIONS=" + option,
                "JAVA_OPTS=-XX:+PrintCommandLineFlags -version",
                home.resolve("bin/gossip").toString(),
                first));

        assertThat(said.contains("+ExitOnOutOfMemoryError")).isEqualTo(ends);
    }

    /** The program accepts the arguments that the manifests pass. */
    @Test
    void runsWithTheArgumentsOfTheManifests() throws Exception {
        DeploymentAssertions members = new DeploymentAssertions(
                Manifests.parse(SourceTree.read(SourceTree.path("deploy/kubernetes/base/members.yaml"))));
        List<String> arguments = members.container().getArgs().stream()
                .map(argument -> argument.replace("0.0.0.0:8080", "127.0.0.1:0")
                        .replace("0.0.0.0:7280", "127.0.0.1:0")
                        .replace("gossip-members:", "localhost:")
                        .replace("$(POD_IP)", "127.0.0.1")
                        .replace("$(POD_NAME)", "gossip-0")
                        .replace("$(POD_NAMESPACE)", "space"))
                .toList();
        try (Program member = Program.start(home.resolve("bin/gossip"), arguments, Map.of("JAVA_OPTS", "-Xmx64m"))) {
            assertThat(member.get("/health/live", "10.1.2.3:8080")).contains("200");
            assertThat(member.get("/members", "gossip.space.svc:8080")).contains("200");
            assertThat(member.get("/members", "evil.example")).contains("403");
            SourceTree.run(List.of(
                    SourceTree.path("deploy/docker/healthcheck").toString(),
                    "/health/live",
                    Integer.toString(member.port())));
            assertThat(member.stop()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.0.0.2", "0.0.0.0", "[::1]", "[::]"})
    void theHealthCheckFindsTheAddressOfTheMember(String host) throws Exception {
        Path token = Files.writeString(directory.resolve("token"), "a-token-that-no-check-needs\n");
        List<String> arguments = List.of(
                "node", "--listen-addr=" + host + ":0", "--gossip-addr=127.0.0.1:0", "--read-token-file=" + token);
        try (Program member = Program.start(home.resolve("bin/gossip"), arguments, Map.of("JAVA_OPTS", "-Xmx64m"))) {
            // The first request loads many classes, which can take longer than the 3 s that the script waits.
            assertThat(member.get("/health/live", "localhost")).contains("200");

            SourceTree.run(List.of(
                    "env",
                    "GOSSIP_PID=" + member.pid(),
                    SourceTree.path("deploy/docker/healthcheck").toString()));
        }
    }
}
