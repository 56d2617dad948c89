/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client command loads, and what its short start must not change. */
final class ClientProcessIT {
    private final Vertx vertx = Vertx.vertx();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        LocalNode.await(vertx.close());
    }

    private int serve(Handler<HttpServerRequest> handler) {
        return LocalNode.await(vertx.createHttpServer()
                        .requestHandler(request -> {
                            requests.add(request.method() + " " + request.uri());
                            handler.handle(request);
                        })
                        .listen(0, "127.0.0.1"))
                .actualPort();
    }

    @Test
    void aPlainRequestLoadsNoOtherCommandNoMapperNoLogAndNoTls(@TempDir Path directory) throws IOException {
        LocalNode node = new LocalNode(vertx, "one").start();
        Path log = directory.resolve("classes");

        // An AOT cache loads all its classes, whether the command uses them or not.
        try (GossipProcess members = GossipProcess.start(
                List.of("-XX:AOTMode=off", "-Xlog:class+load:file=\"" + log + '"'),
                Map.of(),
                node.arguments("members"))) {
            members.awaitOut("(one) +live");
            assertThat(members.exitStatus()).isZero();
        }

        assertThat(Files.readAllLines(log))
                .anyMatch(line -> line.contains("MembersCommand"))
                .filteredOn(
                        line -> line.matches(
                                ".*(DoctorCommand|OptionTable|\\.ObjectMapper|logback\\S*LoggerContext|SSLContextImpl|io\\.netty).*"))
                .isEmpty();
    }

    @Test
    void theHttpClientLogsIfAsked() {
        String[] arguments = new LocalNode(vertx, "one").start().arguments("members");

        // Without this property, the client of JDK 25 asks for no logger.
        try (GossipProcess members = GossipProcess.start(
                List.of("-Djdk.internal.httpclient.debug=log"),
                Map.of("GOSSIP_LOG", "jdk.internal.httpclient=debug"),
                arguments)) {
            members.awaitErr("DEBUG");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"set key value", "delete key", "reload"})
    void aWriteWithoutAResponseIsNotRepeated(String command) {
        int port = serve(
                request -> request.end().onComplete(read -> request.connection().close()));

        CommandResult run = CommandResult.of((command + " --timeout=60s --url=127.0.0.1:" + port).split(" "));

        assertThat(run.status()).isOne();
        assertThat(run.err()).contains("closed the connection without a response");
        assertThat(requests).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void usesTheProxyOfTheJvm(String scheme) {
        int proxy = serve(request -> request.response().setStatusCode(502).end());
        String target = "127.0.0.1:" + serve(request -> request.response().end());
        List<String> options = List.of(
                "-D" + scheme + ".proxyHost=127.0.0.1", "-D" + scheme + ".proxyPort=" + proxy, "-Dhttp.nonProxyHosts=");

        try (GossipProcess members = GossipProcess.start(
                options, Map.of(), "members", "--timeout=60s", "--url=" + scheme + "://" + target)) {
            assertThat(members.exitStatus()).isOne();
            assertThat(members.err()).contains("502");
        }
        assertThat(requests).singleElement().asString().contains(target);
    }
}
