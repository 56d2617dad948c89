/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static io.gossip.cli.LocalNode.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.consistent.ConsistentData;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.transport.GossipNode;
import io.gossip.web.AccessToken;
import io.gossip.web.GossipRouter;
import io.gossip.web.TokenRole;
import io.gossip.web.WebAccess;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Downloads, checks and restores backups, with real members on the loopback. */
@Timeout(600)
final class BackupCommandIT {
    private static final String ROUTE = "/api/v1/group/backup/download";
    private static final String READER = "r".repeat(32);
    private static final String WRITER = "w".repeat(32);
    private static final Path GOLDEN = Path.of("../gossip-consistent/src/test/resources");

    private final Vertx vertx = Vertx.vertx();
    private final NetClient upstream = vertx.createNetClient();
    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    Path disks;

    @TempDir
    Path backups;

    private record Member(LocalNode local, GossipNode node, ConsistentData data, MeterRegistry meters) {
        String url() {
            return local.url();
        }

        long add(long amount) {
            return await(data.counter("c").addAndGet(amount));
        }

        double lastBackupSeconds() {
            return meters.get("gossip.consistent.backup.timestamp.seconds")
                    .gauge()
                    .value();
        }
    }

    @AfterEach
    void close() {
        await(vertx.close());
    }

    /** Starts a member of the cluster {@code shop}, which has a directory and allows downloads unless it is changed. */
    private Member start(String name, Consumer<LocalNode> change, Member... seeds) {
        LocalNode local = new LocalNode(vertx, name);
        local.node
                .setClusterId("shop")
                .setExpectedMembers(1)
                .setBackupDownload(true)
                .setConsistentDataDir(disks.resolve(name).toString());
        Stream.of(seeds)
                .forEach(
                        seed -> local.node.addSeedNode(seed.node.listenAddress().toString()));
        change.accept(local);
        GossipNode node = await(GossipNode.start(vertx, local.node));
        ConsistentData data = await(ConsistentData.join(node));
        MeterRegistry meters = new SimpleMeterRegistry();
        await(vertx.deployVerticle(
                new GossipVerticle(new GossipOptions().setAddressPrefix(name), node).meterRegistry(meters)));
        await("its group works", () -> await(data.status()).trouble() == null);
        return new Member(local.startWeb(), node, data, meters);
    }

    private Member start(String name, Member... seeds) {
        return start(name, unchanged -> {}, seeds);
    }

    private static CommandResult group(String url, String arguments) {
        return CommandResult.of(("group " + arguments + " --timeout 60s --url " + url).split(" ", -1));
    }

    private CommandResult download(String url, String... options) {
        return group(url, ("backup --output " + backups.resolve("latest") + " " + String.join(" ", options)).strip());
    }

    private static CommandResult inspect(Path file) {
        return CommandResult.of("group", "inspect", file.toString());
    }

    private CommandResult restore(Member member, Path file) throws IOException {
        String name = member.node.self().nodeId();
        String copy = "backup-" + file.getFileName();
        Files.copy(file, disks.resolve(name).resolve(copy));
        return group(member.url(), "restart --node " + name + " --from " + copy);
    }

    private HttpResponse<String> send(String method, String url, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + ROUTE))
                .header("Authorization", "Bearer " + WRITER)
                .method(method, HttpRequest.BodyPublishers.noBody());
        return client.sendAsync(
                        (headers.length == 0 ? request : request.headers(headers)).build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
    }

    private String serve(Handler<HttpServerRequest> handler) {
        return "http://127.0.0.1:"
                + await(vertx.createHttpServer().requestHandler(handler).listen(0, "127.0.0.1"))
                        .actualPort();
    }

    private String mount(String name) {
        Router application = Router.router(vertx);
        application
                .route("/ops/*")
                .subRouter(GossipRouter.builder(vertx)
                        .addressPrefix(name)
                        .allowedHosts("localhost")
                        .readers(WebAccess.anyone())
                        .writers(WebAccess.tokens(WRITER))
                        .build());
        return serve(application) + "/ops";
    }

    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void downloadsChecksAndRestoresIntoAnotherCluster() throws IOException {
        Member one = start("one");
        one.add(7);
        await(one.data.map("orders").put("key", "value"));
        List<String> before = names(disks.resolve("one"));
        Path file = Files.writeString(backups.resolve("latest"), "an earlier backup");
        assertThat(one.lastBackupSeconds()).isZero();

        CommandResult saved = download(one.url());

        assertThat(saved.err()).isEmpty();
        String bytes = "bytes:    " + await(one.data.directory().summary()).bytes() + "\n";
        for (CommandResult report : List.of(saved, inspect(file))) {
            assertThat(report.status()).isZero();
            assertThat(report.out())
                    .contains("kind:     backup\ncluster:  shop\n", "maps:     1\nentries:  1\ncounters: 1\n" + bytes)
                    .containsPattern("time: +\\S+Z \\(\\d+ \\w+ ago\\)\n");
        }
        assertThat(names(backups)).containsExactly("latest");
        assertThat(names(disks.resolve("one"))).isEqualTo(before);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        await("it is measured", () -> one.lastBackupSeconds() > 0);
        assertThat(inspect(disks.resolve("one")).out())
                .contains("kind:     log\ncluster:  shop\n", "position: term ", bytes);

        JsonObject named = new JsonObject(
                group(one.url(), "backup --json --output " + backups).out());
        assertThat(Path.of(named.getString("file")).getFileName().toString()).matches("backup-\\d{8}T.*Z");
        assertThat(named.getLong("entries")).isEqualTo(1);

        CommandResult own = restore(one, file);
        assertThat(own.out()).contains("\nthe backup was taken from the cluster shop at ", " ago)\n");
        assertThat(own.err()).isEmpty();
        Member other = start("other", local -> local.node.setClusterId("staging"));
        CommandResult foreign = restore(other, file);
        assertThat(foreign.status()).isZero();
        assertThat(foreign.err()).contains("warning: the backup is from another cluster");
        assertThat(other.add(0)).isEqualTo(7);
        assertThat(await(other.data.map("orders").get("key"))).isEqualTo("value");
    }

    @Test
    void isOffAtServersAndMountsByDefault() throws IOException {
        Member one = start(
                "one",
                local -> local.node.setBackupDownload(
                        new GossipOptions().getNode().isBackupDownload()));

        for (String url : List.of(one.url(), mount("one"))) {
            assertThat(download(url, "--token", WRITER).err()).contains("403", "GOSSIP_BACKUP_DOWNLOAD");
            assertThat(download(url, "--token", WRITER, "--allow-stale").err()).contains("403");
        }
        assertThat(names(backups)).isEmpty();
    }

    @Test
    void needsTheRightToWriteAtServersAndMounts() {
        Member one = start("one", local -> {
            local.node.setConsistentDataDir(null);
            local.web
                    .getSecurity()
                    .setTokens(
                            List.of(new AccessToken(READER, TokenRole.READ), new AccessToken(WRITER, TokenRole.WRITE)));
        });

        assertThat(download(one.url(), "--token", READER).err()).contains("403");
        for (String url : List.of(one.url(), mount("one"))) {
            assertThat(download(url).err()).contains("401");
            assertThat(send("GET", url).statusCode()).isEqualTo(405);
            assertThat(send("POST", url, "Origin", "http://elsewhere.example").statusCode())
                    .isEqualTo(403);
            await("it is sent", () -> download(url, "--token", WRITER).status() == 0);
            await("it is sent over HTTP/2, and must not be cached", () -> {
                HttpResponse<String> response = send("POST", url);
                return response.body().startsWith("GOSSIPBK")
                        && response.headers().allValues("Cache-Control").equals(List.of("no-store"));
            });
        }
    }

    @Test
    void findsAVoterBehindALoadBalancerAndNamesOneOtherwise() {
        Member one = start("one");
        start("two", one);
        Member three = start("three", one);
        await(
                "three vote",
                () -> await(three.data.status()).voters().size() == 3
                        && await(three.data.status()).isVoter());
        Member four = start("four", local -> local.node.setBackupDownload(false), one);
        one.add(1);
        AtomicInteger connections = new AtomicInteger();
        int balancer = await(vertx.createNetServer()
                        .connectHandler(socket -> {
                            Member chosen = connections.incrementAndGet() % 3 == 0 ? three : four;
                            socket.pause();
                            upstream.connect(chosen.local.port(), "127.0.0.1").onSuccess(member -> {
                                socket.pipeTo(member);
                                member.pipeTo(socket);
                            });
                        })
                        .listen(0, "127.0.0.1"))
                .actualPort();

        assertThat(download("127.0.0.1:" + balancer).out()).contains("counters: 1\n");
        assertThat(connections).hasValue(3);
        assertThat(download(four.url()).err()).contains("not a voter", "--url 127.0.0.1:" + one.local.port());
    }

    @Test
    void exportsWithoutAQuorumOnlyOnRequest() throws IOException {
        Member one = start("one");
        Member two = start("two", one);
        await("both vote", () -> await(one.data.status()).voters().size() == 2);
        one.add(7);
        await(two.node.abort());

        assertThat(download(one.url()).err()).contains("no quorum", "--allow-stale");
        assertThat(names(backups)).isEmpty();
        CommandResult stale = download(one.url(), "--allow-stale");

        assertThat(stale.status()).isZero();
        assertThat(stale.err()).contains("warning", "may be outdated");
        assertThat(inspect(backups.resolve("latest")).err()).contains("may be outdated");
        assertThat(one.lastBackupSeconds()).isZero();
        Member fresh = start("fresh");
        assertThat(restore(fresh, backups.resolve("latest")).out()).contains("without a quorum");
        assertThat(fresh.add(0)).isEqualTo(7);
    }

    @Test
    void aStalledClientBlocksOnlyOtherDownloadsAndOnlyUntilItIsGone() throws IOException {
        Member one = start("one");
        String value = "x".repeat(400_000);
        await(Future.all(IntStream.range(0, 30)
                .mapToObj(key -> one.data.map("m").put(key, value))
                .toList()));

        try (Socket stalled = new Socket()) {
            stalled.setReceiveBufferSize(4_096);
            stalled.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), one.local.port()));
            stalled.getOutputStream()
                    .write(("POST " + ROUTE + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(US_ASCII));
            assertThat(stalled.getInputStream().readNBytes(12))
                    .asString(US_ASCII)
                    .isEqualTo("HTTP/1.1 200");

            assertThat(download(mount("one"), "--token", WRITER).err()).contains("409", "another download");
            assertThat(one.lastBackupSeconds()).isZero();
            await(one.data.restore(await(one.data.backup())));
        }
        await("the next is admitted", () -> download(one.url()).out().contains("entries:  30\n"));
    }

    @Test
    void aBrokenDownloadLeavesOnlyTheEarlierFile() throws IOException {
        byte[] whole = Files.readAllBytes(GOLDEN.resolve("golden-backup-1.bin"));
        byte[] cut = Arrays.copyOf(whole, whole.length - 1);
        byte[] changed = whole.clone();
        changed[whole.length - 1] ^= 1;
        assertThat(download(serving(whole, whole.length)).status()).isZero();

        assertThat(download(serving(cut, whole.length)).err()).contains("broke off");
        for (byte[] invalid :
                List.of(cut, changed, new byte[0], Files.readAllBytes(GOLDEN.resolve("golden-log-1.bin")))) {
            CommandResult result = download(serving(invalid, invalid.length));
            assertThat(result.status()).isEqualTo(1);
            assertThat(result.err()).contains("not a valid backup");
        }
        assertThat(download(serve(request -> request.response().end("<html>"))).err())
                .contains("not a gossip member");
        assertThat(download(serve(
                                request -> request.response().setStatusCode(404).end()))
                        .err())
                .contains("whose version supports this command");

        assertThat(names(backups)).containsExactly("latest");
        assertThat(backups.resolve("latest")).hasBinaryContent(whole);
    }

    private String serving(byte[] body, int announcedLength) {
        return serve(request -> request.response()
                .putHeader("Content-Type", "application/octet-stream")
                .putHeader("Content-Length", String.valueOf(announcedLength))
                .write(Buffer.buffer(body))
                .onComplete(written -> request.connection().close()));
    }

    @Test
    void rejectsAnOutputThatCannotHoldABackupBeforeItAsks() {
        String url = serve(request -> request.response().setStatusCode(500).end());

        assertThat(group(url, "backup --output " + backups.resolve("absent/file"))
                        .err())
                .contains("does not exist");
        assertThat(group(url, "backup --output " + backups.resolve("absent") + "/")
                        .err())
                .contains("does not exist");
        assertThat(group(url, "backup --output -").status()).isEqualTo(2);
        assertThat(group(url, "backup --allow-stale").status()).isEqualTo(2);
    }

    @Test
    void checksAndRestoresTheFilesOfTheFirstFormat() throws IOException {
        Path backup = Files.copy(GOLDEN.resolve("golden-backup-1.bin"), backups.resolve("backup"));
        Path log = Files.copy(GOLDEN.resolve("golden-log-1.bin"), backups.resolve("log"));

        assertThat(inspect(backup).out())
                .contains("cluster:  shop\ngroup:    1-x-y\ntime:     2027-01-15T08:00:00Z (")
                .contains("maps:     2\nentries:  3\ncounters: 2\n");
        assertThat(inspect(log).out())
                .contains("cluster:  unknown\ngroup:    1-x-y\nposition: term 2, index 27\n")
                .contains("maps:     1\nentries:  1\ncounters: 2\n");
        assertThat(log).hasSameBinaryContentAs(GOLDEN.resolve("golden-log-1.bin"));
        assertThat(names(backups)).containsExactly("backup", "log");

        Member one = start("one");
        assertThat(restore(one, backup).out()).contains("cluster shop at 2027-01-15T08:00:00Z");
        assertThat(one.add(0)).isEqualTo(-5);
        assertThat(restore(one, log).out()).contains("the file is a Raft log");
        assertThat(one.add(0)).isEqualTo(42);
        assertThat(await(one.data.counter("counter").get())).isEqualTo(9);
    }

    @Test
    void reportsAFileThatCannotBeRestored() throws IOException {
        for (String name : List.of("golden-backup-1.bin", "golden-log-1.bin")) {
            byte[] bytes = Files.readAllBytes(GOLDEN.resolve(name));
            bytes[bytes.length - 1] ^= 1;
            CommandResult damaged = inspect(Files.write(backups.resolve(name), bytes));
            assertThat(damaged.status()).isEqualTo(1);
            assertThat(damaged.err()).contains("is damaged");
        }
        assertThat(inspect(Files.writeString(backups.resolve("text"), "text")).err())
                .contains("does not begin like");
        assertThat(inspect(backups).err()).contains("raft.log: no such file");
    }
}
