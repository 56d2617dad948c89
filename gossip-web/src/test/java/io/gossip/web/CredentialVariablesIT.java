/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.testkit.Waiting.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.testkit.ChildProcess;
import io.gossip.testkit.CredentialFiles;
import io.gossip.testkit.FreePorts;
import io.gossip.testkit.MemberProgram;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.internal.security.SharedSecret;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an application whose credentials are in variables, and whose options come from code that knows nothing of them. */
class CredentialVariablesIT {
    private static final String SECRET = "first-secret-of-the-test-that-no-redactor-hides";
    private static final String NEXT_SECRET = "next-secret-of-the-test-that-no-redactor-hides";
    private static final String READER = "token-of-a-reader";
    private static final String WRITER = "token-of-a-writer";
    private static final String ADMIN_READER = "token-of-an-observer";
    private static final String ADMIN_WRITER = "token-of-an-operator";
    private static final String OF_CODE = "token-that-the-code-sets";
    private static final List<String> VALUES = List.of(SECRET, NEXT_SECRET, READER, WRITER, ADMIN_READER, ADMIN_WRITER);
    private static final String STARTED = "the application has started";

    private final Vertx vertx = Vertx.vertx();
    private final WebClient client = WebClient.create(vertx);
    private final int port = FreePorts.next();
    private final int adminPort = FreePorts.next();
    private final Map<String, String> variables = new HashMap<>(Map.of("GOSSIP_SECRET", SECRET + "," + NEXT_SECRET));
    private final GossipNodeOptions node = new GossipNodeOptions().setListenAddress("127.0.0.1:0");
    private final List<ChildProcess> started = new ArrayList<>();

    @TempDir
    Path directory = Path.of("unset");

    /** The application. It prints all options that it can reach. */
    static final class Application {
        private Application() {}

        public static void main(String[] args) {
            JsonObject node = new JsonObject(Buffer.buffer(Base64.getDecoder().decode(args[0])));
            GossipClusterManager manager = new GossipClusterManager(new GossipNodeOptions(node));
            Vertx vertx = MemberProgram.join(manager);
            GossipWebOptions options = new GossipWebOptions().setPort(Integer.parseInt(args[1]));
            if (Boolean.parseBoolean(args[2])) {
                options.getSecurity().setTokens(List.of(new AccessToken(OF_CODE, TokenRole.READ)));
            }
            GossipWebVerticle web = new GossipWebVerticle(options);
            vertx.deployVerticle(new GossipVerticle(new GossipOptions().setUseManagerNode(true)))
                    .await();
            vertx.deployVerticle(web).await();
            web.reconfigure(options).await();
            GossipNode member = Objects.requireNonNull(manager.node());
            member.reconfigure(new GossipNodeOptions(node)).await();
            for (Object shown : List.of(
                    member.options(),
                    member.options().toJson(),
                    web.options(),
                    web.options().toJson(),
                    GossipOptions.ofProcess().toJson(),
                    GossipWebOptions.ofProcess().toJson())) {
                System.err.println(shown);
            }
            System.err.println(STARTED);
        }
    }

    @AfterEach
    void noLogShowsAValue() {
        started.forEach(ChildProcess::kill);
        result(vertx.close());
        assertThat(log()).doesNotContain(VALUES);
    }

    @Test
    void theVariablesProtectAMemberWhateverItsOptionsAndNoRouteShowsThem() {
        variables.put("GOSSIP_READ_TOKEN", READER + "\r\n" + WRITER + "\r\n");
        variables.put("GOSSIP_WRITE_TOKEN", "\"" + WRITER + "\"");
        variables.put("GOSSIP_ADMIN_READ_TOKEN", "# Prometheus, and others\n" + ADMIN_READER + ", " + READER);
        variables.put("GOSSIP_ADMIN_WRITE_TOKEN", ADMIN_WRITER + "," + WRITER);
        node.setAdminAddress("127.0.0.1:" + adminPort);

        awaitStart(start(false));

        assertThat(log())
                .contains("encryption is on: " + SharedSecret.of(SECRET).name() + " encrypts, "
                        + SharedSecret.of(NEXT_SECRET).name() + " also decrypts")
                .doesNotContain("Ignoring", "ignores", "accepts unauthenticated");
        assertThat(List.of(read(port, ""), read(port, ADMIN_READER), read(port, READER), put(port, READER)))
                .containsExactly(401, 401, 200, 403);
        assertThat(put(port, WRITER)).isEqualTo(201);
        assertThat(List.of(read(adminPort, ""), read(adminPort, ADMIN_READER), put(adminPort, ADMIN_READER)))
                .containsExactly(401, 200, 403);
        assertThat(put(adminPort, ADMIN_WRITER)).isBetween(200, 299);
        for (String uri : List.of(
                "/",
                "/metrics",
                "/openapi.json",
                "/health/ready",
                "/api/v1/node",
                "/api/v1/cluster",
                "/api/v1/problems",
                "/api/v1/findings")) {
            for (int server : List.of(port, adminPort)) {
                assertThat(send(HttpMethod.GET, server, uri, WRITER).bodyAsString())
                        .as(uri)
                        .doesNotContain(VALUES);
            }
        }
    }

    @Test
    void tokensFromCodeDoNotReplaceThemAndTheirFileMustStayTheSame() throws IOException {
        variables.put("GOSSIP_WRITE_TOKEN", WRITER);
        Path file = CredentialFiles.write(directory.resolve("secrets"), SECRET + "\n" + NEXT_SECRET + "\n");
        node.setSecretFile(file.toString());

        awaitStart(start(true));
        assertThat(List.of(read(port, ""), read(port, OF_CODE), put(port, WRITER)))
                .containsExactly(401, 200, 201);

        CredentialFiles.write(file, NEXT_SECRET + "\n");
        Waiting.until(
                () -> send(HttpMethod.GET, port, "/api/v1/problems", WRITER)
                        .bodyAsString()
                        .contains("reload_rejected"),
                this::log);
        assertThat(log()).contains("GOSSIP_SECRET and the file " + file + " differ");
    }

    @Test
    void aFileThatDiffersPreventsTheStart() throws IOException {
        variables.put("GOSSIP_ADMIN_READ_TOKEN", ADMIN_READER);
        Path file = CredentialFiles.write(directory.resolve("tokens"), READER);
        node.setAdminAddress("127.0.0.1:" + adminPort).setAdminReadTokenFile(file.toString());

        assertThat(start(false).exitStatus()).isNotZero();
        assertThat(log()).contains("GOSSIP_ADMIN_READ_TOKEN and the file " + file + " differ");
    }

    /** The address is reserved for documentation, so the member could not bind it. */
    @Test
    void beyondTheLoopbackCodeCannotOpenTheCluster() {
        node.setListenAddress("192.0.2.1:0").setPlain(PlainDatagrams.SEND);

        assertThat(start(false).exitStatus()).isNotZero();
        assertThat(log()).contains("set plain=send, and so weaken GOSSIP_SECRET");
    }

    private ChildProcess start(boolean hasTokenInCode) {
        ProcessBuilder builder = new ProcessBuilder(ChildProcess.java(
                        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")),
                        Application.class,
                        List.of(
                                Base64.getEncoder()
                                        .encodeToString(node.toJson().toBuffer().getBytes()),
                                Integer.toString(port),
                                Boolean.toString(hasTokenInCode))))
                .redirectError(directory.resolve("log").toFile());
        builder.environment().putAll(variables);
        ChildProcess process =
                new ChildProcess("the application", builder, Duration.ofSeconds(Waiting.TIMEOUT_SECONDS)) {};
        started.add(process);
        return process;
    }

    private void awaitStart(ChildProcess process) {
        Waiting.until(() -> log().contains(STARTED) || !process.handle().isAlive(), this::log);
        assertThat(log()).contains(STARTED);
    }

    private String log() {
        try {
            return Files.readString(directory.resolve("log"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int read(int server, String token) {
        return send(HttpMethod.GET, server, "/api/v1/members", token).statusCode();
    }

    private int put(int server, String token) {
        return send(HttpMethod.PUT, server, "/api/v1/keys/color", token).statusCode();
    }

    private HttpResponse<Buffer> send(HttpMethod method, int server, String uri, String token) {
        HttpRequest<Buffer> request =
                client.request(method, server, "127.0.0.1", uri).putHeader("Content-Type", "text/plain");
        return result((token.isEmpty() ? request : request.bearerTokenAuthentication(token)).send());
    }
}
