/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.gossip.testkit.CredentialFiles;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Changes the configuration file of a running member process. */
@Timeout(600)
final class ReloadIT {
    private static final Duration MAX_WAIT = Duration.ofSeconds(GossipProcess.MAX_WAIT_SECONDS);
    private static final String OLD_TOKEN = "the-old-token-of-the-test";
    private static final String NEW_TOKEN = "the-new-token-of-the-test";

    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(MAX_WAIT).build();

    @TempDir
    Path directory = Path.of("unset");

    @Test
    void appliesReloadableSettingsUnderTraffic() throws IOException {
        write("tokens", OLD_TOKEN + "\n");
        write("gossip.yaml", "gossip-interval: 100ms\n" + HIGH_PHI_THRESHOLD + REST);
        try (GossipProcess first = GossipProcess.start(
                        Map.of("GOSSIP_FANOUT", "2", "GOSSIP_PORT", "tcp://10.0.0.1:7280", "GOSSIP_FANUOT", "1"),
                        "node",
                        "--config",
                        file("gossip.yaml").toString());
                GossipProcess second = GossipProcess.start(
                        "node",
                        "--node-id",
                        "second",
                        "--listen-addr",
                        "127.0.0.1:0",
                        "--gossip-interval",
                        "100ms",
                        "--phi-threshold",
                        "1000",
                        "--seed",
                        first.awaitOut("gossip +udp://(\\S+)"))) {
            String url = first.awaitOut("(http://\\S+)/members");
            String secondGossip = second.awaitOut("gossip +udp://(\\S+)");
            String secondUrl = second.awaitOut("(http://\\S+)/members");
            LocalNode.await("both are live", () -> liveCount(url, OLD_TOKEN) == 2 && liveCount(secondUrl, "") == 2);
            List<String> appliedByRequest = new ArrayList<>();
            try (Traffic traffic = new Traffic(List.of(url, secondUrl))) {
                assertThat(first.errSoFar()).doesNotContain(" DEBUG ");

                // Change all reloadable settings at once, and one setting that needs a restart.
                write("gossip.yaml", """
                        gossip-interval: 200ms
                        seed: ["%s"]
                        phi-threshold: 900
                        max-members: 50
                        service: storage
                        shard: 3
                        cluster-id: another
                        fanout: 5
                        """.formatted(secondGossip) + REST.replace("info", "debug,ROOT=debug"));
                LocalNode.await(
                        "the new seed node is applied",
                        () -> seedNodes(url, OLD_TOKEN).contains(secondGossip));
                LocalNode.await(
                        "the new service is applied",
                        () -> get(secondUrl + "/members", "")
                                .at("/members/0/service/type")
                                .asText()
                                .equals("storage"));

                write("tokens", OLD_TOKEN + "\n" + NEW_TOKEN + "\n");
                LocalNode.await("the new token is accepted", () -> status(url + "/members", NEW_TOKEN) == 200);
                write("tokens", NEW_TOKEN + "\n");
                LocalNode.await("the old token is refused", () -> status(url + "/members", OLD_TOKEN) == 401);
                traffic.token = NEW_TOKEN;

                write("gossip.yaml", "gossip-interval: soon\n" + REST);
                HttpResponse<String> refused = reload(url);
                assertThat(refused.statusCode()).isEqualTo(422);
                assertThat(refused.body()).contains("gossip.yaml:1: gossip-interval: expected a duration");
                assertThat(seedNodes(url, NEW_TOKEN)).contains(secondGossip);

                write(
                        "gossip.yaml",
                        "gossip-interval: 100ms\nnode-id: renamed\n" + HIGH_PHI_THRESHOLD
                                + REST.replace("node-id: first", ""));
                JsonNode report = json(reload(url).body());
                report.required("applied").forEach(key -> appliedByRequest.add(key.asText()));
                assertThat(report.path("need_restart")).hasToString("[\"node-id\"]");
                assertThat(traffic.stop()).isEmpty();
            }
            assertThat(liveCount(url, NEW_TOKEN)).isEqualTo(2);
            first.terminate();
            assertThat(first.exitStatus()).isZero();
            List<String> applied = lastAppliedKeys(first.err());
            assertThat(applied)
                    .contains("gossip-interval", "seed", "service", "log")
                    .doesNotContain("fanout");
            // If the member polled its files before the request arrived, nothing was left to apply.
            assertThat(appliedByRequest).isIn(applied, List.of());
            assertThat(first.err())
                    .contains(" DEBUG ")
                    .contains("Ignoring unknown environment variable GOSSIP_FANUOT")
                    .doesNotContain("GOSSIP_PORT")
                    .containsPattern("Configuration reload rejected.*gossip-interval: expected a duration")
                    .contains("Configuration changes that need a restart: cluster-id")
                    .doesNotContain(OLD_TOKEN)
                    .doesNotContain(NEW_TOKEN);
        }
    }

    @Test
    void invalidFileIsLoggedOnceWhileATokenFileChanges() throws IOException {
        write("tokens", NEW_TOKEN);
        write("gossip.yaml", REST);
        try (GossipProcess member =
                GossipProcess.start("node", "--config", file("gossip.yaml").toString())) {
            String url = member.awaitOut("(http://\\S+)/members");
            write("gossip.yaml", REST + "seed: {a: 1}\n");
            member.awaitErr("nothing was changed");
            // Trigger another reload while the file still has the same error.
            write("tokens", OLD_TOKEN);
            LocalNode.await("the token file is applied", () -> status(url + "/members", OLD_TOKEN) == 200);
            assertThat(status(url + "/members", NEW_TOKEN)).isEqualTo(401);
            write("gossip.yaml", REST + "seed: [\"127.0.0.1:1\"]\n");
            member.awaitErr("Configuration reloaded, applied: seed");
            member.terminate();
            assertThat(member.exitStatus()).isZero();
            assertThat(member.err().lines().filter(line -> line.contains("nothing was changed")))
                    .singleElement()
                    .asString()
                    .contains("gossip.yaml:5: seed: expected a list");
        }
    }

    @Test
    void reloadsOnSighup() throws Exception {
        write("gossip.yaml", "node-id: first\nlisten-addr: 127.0.0.1:0\n");
        try (GossipProcess member =
                GossipProcess.start("node", "--config", file("gossip.yaml").toString())) {
            String url = member.awaitOut("(http://\\S+)/members");
            for (int times = 1; times <= 2; times++) {
                member.signal("HUP");
            }
            member.awaitErr("Received SIGHUP, reloading the configuration");
            assertThat(status(url + "/members", "")).isEqualTo(200);
            member.terminate();
            assertThat(member.exitStatus()).isZero();
            assertThat(member.err()).doesNotContain("SIGHUP does not reload");
        }
    }

    @Test
    void saysThatItIgnoresSighupUnderNohup() throws Exception {
        try (GossipProcess member = GossipProcess.startWithNohup("node", "--listen-addr", "127.0.0.1:0")) {
            member.awaitErr("SIGHUP does not reload the configuration");
        }
    }

    /** A stalled machine must not cause false positives. */
    private static final String HIGH_PHI_THRESHOLD = "phi-threshold: 1000\n";

    private static final String REST = """
            node-id: first
            listen-addr: 127.0.0.1:0
            write-token-file: tokens
            log: info
            """;

    /** Requests the member list continuously, and records every response that does not list both members as live. */
    private final class Traffic implements AutoCloseable {
        private final List<String> failures = new ArrayList<>();
        private final AtomicBoolean stopped = new AtomicBoolean();
        private final Thread thread;
        private volatile String token = OLD_TOKEN;

        Traffic(List<String> urls) {
            thread = new Thread(() -> run(urls), "traffic");
            thread.setUncaughtExceptionHandler((ended, failure) -> failures.add(failure + ": " + failure.getCause()));
            thread.start();
        }

        private void run(List<String> urls) {
            while (!stopped.get() && failures.size() < 10) {
                for (String url : urls) {
                    String with = token;
                    HttpResponse<String> response =
                            send(request(url + "/members", with).build());
                    boolean rotated = response.statusCode() == 401 && with.equals(OLD_TOKEN);
                    if (!rotated && (response.statusCode() != 200 || !bothAlive(response.body()))) {
                        failures.add(url + " " + response.statusCode() + " " + response.body());
                    }
                }
            }
        }

        List<String> stop() {
            stopped.set(true);
            try {
                thread.join(MAX_WAIT.toMillis());
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            return failures;
        }

        @Override
        public void close() {
            stop();
        }
    }

    private static List<String> lastAppliedKeys(String log) {
        String prefix = "Configuration reloaded, applied: ";
        String rest = log.substring(log.lastIndexOf(prefix) + prefix.length());
        return List.of(rest.lines().findFirst().orElseThrow().split(", "));
    }

    private static boolean bothAlive(String body) {
        return json(body).path("members").size() == 2;
    }

    private int liveCount(String url, String token) {
        return get(url + "/members", token).path("members").size();
    }

    private String seedNodes(String url, String token) {
        return get(url + "/api/v1/node", token).path("seed_nodes").toString();
    }

    private HttpResponse<String> reload(String url) {
        return send(request(url + "/api/v1/reload", NEW_TOKEN)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build());
    }

    private int status(String url, String token) {
        return send(request(url, token).build()).statusCode();
    }

    private JsonNode get(String url, String token) {
        return json(send(request(url, token).build()).body());
    }

    private static HttpRequest.Builder request(String url, String token) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).timeout(MAX_WAIT);
        return token.isEmpty() ? request : request.header("Authorization", "Bearer " + token);
    }

    private HttpResponse<String> send(HttpRequest request) {
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(request.uri().toString(), e);
        }
    }

    private static JsonNode json(String text) {
        try {
            return new ObjectMapper().readTree(text);
        } catch (IOException e) {
            throw new AssertionError(text, e);
        }
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    /** Replaces a file atomically, as editors and configuration tools do. */
    private void write(String name, String text) throws IOException {
        CredentialFiles.write(file(name), text);
    }
}
