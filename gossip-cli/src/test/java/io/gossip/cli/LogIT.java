/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the log that member processes write to standard error. */
@Timeout(600)
final class LogIT {
    private static final List<String> JVM_OPTIONS = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    @Test
    void logsMembershipChangesAsJsonLines() {
        Map<String, String> variables = Map.of("GOSSIP_LOG", "'debug,json'"); // docker run --env-file keeps the quotes
        try (GossipProcess first = GossipProcess.start(JVM_OPTIONS, variables, member("first"));
                GossipProcess second = GossipProcess.start(
                        JVM_OPTIONS, variables, member("second", "--seed=" + first.awaitOut("gossip +udp://(\\S+)")))) {
            first.awaitErr(" joined, is alive");
            second.awaitOut("gossip +udp://(\\S+)"); // the rest of its start would count against the time for a stop
            second.terminate();
            assertThat(second.exitStatus()).isZero();
            first.awaitErr(" left");
            first.terminate();
            assertThat(first.exitStatus()).isZero();

            List<String> messages = first.err()
                    .lines()
                    .map(line -> new JsonObject(line).getString("message"))
                    .toList();
            assertThat(messages).endsWith("first: stopped");
            assertThat(messages).anyMatch(message -> message.matches("first: second/\\d+@\\S+ joined, is alive"));
        }
    }

    @Test
    void keepsRunningWhenStandardErrorIsNotRead() throws IOException, InterruptedException {
        Process process = GossipProcess.builder(JVM_OPTIONS, Map.of("GOSSIP_LOG", "debug"), member("stalled"))
                .start();
        try (BufferedReader out = process.inputReader()) {
            String url = out.lines()
                    .filter(line -> line.endsWith("/members"))
                    .findFirst()
                    .orElseThrow()
                    .replaceAll(".*(http://\\S+)/members", "$1");
            HttpClient http = HttpClient.newHttpClient();
            for (int i = 0; i < 400; i++) { // more than the pipe buffer holds
                HttpRequest write = HttpRequest.newBuilder(
                                URI.create(url + "/set_kv?value=v&key=" + "k".repeat(400) + i))
                        .timeout(Duration.ofSeconds(GossipProcess.MAX_WAIT_SECONDS))
                        .build();
                assertThat(http.send(write, BodyHandlers.discarding()).statusCode())
                        .isEqualTo(200);
            }
            process.destroy();
            assertThat(process.waitFor(GossipProcess.MAX_WAIT_SECONDS, TimeUnit.SECONDS))
                    .isTrue();
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private static String[] member(String nodeId, String... more) {
        return Stream.concat(
                        Stream.of(
                                "node",
                                "--node-id",
                                nodeId,
                                "--listen-addr=127.0.0.1:0",
                                "--gossip-interval=100ms",
                                "--phi-threshold=1000"),
                        Stream.of(more))
                .toArray(String[]::new);
    }
}
