/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cli.CommandResult;
import io.gossip.cli.LocalNode;
import io.gossip.cli.SelfSignedPem;
import io.gossip.cli.config.ConfigSources;
import io.gossip.cli.config.ValidatedNodeConfig;
import io.gossip.common.internal.status.Health;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.testkit.CredentialFiles;
import io.gossip.transport.Reconfiguration;
import io.gossip.web.AccessToken;
import io.gossip.web.GossipServer;
import io.gossip.web.GossipServerOptions;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.GossipWebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a reload is atomic: if one part fails, nothing is applied, and the response says why. */
@Timeout(600)
final class ReloadRollbackIT {
    private static final String OLD_TOKEN = "the-old-token-of-the-test";
    private static final String NEW_TOKEN = "the-new-token-of-the-test";
    private static final String BASE = """
            node-id: first
            listen-addr: 127.0.0.1:0
            gossip-interval: 500ms
            write-token-file: tokens
            """;
    private static final String CHANGED = BASE.replace("500ms", "700ms") + "fanout: 5\nset: {a: 1}\n";

    @TempDir
    Path directory = Path.of("unset");

    private final Vertx vertx = Vertx.vertx();
    private final InProcessMemberRunner process = new InProcessMemberRunner();
    private WebClient client = WebClient.create(vertx);

    @BeforeEach
    void writeTokens() throws IOException {
        write("tokens", OLD_TOKEN);
    }

    @AfterEach
    void stop() {
        LocalNode.await(process.stop());
        LocalNode.await(vertx.close());
    }

    @Test
    void mismatchedCertificatesChangeNothing() throws Exception {
        SelfSignedPem pair = SelfSignedPem.selfSigned(directory, "pair");
        SelfSignedPem other = SelfSignedPem.selfSigned(directory, "other");
        String tls = "tls-cert: %s\ntls-key: %s\n".formatted(pair.certificate(), pair.key());
        GossipServer member = start(BASE + tls);
        client = WebClient.create(
                vertx,
                new WebClientOptions()
                        .setSsl(true)
                        .setTrustOptions(new PemTrustOptions()
                                .addCertValue(Buffer.buffer(Files.readString(pair.certificate())))));

        unchanged(
                member,
                CHANGED + "tls-cert: %s\ntls-key: %s\n".formatted(other.certificate(), pair.key()),
                "the private key does not match the certificate");
        Path rubbish = write("rubbish.pem", "no certificate");
        unchanged(member, CHANGED + "tls-cert: %s\ntls-key: %s\n".formatted(rubbish, pair.key()), "rubbish.pem");
        unchanged(
                member, CHANGED + "tls-cert: none.pem\ntls-key: %s\n".formatted(pair.key()), "none.pem: no such file");
    }

    @Test
    void anUnreadableTokenFileChangesNothing() throws IOException {
        GossipServer member = start(BASE);

        unchanged(member, CHANGED.replace(": tokens", ": none"), "none: no such file");
        unchanged(member, CHANGED.replace(": tokens", ": ."), "it is a directory");
        write("tokens", "short");
        unchanged(member, CHANGED, "a token must have at least");
    }

    @Test
    void anEmptyOrTruncatedFileChangesNothing() throws IOException {
        GossipServer member = start(BASE);

        unchanged(member, "", "gossip.yaml: the file is empty");
        unchanged(member, BASE.replace("500ms", "600ms").replace("write-token-file: tokens\n", ""), "looks truncated");
        write("gossip.yaml", BASE);
        write("tokens", OLD_TOKEN.substring(0, 20));
        unchanged(member, BASE, "write-token-file: a token is a prefix of a previous token");
    }

    @Test
    void aTokenThatWasAppendedWithoutANewlineIsRejectedUntilTheFileIsCorrected() throws IOException {
        GossipServer member = start(BASE);

        write("tokens", OLD_TOKEN + NEW_TOKEN + "\n");
        unchanged(member, BASE, "two tokens are on one line");
        write("tokens", OLD_TOKEN + "\n" + NEW_TOKEN + "\n");

        assertThat(reload(member, OLD_TOKEN).statusCode()).isEqualTo(200);
        assertThat(reload(member, NEW_TOKEN).statusCode()).isEqualTo(200);
    }

    @Test
    void aFileWithOnlyCommentsRevokesItsTokensAndStopsAStart() throws IOException {
        Path tokens = write("tokens", "# deployments\n" + OLD_TOKEN + "\n");
        GossipServer member = start(BASE);
        String url = "--url=127.0.0.1:" + member.httpPort();
        assertThat(CommandResult.of("members", url, "--timeout=60s", "--token-file=" + tokens)
                        .status())
                .isZero();
        write("tokens", "");
        unchanged(member, BASE, "contains no token");
        assertThat(Health.describe(Health.problems(member.node()))).contains("reload_rejected");

        write("tokens", "# " + OLD_TOKEN + "\n");
        assertThat(reload(member, OLD_TOKEN).statusCode()).isEqualTo(200);

        assertThat(reload(member, OLD_TOKEN).statusCode()).isEqualTo(401);
        assertThat(CommandResult.of("members", url, "--timeout=60s").err()).contains("401");
        assertThat(Health.problems(member.node())).isEmpty();
        assertThatThrownBy(() -> start(BASE)).hasMessageContaining("contains no token");
    }

    @Test
    void anUnusableTokenFileDoesNotDelayARevocationInTheOther() throws IOException {
        String reader = "the-token-of-a-reader";
        write("readers", reader);
        write("gossip.yaml", BASE + "read-token-file: readers\n");
        GossipServer member =
                LocalNode.await(ConfigReloadingMember.of(sources(), 20).start(process));

        write("readers", "short");
        write("tokens", "# " + OLD_TOKEN + "\n" + NEW_TOKEN);

        LocalNode.await(
                "the old token is revoked", () -> reload(member, OLD_TOKEN).statusCode() == 401);
        assertThat(reload(member, NEW_TOKEN).statusCode()).isEqualTo(422);
        assertThat(reload(member, reader).statusCode()).isEqualTo(403);
        assertThat(Health.describe(Health.problems(member.node()))).contains("reload_rejected");
    }

    @Test
    void anErrorInTheConfigurationFileDoesNotDelayARevocation() throws IOException {
        write("gossip.yaml", BASE);
        GossipServer member =
                LocalNode.await(ConfigReloadingMember.of(sources(), 20).start(process));

        write("gossip.yaml", BASE + "fanuot: 3\n");
        write("tokens", "# " + OLD_TOKEN + "\n" + NEW_TOKEN);

        LocalNode.await(
                "the old token is revoked", () -> reload(member, OLD_TOKEN).statusCode() == 401);
        assertThat(reload(member, NEW_TOKEN).statusCode()).isEqualTo(422);
    }

    @Test
    void anUnusableTlsFileDoesNotDelayARevocation() throws Exception {
        SelfSignedPem pair = SelfSignedPem.selfSigned(directory, "pair");
        write("gossip.yaml", BASE + "tls-cert: %s\ntls-key: %s\n".formatted(pair.certificate(), pair.key()));
        GossipServer member =
                LocalNode.await(ConfigReloadingMember.of(sources(), 20).start(process));

        CredentialFiles.write(pair.certificate(), "<no value>");
        write("tokens", NEW_TOKEN);
        LocalNode.await("the old token is revoked", () -> tokens(member).equals(List.of(NEW_TOKEN)));
        assertThat(problems(member)).contains("tls-cert or tls-key");

        Files.delete(pair.key()); // already fails the validation
        write("tokens", "# revoked");
        LocalNode.await("the new token is revoked", () -> tokens(member).isEmpty());
    }

    @Test
    void aReloadOfTheConfigurationDoesNotTakeAHalfWrittenToken() throws IOException {
        write("gossip.yaml", BASE);
        AtomicLong nanos = new AtomicLong();
        GossipServer member = LocalNode.await(
                ConfigReloadingMember.of(sources(), 20, nanos::get).start(process));

        Files.writeString(directory.resolve("tokens"), NEW_TOKEN.substring(0, 20));
        write("gossip.yaml", BASE + "fanout: 5\n");
        LocalNode.await(
                "the configuration is applied",
                () -> member.options().getGossip().getNode().getFanout() == 5);
        assertThat(tokens(member)).containsExactly(OLD_TOKEN);

        Files.writeString(directory.resolve("tokens"), NEW_TOKEN);
        LocalNode.await("the complete token is applied", () -> {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            return tokens(member).equals(List.of(NEW_TOKEN));
        });
    }

    private static List<String> tokens(GossipServer member) {
        return member.options().getWeb().getSecurity().getTokens().stream()
                .map(AccessToken::token)
                .toList();
    }

    @Test
    void anUnusableSecretFileIsAProblemUntilItIsCorrected() throws IOException {
        write("secrets", "1".repeat(32));
        GossipServer member = start(BASE + "secret-file: secrets\n");

        write("secrets", "<no value>");
        LocalNode.await("it is reported", () -> problems(member).contains("A change of secret-file was rejected"));
        write("secrets", "2".repeat(32));
        LocalNode.await("the problem ends", () -> problems(member).isEmpty());
    }

    @Test
    void anUnusableCertificateIsAProblemUntilItIsCorrected() throws Exception {
        SelfSignedPem pair = SelfSignedPem.selfSigned(directory, "pair");
        String certificate = Files.readString(pair.certificate());
        GossipServer member = start(BASE + "tls-cert: %s\ntls-key: %s\n".formatted(pair.certificate(), pair.key()));

        CredentialFiles.write(pair.certificate(), "<no value>");
        LocalNode.await("it is reported", () -> problems(member).contains("A change of tls-cert or tls-key"));
        CredentialFiles.write(pair.certificate(), certificate);
        LocalNode.await("the problem ends", () -> problems(member).isEmpty());
    }

    private static String problems(GossipServer member) {
        return Health.problems(member.node()).stream().map(Object::toString).collect(Collectors.joining());
    }

    @Test
    void onlyARestartRemovesAccessControl() throws IOException {
        GossipServer member = start(BASE + "allowed-host: [gossip.example]\nfanout: 5\n");

        write("gossip.yaml", "node-id: first\nlisten-addr: 127.0.0.1:0\nfanout: 6\n");
        JsonObject report = reload(member, OLD_TOKEN).bodyAsJsonObject();

        assertThat(report.getJsonArray("applied")).containsExactly("gossip-interval", "fanout");
        assertThat(report.getJsonArray("need_restart")).containsExactly("write-token-file", "allowed-host");
        assertThat(reload(member, NEW_TOKEN).statusCode()).isEqualTo(401);
    }

    @Test
    void aReloadThatWouldOpenHttpToTheNetworkAtTheNextStartChangesNothing() throws IOException {
        GossipServer member = start(BASE);

        unchanged(member, "node-id: first\nlisten-addr: 0.0.0.0:0\ngossip-addr: 127.0.0.1:0\n", "no token protects it");
    }

    @Test
    void aRejectedInitialKeyLeavesTheTokensUnchanged() throws IOException {
        GossipServer member = start(BASE);
        write("tokens", NEW_TOKEN);

        unchanged(member, CHANGED.replace("{a: 1}", "{a: 1, gossip:state: leaving}"), "gossip:state");
        assertThat(reload(member, OLD_TOKEN).statusCode())
                .as("with what is wrong taken out")
                .isEqualTo(422);
        write("gossip.yaml", BASE);
        assertThat(reload(member, OLD_TOKEN).bodyAsJsonObject().getJsonArray("applied"))
                .containsExactly("write-token-file");
        assertThat(reload(member, OLD_TOKEN).statusCode()).isEqualTo(401);
    }

    @Test
    void aNewPortIsReportedAsNeedingARestartAndNotBound() throws IOException {
        GossipServer member = start(BASE);
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            write("gossip.yaml", CHANGED.replace(":0\n", ":" + taken.getLocalPort() + "\n"));

            JsonObject report = reload(member, OLD_TOKEN).bodyAsJsonObject();

            assertThat(report.getJsonArray("need_restart")).containsExactly("listen-addr");
            assertThat(report.getJsonArray("applied")).containsExactly("gossip-interval", "fanout", "set");
            assertThat(reload(member, OLD_TOKEN).statusCode()).isEqualTo(200);
        }
    }

    /** The node accepts the change during validation, but fails to apply it. */
    @Test
    void rollsBackTheWebOptionsIfTheNodeFails() throws IOException {
        IllegalStateException failure = new IllegalStateException("the node has left");
        GossipServer server = failing(failure, web -> web);
        JsonObject before = server.options().toJson();

        Future<Reconfiguration> changed = server.reconfigure(changed());

        LocalNode.await(changed.otherwiseEmpty());
        assertThat(changed.cause()).isSameAs(failure).hasNoSuppressedExceptions();
        assertThat(server.options().toJson()).isEqualTo(before);
    }

    @Test
    void reportsAFailedRollbackAsSuppressed() throws IOException {
        IllegalStateException failure = new IllegalStateException("the node has left");
        IllegalStateException rollbackFailure = new IllegalStateException("the web interface has stopped");
        GossipServer server = failing(failure, web -> new GossipWebVerticle(web()) {
            private boolean changed;

            @Override
            public Future<Reconfiguration> reconfigure(GossipWebOptions wanted) {
                boolean back = changed;
                changed = true;
                return back ? Future.failedFuture(rollbackFailure) : Future.succeededFuture(Reconfiguration.NOTHING);
            }
        });

        Future<Reconfiguration> changed = server.reconfigure(changed());

        LocalNode.await(changed.otherwiseEmpty());
        assertThat(changed.cause()).isSameAs(failure).hasSuppressedException(rollbackFailure);
    }

    /** Starts a member whose reconfiguration passes validation and then fails. */
    private GossipServer failing(Throwable failure, UnaryOperator<GossipWebVerticle> setup) throws IOException {
        write("gossip.yaml", BASE);
        GossipServerOptions options =
                ValidatedNodeConfig.of(sources().read()).member().server();
        GossipVerticle gossip = new GossipVerticle(options.getGossip()) {
            @Override
            public Future<Reconfiguration> reconfigure(GossipOptions wanted) {
                return Future.failedFuture(failure);
            }
        };
        return LocalNode.await(GossipServer.start(vertx, options, gossip, setup));
    }

    private GossipWebOptions web() {
        return new GossipWebOptions().setPort(0);
    }

    private GossipServerOptions changed() throws IOException {
        write("tokens", NEW_TOKEN);
        write("gossip.yaml", CHANGED);
        return ValidatedNodeConfig.of(sources().read()).member().server();
    }

    @Test
    void shortensAVeryLongValueInTheResponse() throws IOException {
        GossipServer member = start(BASE);

        write("gossip.yaml", BASE + "fanout: '" + "9".repeat(100_000) + "'\n");
        HttpResponse<Buffer> rejected = reload(member, OLD_TOKEN);

        assertThat(rejected.statusCode()).isEqualTo(422);
        assertThat(rejected.bodyAsString()).contains("fanout").hasSizeLessThan(5_000);
    }

    private GossipServer start(String settings) throws IOException {
        write("gossip.yaml", settings);
        ConfigReloadingMember member =
                ConfigReloadingMember.of(sources(), TimeUnit.HOURS.toMillis(1)); // reload only on request
        return LocalNode.await(member.start(process));
    }

    private ConfigSources sources() {
        return ConfigSources.ofFile(directory.resolve("gossip.yaml"));
    }

    private void unchanged(GossipServer member, String settings, String why) throws IOException {
        JsonObject before = member.options().toJson();
        write("gossip.yaml", settings);

        HttpResponse<Buffer> rejected = reload(member, OLD_TOKEN);

        assertThat(rejected.statusCode()).as(rejected.bodyAsString()).isEqualTo(422);
        assertThat(rejected.bodyAsString()).contains(why);
        assertThat(member.options().toJson()).isEqualTo(before);
    }

    private HttpResponse<Buffer> reload(GossipServer member, String token) {
        return LocalNode.await(client.postAbs(new LocalMemberHttpUrlBuilder(member).url("/api/v1/reload"))
                .bearerTokenAuthentication(token)
                .send());
    }

    private Path write(String name, String text) throws IOException {
        return CredentialFiles.write(directory.resolve(name), text);
    }
}
