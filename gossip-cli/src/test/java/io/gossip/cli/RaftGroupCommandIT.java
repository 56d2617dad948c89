/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static io.gossip.cli.LocalNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.ConsistentData;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands, HTTP routes, health checks and meters for consistent data against real members. */
@Timeout(600)
final class RaftGroupCommandIT {
    private final Vertx vertx = Vertx.vertx();
    private final HttpClient client = HttpClient.newHttpClient();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private String url = "";

    @AfterEach
    void close() {
        await(vertx.close());
    }

    private GossipNode start(String nodeId, int expectedMembers, GossipNode... seedNodes) {
        GossipNodeOptions options = new LocalNode(vertx, nodeId).node.setExpectedMembers(expectedMembers);
        Stream.of(seedNodes)
                .forEach(
                        seedNode -> options.addSeedNode(seedNode.listenAddress().toString()));
        GossipNode node = await(GossipNode.start(vertx, options));
        await(ConsistentData.join(node));
        return node;
    }

    private void serve(GossipNode node) {
        await(vertx.deployVerticle(new GossipVerticle(new GossipOptions(), node).meterRegistry(meters)));
        GossipWebVerticle web = new GossipWebVerticle(new GossipWebOptions().setPort(0));
        await(vertx.deployVerticle(web));
        url = "http://127.0.0.1:" + web.actualPort();
    }

    private CommandResult group(String arguments) {
        return CommandResult.of(("group " + arguments + " --timeout 60s --url " + url).split(" ", -1));
    }

    private HttpResponse<String> send(String method, String path, String origin) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .header("Origin", origin)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }

    private static String doctor(String at) {
        return CommandResult.of("doctor", "--timeout", "60s", "--url", at).out();
    }

    private static long add(GossipNode node, long amount) {
        return await(await(ConsistentData.join(node)).counter("c").addAndGet(amount));
    }

    private static void awaitGroup(GossipNode node) {
        await(
                "its group works",
                () -> await(node.group().orElseThrow().status()).trouble() == null);
    }

    @Test
    void restartsGroupAfterLossOfQuorum(@TempDir Path directory) throws IOException {
        GossipNode one = start("one", 2);
        GossipNode two = start("two", 2, one);
        serve(one);
        await("it works", () -> group("status").status() == 0);
        add(one, 7);
        add(one, 0); // a follower applies an entry when it receives the next one
        assertThat(group("status").out()).contains("voters:  one, two\n", "refused: 0\n");
        assertThat(group("status").out()).contains("durable: no\n");
        assertThat(group("backup").err()).contains("no consistent-data-dir");

        await(two.abort());
        await("the outage has lasted", () -> group("status").err().contains("gossip group restart"));
        assertThat(group("counters").err()).contains("may be out of date", "no majority");
        await(one.reconfigure(one.options().setPhiThreshold(8)));
        await("it names the live voter", () -> group("status").out().contains("live:    one\n"));
        await("the doctor does too", () -> doctor(url).contains("(live voters: one; missing: two)"));
        String remedy = "'gossip group restart --url " + url + " --node one";
        Path token = Files.writeString(directory.resolve("token"), "t".repeat(32));
        assertThat(group("counters").err()).contains(remedy + "'");
        assertThat(group("status --token-file " + token).err()).contains(remedy + " --token-file " + token + "'");
        assertThat(group("status --token hidden").err())
                .contains(remedy + " --token TOKEN'")
                .doesNotContain("hidden");
        assertThat(CommandResult.of("doctor", "--timeout=60s", "--url=" + url, "--token-file=" + token)
                        .out())
                .contains(remedy + " --token-file " + token + "'")
                .doesNotContain("gossip remove");
        assertThat(doctor(url))
                .contains(
                        "one is a data member", "problem: the Raft group has no quorum", "missing: two", remedy + "'");
        assertThat(send("GET", "/health/group", url).statusCode()).isEqualTo(503);
        assertThat(send("GET", "/health/ready", url).statusCode()).isEqualTo(200);
        String restart = "/api/v1/group/restart?node_id=one";
        assertThat(send("POST", restart, "http://elsewhere.example").statusCode())
                .isEqualTo(403);
        assertThat(send("GET", restart, url).statusCode()).isEqualTo(405);
        assertThat(group("restart").err()).contains("--node");
        assertThat(group("restart --node two").err()).contains("this member is one");

        await(
                "it is restarted",
                () -> group("restart --node one")
                        .out()
                        .equals("restarted the Raft group on one, with its maps and counters\n"));
        await("it is healthy", () -> send("GET", "/health/group", url).statusCode() == 200);
        assertThat(add(one, 1)).isEqualTo(8);
        assertThat(group("restart --node one").err()).contains("nothing to restart");
    }

    @Test
    void doesNotShowARestartedMemberAsTheVoterThatItWas() {
        GossipNode one = start("one", 2);
        GossipNode two = start("two", 2, one);
        serve(one);
        await("both vote", () -> group("status").out().contains("voters:  one, two\n"));

        await(two.abort());
        await(GossipNode.start(
                vertx,
                new LocalNode(vertx, "two")
                        .node
                        .setGeneration(two.self().generation() + 1)
                        .addSeedNode(one.listenAddress().toString())));

        await("it has its generation", () -> group("status").out().contains("voters:  one, " + two.self() + "\n"));
    }

    @Test
    void startsAnEmptyGroupOnlyIfThatIsAllowed() {
        serve(start("one", 3));
        await("it names the flag", () -> group("restart --node one").err().contains("--allow-empty"));

        assertThat(group("restart --node one --allow-empty").out())
                .isEqualTo("restarted the Raft group on one, empty\n");
    }

    @Test
    void backsUpAndRestoresOnlyWithinItsDirectory(@TempDir Path parent) throws IOException {
        Path directory = parent.resolve("data");
        GossipNode one = await(GossipNode.start(
                vertx,
                new LocalNode(vertx, "one").node.setExpectedMembers(1).setConsistentDataDir(directory.toString())));
        await(ConsistentData.join(one));
        serve(one);
        awaitGroup(one);
        add(one, 7);
        assertThat(group("status").out()).contains("durable: yes\n").containsPattern("stored:  term \\d+, index \\d+");
        await(
                "it is measured",
                () -> meters.get("gossip.consistent.durable").gauge().value() == 1);

        Path backup = Path.of(group("backup").out().strip());
        assertThat(backup).hasParent(directory);
        add(one, 100);
        byte[] content = Files.readAllBytes(backup);
        Files.write(parent.resolve("backup"), content);
        Files.write(directory.resolve("backup-short"), Arrays.copyOf(content, content.length - 1));
        String restore = "restart --node one --from ";
        for (String other : List.of("../backup", "backup/../../backup", "lock", "raft.log")) {
            assertThat(group(restore + other).err()).contains("must be a file in this member's");
        }
        assertThat(group(restore + "backup-none").err()).contains("no such file");
        assertThat(group(restore + "backup-short").err())
                .contains("Cannot restore", "is damaged")
                .containsOnlyOnce("backup-short");
        assertThat(send("POST", "/api/v1/group/backup", "http://elsewhere.example")
                        .statusCode())
                .isEqualTo(403);
        assertThat(add(one, 0)).isEqualTo(107);

        assertThat(group(restore + backup.getFileName()).out())
                .startsWith("restarted the Raft group on one, from backup-");
        assertThat(add(one, 0)).isEqualTo(7);

        try (Stream<Path> files = Files.list(directory)) {
            Path former = files.map(Path::getFileName)
                    .filter(name -> name.toString().startsWith("raft.log.retired"))
                    .findAny()
                    .orElseThrow();
            assertThat(group(restore + former).status()).isZero();
        }
        assertThat(add(one, 0)).isEqualTo(107);
    }

    @Test
    void choosesOneOfTwoGroups() {
        GossipNode one = start("one", 1);
        GossipNode two = start("two", 1);
        serve(one);
        add(one, 10);
        add(two, 20);

        await(one.gossip(two.listenAddress()));
        await("the split is reported", () -> group("status").err().contains("two groups"));
        await("the other too", () -> await(two.group().orElseThrow().status()).isSplit());
        assertThatThrownBy(() -> add(one, 1)).hasMessageContaining("gossip group restart");
        await(
                "it is counted",
                () -> meters.get("gossip.consistent.refused").functionCounter().count() == 1);

        assertThat(group("restart --node one --json").out()).contains("\"data_kept\":true");
        awaitGroup(two);
        assertThat(add(two, 1)).isEqualTo(11);
        await(
                "it is shown",
                () -> meters.get("gossip.consistent.available").gauge().value() == 1);
    }

    @Test
    void listsLocksMapsAndCountersAtAMemberThatDoesNotVote() {
        GossipNode one = start("one", 1);
        List<GossipNode> nodes = List.of(one, start("two", 1, one), start("three", 1, one));
        await(
                "three vote",
                () -> await(one.group().orElseThrow().status()).voters().size() == 3);
        GossipNode four = start("four", 1, one);
        serve(four);
        awaitGroup(four);
        ConsistentData data = await(ConsistentData.join(nodes.get(1)));
        long token = await(data.lock("door\u001b[2J", Duration.ofMinutes(1))).token();
        await(ConsistentData.join(four)).lock("door\u001b[2J", Duration.ofMinutes(10));
        await(data.map("orders").put("secret-key", "secret-value"));
        await(Future.all(IntStream.range(0, 1_200)
                .mapToObj(i -> data.counter("c&%04d".formatted(i)).addAndGet(987_654_321))
                .toList()));

        await(
                "the waiter is listed",
                () -> group("locks")
                        .out()
                        .matches("NAME +HOLDER +TOKEN +WAITERS\ndoor\\\\u001b\\[2J +two +" + token + " +1\n"));
        assertThat(group("maps").out()).matches("NAME +ENTRIES +BYTES\norders +1 +4\\d\\d\n");
        assertThat(group("counters --limit 5000").out().lines()).hasSize(1_201).doesNotHaveDuplicates();
        CommandResult page = group("counters --prefix c&11 --after c&1100 --limit 1");
        assertThat(page.out()).isEqualTo("NAME    BYTES\nc&1101  206\n");
        assertThat(page.err()).contains("more counters follow");
        assertThat(group("maps --json").out() + group("counters --json").out())
                .contains("orders", "c&0000")
                .doesNotContain("secret", "987654321");
        // Only the leader knows the lag, and a stall can cause an election.
        Waiting.untilAsserted(
                Duration.ofSeconds(Waiting.TIMEOUT_SECONDS),
                Duration.ofMillis(100),
                () -> assertThat(group("summary").out())
                        .contains("locks:    1\n", "counters: 1200\n")
                        .containsPattern("bytes: +\\d+ of \\d+\n")
                        .containsPattern("leader +0 +0 ms\n")
                        .containsPattern("voter +\\d+ +\\d+ ms\n")
                        .doesNotContain("four"));
        assertThat(group("locks --limit 0").status()).isEqualTo(2);
        assertThat(group("locks --prefix " + "x".repeat(201)).err()).contains("'prefix' may have at most 200");
        assertThat(send("GET", "/api/v1/consistent/locks?limit=1001", url).statusCode())
                .isEqualTo(400);
    }

    @Test
    void measuresTheSizeOfTheStateWithoutItsNames() {
        GossipNode one = start("one", 1);
        serve(one);
        await(await(ConsistentData.join(one)).counter("alice").incrementAndGet());

        await(
                "it is measured",
                () -> meters.get("gossip.consistent.used.bytes").gauge().value() == 205);
        assertThat(meters.get("gossip.consistent.limit.bytes").gauge().value())
                .isEqualTo((double) one.options().getMaxConsistentBytes());
        assertThat(meters.getMeters())
                .noneMatch(meter -> meter.getId().toString().contains("alice"));
    }

    @Test
    void saysWhyNothingCanBeListed() {
        serve(start("one", 3));

        assertThat(group("locks").err()).contains("Cannot list consistent data", "not bootstrapped");
        assertThat(send("GET", "/api/v1/consistent", url).statusCode()).isEqualTo(503);
    }

    @Test
    void reportsMemberWithoutConsistentData() {
        url = new LocalNode(vertx, "plain").start().url();
        assertThat(group("status").err()).contains("does not use consistent data");
        assertThat(group("locks").err()).contains("does not use consistent data");
        assertThat(group("restart --node plain").err()).contains("does not use consistent data");
        assertThat(CommandResult.of("group").status()).isEqualTo(2);
    }
}
