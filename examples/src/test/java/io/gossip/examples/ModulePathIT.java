/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles and runs an application on the module path, with no flag but the documented {@code --add-opens}. */
class ModulePathIT {
    private static final Path SOURCES = Path.of("src", "test", "resources", "modular");

    @Test
    void anApplicationRunsOnTheModulePath(@TempDir Path directory) throws IOException, InterruptedException {
        String jars = Files.readString(Path.of("target", "class-path")).strip();
        String classes = directory.resolve("classes").toString();
        int compiled = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-d", classes, "-p", jars, source("module-info.java"), source("app/Main.java"));
        assertThat(compiled).isZero();

        Path output = directory.resolve("output");
        Process application = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--add-opens=io.vertx.core/io.vertx.core.eventbus.impl.clustered=io.gossip.cluster",
                        "--add-opens=io.vertx.web/io.vertx.ext.web.sstore.impl=io.gossip.common",
                        "--module-path=" + classes + File.pathSeparator + jars,
                        "--module=app/app.Main",
                        secretFile(directory).toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = application.waitFor(3, TimeUnit.MINUTES);

            assertThat(Files.readAllLines(output))
                    .containsSubsequence(
                            "module io.gossip.cluster",
                            "reply hello",
                            "counter 1",
                            "map {\"n\":1}",
                            "session guest",
                            "admin /metrics 200",
                            "/members 200",
                            "/dashboard 200");
            assertThat(ended).isTrue();
            assertThat(application.exitValue()).isZero();
        } finally {
            application.destroyForcibly();
        }
    }

    private static String source(String name) {
        return SOURCES.resolve(name).toString();
    }

    private static Path secretFile(Path directory) throws IOException {
        byte[] secret = new byte[32];
        new Random(1).nextBytes(secret);
        return Files.writeString(
                Files.createTempFile(directory, "secret", ""),
                Base64.getEncoder().encodeToString(secret) + "\n");
    }
}
