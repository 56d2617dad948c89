/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests members that run as separate processes, on ephemeral loopback ports. */
@Timeout(600)
final class NodeIT {
    private static final Duration MAX_WAIT = Duration.ofSeconds(GossipProcess.MAX_WAIT_SECONDS);
    private static final String[] QUICK = {
        "--listen-addr", "127.0.0.1:0", "--gossip-interval", "100ms", "--phi-threshold", "1000"
    };

    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(MAX_WAIT).build();

    @Test
    void twoMembersFindEachOtherAndOneLeaves() {
        try (GossipProcess first = member("first");
                GossipProcess second =
                        member("second", "--seed", gossipAddress(first), "--service", "searcher", "--shard", "3")) {
            String members = membersUrl(first);
            String http = URI.create(membersUrl(second)).getAuthority();
            JsonNode both = awaitJson(
                    members,
                    json -> json.path("members").size() == 2
                            && json.at("/members/1/service/host").asText().equals(http));
            assertThat(both.at("/members/1/node_id").asText()).isEqualTo("second");
            assertThat(both.at("/members/1/service/type").asText()).isEqualTo("searcher");
            assertThat(both.at("/members/1/service/shard").asInt()).isEqualTo(3);

            awaitJson(
                    "http://" + http + "/members", json -> json.path("members").size() == 2);
            second.terminate();
            assertThat(second.exitStatus()).isZero();

            // The state "left" proves a graceful leave. A member that just stops is listed as dead.
            String other = members.replace("/members", "/api/v1/members?node_id=second");
            awaitJson(other, json -> json.at("/members/0/state").asText().equals("left"));
            assertThat(get(members).path("members").size()).isEqualTo(1);
        }
    }

    @Test
    void stopsCleanlyOnAnInterrupt() throws IOException {
        assumeFalse(ignoresSigint(), "this JVM was started with SIGINT ignored, as its children are then");
        try (GossipProcess member = member("interrupted")) {
            membersUrl(member);
            member.signal("INT");

            assertThat(member.exitStatus()).isZero();
        }
    }

    // A shell starts background jobs with SIGINT ignored, and the JVM inherits that.
    private static boolean ignoresSigint() throws IOException {
        Path status = Path.of("/proc/self/status");
        if (!Files.isReadable(status)) {
            return false;
        }
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("SigIgn:"))
                .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).strip(), 16) & 0b10) != 0);
    }

    @Test
    void writesInitialKeysInOrderBeforeServiceKeys() {
        try (GossipProcess member = member("keys", "--set", "z=1", "--set", "a=K\u00f6ln", "--set", "m=")) {
            JsonNode state = awaitJson(membersUrl(member).replace("/members", "/"), json -> true)
                    .at("/cluster_state/node_states/0/key_values");

            assertThat(state.at("/z/version").asInt()).isEqualTo(2); // after the mark of the initial keys
            assertThat(state.at("/a/version").asInt()).isEqualTo(3);
            assertThat(state.at("/a/value").asText()).isEqualTo("K\u00f6ln");
            assertThat(state.at("/m/version").asInt()).isEqualTo(4);
            assertThat(state.at("/service/version").asInt()).isGreaterThan(4);
        }
    }

    @Test
    void persistsKeysInExclusiveDataDirectory(@TempDir Path directory) {
        String data = directory.resolve("data").toString();
        String url;
        try (GossipProcess member = member("kept", "--data-dir", data)) {
            url = membersUrl(member).replace("/members", "");
            assertThat(get(url + "/set_kv?key=color&value=red").path("status").asBoolean())
                    .isTrue();

            CommandResult second = GossipProcess.run("", "node", "--listen-addr", "127.0.0.1:0", "--data-dir", data);

            assertThat(second.status()).isEqualTo(1);
            assertThat(second.err()).contains(data).contains("is in use").hasLineCount(1);
        } // killed
        try (GossipProcess member = member("kept", "--data-dir", data)) {
            JsonNode state = awaitJson(membersUrl(member).replace("/members", "/"), json -> true)
                    .at("/cluster_state/node_states/0/key_values");

            assertThat(state.at("/color/value").asText()).isEqualTo("red");
        }
    }

    @Test
    void rejectsInvalidInitialKeys() {
        for (String key : List.of("gossip:state=x", "\u00fc=1", "big=" + "x".repeat(40_000))) {
            CommandResult run = GossipProcess.run("", "node", "--listen-addr", "127.0.0.1:0", "--set", key);

            assertThat(run.status()).as(key.substring(0, 3)).isEqualTo(2);
            assertThat(run.err()).hasLineCount(1);
        }
    }

    @Test
    void reportsPortInUse() {
        try (GossipProcess first = member("owner")) {
            String gossip = gossipAddress(first);
            String web = membersUrl(first).replaceAll("http://|/members", "");

            CommandResult sameGossip =
                    GossipProcess.run("", "node", "--listen-addr", "127.0.0.1:0", "--gossip-addr", gossip);
            assertThat(sameGossip.status()).isEqualTo(1);
            assertThat(sameGossip.err()).contains(gossip).hasLineCount(1);

            CommandResult sameWeb = GossipProcess.run("", "node", "--listen-addr", web, "--gossip-addr", "127.0.0.1:0");
            assertThat(sameWeb.status()).isEqualTo(1);
            // Gossip has started, and logged that, before HTTP fails.
            assertThat(sameWeb.err().lines().filter(line -> !line.contains(" INFO ")))
                    .singleElement()
                    .asString()
                    .contains(web);
        }
    }

    private static GossipProcess member(String id, String... more) {
        List<String> args = new ArrayList<>(List.of("node", "--node-id", id));
        args.addAll(List.of(QUICK));
        args.addAll(List.of(more));
        return GossipProcess.start(args.toArray(String[]::new));
    }

    private static String gossipAddress(GossipProcess member) {
        return member.awaitOut("gossip +udp://(\\S+)");
    }

    private static String membersUrl(GossipProcess member) {
        return member.awaitOut("(http://\\S+/members)");
    }

    private JsonNode awaitJson(String url, Predicate<JsonNode> wanted) {
        long deadline = System.nanoTime() + MAX_WAIT.toNanos();
        JsonNode last = null;
        while (System.nanoTime() - deadline < 0) {
            last = get(url);
            if (wanted.test(last)) {
                return last;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        throw new AssertionError(url + " did not reach the expected state; last response: " + last);
    }

    private JsonNode get(String url) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url)).timeout(MAX_WAIT).build();
        try {
            return new ObjectMapper()
                    .readTree(http.send(request, HttpResponse.BodyHandlers.ofString())
                            .body());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(url, e);
        }
    }
}
