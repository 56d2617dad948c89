/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.eventbus.GossipVerticle;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Most of a start is the loading and linking of classes, so this counts them in a new JVM. */
@Tag("slow")
class StartCostTest {
    @Test
    void aReadyMemberWithASecretHasLoadedNeitherRoutesNorMetersNorUnusedCryptography(@TempDir Path directory)
            throws Exception {
        Path output = directory.resolve("output");
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Xlog:class+load:stdout:none",
                        Application.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        command.environment().put("GOSSIP_SECRET", "0123456789abcdef0123456789abcdef");
        command.environment().put("GOSSIP_GOSSIP_ADDR", "127.0.0.1:0");
        command.environment().put("GOSSIP_LISTEN_ADDR", "127.0.0.1:0");

        Process process = command.start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        List<String> lines = Files.readAllLines(output, StandardCharsets.ISO_8859_1);
        assertThat(process.exitValue())
                .as(
                        "%s",
                        lines.stream()
                                .filter(line -> !line.contains(" source: "))
                                .toList())
                .isZero();
        assertThat(classes(lines, "sun.security.ssl.")).isNotEmpty();
        assertThat(classes(lines, "sun.security.ec.ECOperations$Secp256R1")).isEmpty();
        assertThat(classes(lines, "io.micrometer.")).hasSizeLessThan(10);
        assertThat(classes(lines, "io.gossip.web.internal.api.")).isEmpty();
        assertThat(classes(lines, "io.gossip.web.")).hasSizeBetween(1, 220);
    }

    private static List<String> classes(List<String> lines, String prefix) {
        return lines.stream().filter(line -> line.startsWith(prefix)).toList();
    }

    /** Deploys the verticles without options, and ends when the readiness probe passes. */
    static final class Application {
        private Application() {}

        public static void main(String[] args) throws IOException {
            Vertx vertx = Vertx.vertx();
            try {
                GossipWebVerticle web = new GossipWebVerticle();
                vertx.deployVerticle(web).await();
                vertx.deployVerticle(new GossipVerticle()).await();
                while (!isReady(web.actualPort())) {
                    vertx.timer(50).await();
                }
            } finally {
                vertx.close().await();
            }
        }

        private static boolean isReady(int port) throws IOException {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                String request = "GET /health/ready HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
                socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                        .startsWith("HTTP/1.1 200");
            }
        }
    }
}
