/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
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

    /** The script then goes on to the next port. Its write is delayed until the reset has arrived, as on a busy machine. */
    @Test
    void survivesAPortThatResetsTheConnection() throws Exception {
        String script = """
                . "$1"
                printf() { read -r <&3 || true; builtin printf "$@"; }
                is_alive 127.0.0.1 "$2" /health/live 2>/dev/null || echo next
                """;
        String healthcheck = SourceTree.path("deploy/docker/healthcheck").toString();
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            CompletableFuture<String> output = CompletableFuture.supplyAsync(() -> SourceTree.run(
                    List.of("bash", "-c", script, "test", healthcheck, Integer.toString(port.getLocalPort()))));
            port.setSoTimeout(60_000);
            port.accept().close();

            assertThat(output.get().strip()).isEqualTo("next");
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
