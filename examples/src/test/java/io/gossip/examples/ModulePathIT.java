/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compiles and runs applications on the module path, with no flag but the documented {@code --add-opens}. */
class ModulePathIT {
    @TempDir
    Path directory;

    @Test
    void anApplicationRunsOnTheModulePath() throws IOException, InterruptedException {
        List<String> output =
                run("modular", jars(), "--add-opens=io.vertx.web/io.vertx.ext.web.sstore.impl=io.gossip.common");

        assertThat(output)
                .containsSubsequence(
                        "module io.gossip.cluster",
                        "reply hello",
                        "counter 1",
                        "map {\"n\":1}",
                        "session guest",
                        "changed ada",
                        "created {\"tea\":2}",
                        "deleted null",
                        "admin /metrics 200",
                        "/members 200",
                        "/dashboard 200");
    }

    @Test
    void theClusterManagerDoesNotNeedVertxWeb() throws IOException, InterruptedException {
        Stream<String> jars =
                jars().filter(jar -> !new File(jar).getName().matches("(gossip-web|vertx-web|vertx-auth)-.*"));

        assertThat(run("modular-without-web", jars)).containsSubsequence("vertx-web false", "map {\"n\":1}");
    }

    @Test
    void theClientOfAServiceServesEachLibrary() throws IOException, InterruptedException {
        String names =
                "(vertx-(web-client|uri-template|http-proxy|grpc-client|grpc-common)|protobuf-java|guava|gson)-.*";
        Stream<String> libraries = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(jar -> new File(jar).getName().matches(names));

        assertThat(run("modular-services", Stream.concat(jars(), libraries).distinct()))
                .containsSubsequence("http1 hello", "web hello", "proxy hello", "grpc hello");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    void theVerticlesNeedNeitherNativeAccessNorUnsafe(boolean isModular, boolean denies)
            throws IOException, InterruptedException {
        List<String> flags =
                denies ? List.of("--illegal-native-access=deny", "--sun-misc-unsafe-memory-access=deny") : List.of();

        assertThat(run("modular-verticles", jars(), isModular, flags))
                .contains("arrived while-joining", "arrived afterwards")
                .noneMatch(line -> line.matches("(?i)WARNING: .*(restricted|unsafe|native).*"));
    }

    private static Stream<String> jars() throws IOException {
        return Stream.of(
                Files.readString(Path.of("target", "class-path")).strip().split(File.pathSeparator, -1));
    }

    private List<String> run(String name, Stream<String> jars, String... flags)
            throws IOException, InterruptedException {
        String opens = "--add-opens=io.vertx.core/io.vertx.core.eventbus.impl.clustered=io.gossip.cluster";
        return run(
                name,
                jars,
                true,
                Stream.concat(Stream.of(opens), Stream.of(flags)).toList());
    }

    /** Returns the output of an application, which must succeed. Unless it is modular, it runs on the class path. */
    private List<String> run(String name, Stream<String> jars, boolean isModular, List<String> flags)
            throws IOException, InterruptedException {
        String modules = jars.collect(Collectors.joining(File.pathSeparator));
        String sources = "src/test/resources/" + name;
        String classes = directory.resolve("classes").toString();
        int compiled = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-d",
                        classes,
                        "-p",
                        modules,
                        sources + "/module-info.java",
                        sources + "/app/Main.java");
        assertThat(compiled).isZero();

        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                (isModular ? "--module-path=" : "--class-path=") + classes + File.pathSeparator + modules));
        command.addAll(flags);
        command.addAll(List.of(
                isModular ? "--module=app/app.Main" : "app.Main",
                secretFile(directory).toString()));
        Path output = directory.resolve("output");
        Process application = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean succeeded = application.waitFor(3, TimeUnit.MINUTES) && application.exitValue() == 0;
            assertThat(succeeded)
                    .as("success, with the output %s", Files.readString(output))
                    .isTrue();
            return Files.readAllLines(output);
        } finally {
            application.destroyForcibly();
        }
    }

    private static Path secretFile(Path directory) throws IOException {
        byte[] secret = new byte[32];
        new Random(1).nextBytes(secret);
        return Files.writeString(
                Files.createTempFile(directory, "secret", ""),
                Base64.getEncoder().encodeToString(secret) + "\n");
    }
}
