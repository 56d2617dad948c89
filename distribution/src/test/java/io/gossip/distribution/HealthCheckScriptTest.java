/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which ports the image's health check would request, given the command line and environment of a process. */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class HealthCheckScriptTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "--listen-addr=0.0.0.0:8080, A=b, 8080",
        "--listen_addr [::]:8080, GOSSIP_LISTEN_ADDR=0.0.0.0:7281, 8080",
        "node, GOSSIP_LISTEN_ADDR=\"0.0.0.0:8080\", 8080",
        "--config gossip.yaml, A=b, 8080",
        "node, GOSSIP_CONFIG=gossip.json, 8080",
        "node, A=b, 10000",
        "--listen-addr=0.0.0.0:9090, A=b, ''",
        "--config changed.yaml, A=b, 7281 8080 10000"
    })
    void avoidsThePeerPortIfTheSettingsNameTheHttpPort(String arguments, String variable, String ports)
            throws IOException {
        Files.writeString(directory.resolve("gossip.yaml"), "# listen-addr: 0.0.0.0:7281\nlisten-addr: '[::]:8080'\n");
        Files.writeString(directory.resolve("gossip.json"), "{\"listen-addr\":\"0.0.0.0:8080\",\"seed\":[\"a:7281\"]}");
        Files.writeString(directory.resolve("changed.yaml"), "listen-addr: 0.0.0.0:9090\n");
        List<String> command = new ArrayList<>(List.of("env", "-i", variable, "/bin/sh", "-c", "echo; read line"));
        command.addAll(List.of(arguments.split(" ", -1)));
        Process member =
                new ProcessBuilder(command).directory(directory.toFile()).start();
        try {
            assertThat(member.inputReader(UTF_8).readLine()).isEmpty();

            assertThat(candidates(member)).isEqualTo(ports);
        } finally {
            member.destroyForcibly();
        }
    }

    private static String candidates(Process member) {
        String script = """
                GOSSIP_PID=$1
                . "$2"
                listeners() { printf 'localhost %s\\n' 7281 8080 10000; }
                { candidates || true; } | cut -d ' ' -f 2 | tr '\\n' ' '
                """;
        String healthcheck = SourceTree.path("deploy/docker/healthcheck").toString();
        return SourceTree.run(List.of("bash", "-c", script, "test", Long.toString(member.pid()), healthcheck))
                .strip();
    }
}
