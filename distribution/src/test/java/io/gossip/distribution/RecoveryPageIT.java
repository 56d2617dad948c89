/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static io.gossip.testkit.Waiting.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.CommandTreeBuilder;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cluster.GossipClusterManager;
import io.gossip.consistent.ConsistentData;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.group.GroupStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Causes each outage of the recovery page among cluster managers on the loopback, and runs the page's commands. Only their addresses
 * and the directory of the backups are replaced. Each must print what the page shows, and keep the data that the page promises.
 */
@Timeout(1_200)
class RecoveryPageIT {
    private static final String BACKUPS = "/backups";
    private static final String BACKUP = "backup-20261230T120000.000Z";
    private static final Duration TIMEOUT = Duration.ofSeconds(Waiting.TIMEOUT_SECONDS);

    private final Map<String, ConsoleBlock> blocks =
            ConsoleBlock.allIn(SourceTree.read(SourceTree.path("docs/operations/recovery.md")));
    private final Set<String> shown = new TreeSet<>();
    private final List<Integer> gossipPorts = ports();
    private final List<Integer> adminPorts = ports();
    private final Map<Integer, Member> running = new TreeMap<>();
    private final int[] volumes = new int[3];
    private boolean isDurable = true;

    @TempDir
    Path disks;

    @TempDir
    Path backups;

    private record Member(Vertx vertx, GossipNode node) {}

    private record Result(int status, String text) {}

    private static List<Integer> ports() {
        return Stream.generate(FreePorts::next).limit(3).toList();
    }

    @AfterEach
    void crashAll() {
        crash(running.keySet().stream().mapToInt(member -> member).toArray());
    }

    @Test
    void theCommandsPrintWhatThePageShows() throws IOException {
        takeABackup();
        loseDisks();
        loseMachines();
        chooseBetweenTwoGroups();
        restoreIntoANewCluster();
        recoverInMemory();

        assertThat(shown).containsExactlyInAnyOrderElementsOf(blocks.keySet());
    }

    private void takeABackup() throws IOException {
        start(0);
        await("not-bootstrapped");
        start(1, 2);
        await("healthy");
        add(7);
        run("backup");
        try (Stream<Path> files = Files.list(backups)) {
            Files.move(files.findAny().orElseThrow(), backups.resolve(BACKUP));
        }
        run("inspect");
        run("local-backup");
        add(100);
    }

    private void loseDisks() {
        loseWithDisk(2);
        start(2);
        await("one-lost-disk");
        awaitThreeVoters();

        crash(1, 2);
        await("awaited");
        run("stale-export");
        start(1, 2);
        await("healthy");
        assertThat(count()).isEqualTo(107);

        awaitThreeVoters();
        loseWithDisk(1, 2);
        await("two-lost-disks-status");
        run("two-lost-disks-restart");
        start(1, 2);
        await("two-lost-disks-result");
        assertThat(count()).isEqualTo(107);
    }

    /** Seed nodes on the loopback never hold a member, so a seed source that fails stands in for the silence of lost machines. */
    private void loseMachines() {
        awaitThreeVoters();
        loseWithDisk(1, 2);
        crash(0);
        Future<Member> survivor = launch(options(0).setSeedSource(vertx -> Future.failedFuture("no answer")));
        await("held-doctor");
        await("two-lost-disks-status");
        assertThat(survivor.isComplete()).isFalse();
        run("two-lost-disks-restart");
        running.put(0, result(survivor));
        assertThat(count()).isEqualTo(107);
        start(1, 2);
        await("two-lost-disks-result");
    }

    private void chooseBetweenTwoGroups() {
        awaitThreeVoters();
        crash(0, 1, 2);
        volumes[1]++;
        volumes[2]++;
        start(1, 2);
        Waiting.until(() -> status(1).trouble() == null, () -> status(1));
        start(0);
        await("parked-status");
        assertThat(execute("stale-export", 0).text).contains("counters: 1\n");
        run("parked-restart");
        await("healthy");
        assertThat(count()).isEqualTo(107);
    }

    private void restoreIntoANewCluster() throws IOException {
        loseWithDisk(0, 1, 2);
        start(0, 1, 2);
        await("healthy");
        assertThat(count()).isZero();
        String empty = status(0).group();
        for (int member : running.keySet()) { // the leader may change at any time
            Files.copy(backups.resolve(BACKUP), directory(member).resolve(BACKUP));
        }
        run("restore", this::leader);
        // The other voters continue the empty group until they hear of the new one.
        Waiting.until(() -> !Objects.equals(status(0).group(), empty), () -> status(0));
        await("healthy");
        assertThat(count()).isEqualTo(7);
    }

    private void recoverInMemory() {
        crashAll();
        isDurable = false;
        start(0, 1, 2);
        awaitThreeVoters();
        add(3);
        awaitThreeVoters();
        crash(1, 2);
        run("memory-restart");
        assertThat(count()).isEqualTo(3);

        // No member has a log, and too few run for a bootstrap.
        crashAll();
        start(0);
        run("empty-restart");
        assertThat(count()).isZero();
    }

    private Path directory(int member) {
        return disks.resolve("shop-" + member + "-" + volumes[member]);
    }

    private void start(int... members) {
        List<Future<Member>> started = IntStream.of(members)
                .mapToObj(member -> launch(options(member)))
                .toList();
        IntStream.range(0, members.length).forEach(i -> running.put(members[i], result(started.get(i))));
    }

    private GossipNodeOptions options(int member) {
        return new GossipNodeOptions()
                .setClusterId("shop-production")
                .setNodeId("shop-" + member)
                .setListenAddress("127.0.0.1:" + gossipPorts.get(member))
                .setSeedNodes(
                        gossipPorts.stream().map(port -> "127.0.0.1:" + port).toList())
                .setAdminAddress("127.0.0.1:" + adminPorts.get(member))
                .setExpectedMembers(3)
                .setConsistentDataDir(isDurable ? directory(member).toString() : null)
                .setBackupDownload(true)
                .setPhiThreshold(1_000);
    }

    private static Future<Member> launch(GossipNodeOptions options) {
        GossipClusterManager manager = new GossipClusterManager(options);
        return Vertx.builder()
                .withClusterManager(manager)
                .buildClustered()
                .map(vertx -> new Member(vertx, Objects.requireNonNull(manager.node())));
    }

    private void crash(int... members) {
        List<Member> crashed = IntStream.of(members).mapToObj(running::remove).toList();
        result(Future.all(crashed.stream().map(member -> member.node.abort()).toList()));
        crashed.forEach(member -> result(member.vertx.close()));
        running.values().forEach(survivor -> awaitDeaths(survivor.node, crashed));
    }

    /** The phi threshold is so high that only the life line can detect them. */
    private static void awaitDeaths(GossipNode survivor, List<Member> crashed) {
        for (Member member : crashed) {
            Waiting.untilPasses(
                    TIMEOUT, () -> assertThat(result(survivor.liveNodes())).doesNotContain(member.node.self()));
        }
    }

    private void loseWithDisk(int... members) {
        crash(members);
        IntStream.of(members).forEach(member -> volumes[member]++);
    }

    private ConsistentData data(int member) {
        return ConsistentData.of(Objects.requireNonNull(running.get(member)).vertx);
    }

    private GroupStatus status(int member) {
        return result(data(member).status());
    }

    private int leader() {
        String leader = status(0).leader();
        assertThat(leader).as("the leader").isNotNull();
        return Integer.parseInt(Objects.requireNonNull(leader).substring("shop-".length()));
    }

    /** Waits until each member is a voter with the whole log, so that the next fault loses only what it is meant to. */
    private void awaitThreeVoters() {
        Waiting.untilPasses(TIMEOUT, () -> {
            for (int member = 0; member < 3; member++) {
                assertThat(status(member).isVoter()).isTrue();
                assertThat(status(member).voters()).containsExactly("shop-0", "shop-1", "shop-2");
            }
            assertThat(result(data(0).directory().summary()).replicas())
                    .hasSize(3)
                    .allSatisfy(replica -> assertThat(replica.lag()).isZero());
        });
    }

    private void add(long amount) {
        result(data(0).counter("invoices").addAndGet(amount));
    }

    private long count() {
        Waiting.until(() -> status(0).trouble() == null, () -> status(0));
        return result(data(0).counter("invoices").get());
    }

    /** Repeats a command that only reads, until it prints what the page shows. */
    private void await(String name) {
        Waiting.untilAsserted(TIMEOUT, Duration.ofMillis(250), () -> check(name, execute(name, 0)));
    }

    private void run(String name) {
        run(name, () -> 0);
    }

    /** Runs a command at a member in place of {@code shop-0}. Only a refusal, which changes nothing, is repeated. */
    private void run(String name, IntSupplier at) {
        Result[] last = new Result[1];
        Waiting.untilAsserted(TIMEOUT, Duration.ofMillis(250), () -> {
            last[0] = execute(name, at.getAsInt());
            assertThat(last[0].status).as(last[0].text).isZero();
        });
        check(name, last[0]);
    }

    private void check(String name, Result result) {
        assertThat(block(name).shows(result.text))
                .withFailMessage(
                        "The block %s shows:%n%s%nbut the command prints:%n%s",
                        name, String.join("\n", block(name).output()), result.text)
                .isTrue();
        shown.add(name);
    }

    private ConsoleBlock block(String name) {
        return Objects.requireNonNull(blocks.get(name), () -> "the page has no block " + name);
    }

    private Result execute(String name, int at) {
        String[] arguments = block(name).arguments().stream()
                .map(word -> word.replace("shop-0:7380", "127.0.0.1:" + adminPorts.get(at))
                        .replace("shop-0", "shop-" + at)
                        .replace(BACKUPS, backups.toString()))
                .toArray(String[]::new);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int status = CommandTreeBuilder.create(new CommandStreams(
                        InputStream.nullInputStream(),
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8)))
                .execute(arguments);
        String text = out.toString(UTF_8) + err.toString(UTF_8);
        return new Result(status, text.replace(backups.toString(), BACKUPS).replace("shop-" + at, "shop-0"));
    }
}
