/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Answers the lookups of the chart in the namespace {@code space}. Unlike {@code helm template}, helm-java sends them to the cluster
 * of {@code KUBECONFIG}, so the pom points that variable at a file which this class writes. Until something is put, every lookup is
 * empty, as without a cluster.
 */
final class FakeApiServer implements AutoCloseable {
    private static final String NAMESPACE = "/api/v1/namespaces/space/";

    private final Map<String, String> documents = new ConcurrentHashMap<>(Map.of("/api/v1", """
            {"kind": "APIResourceList", "groupVersion": "v1", "resources": [
              {"name": "pods", "kind": "Pod", "namespaced": true}, {"name": "secrets", "kind": "Secret", "namespaced": true}]}
            """));
    private final HttpServer server;

    FakeApiServer() throws IOException {
        String kubeconfig = System.getenv().getOrDefault("KUBECONFIG", "");
        assumeTrue(kubeconfig.endsWith("chart-test.kubeconfig"), "needs the KUBECONFIG that the pom sets");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        Files.writeString(Path.of(kubeconfig), """
                apiVersion: v1
                kind: Config
                clusters: [{name: fake, cluster: {server: "http://127.0.0.1:%d"}}]
                contexts: [{name: fake, context: {cluster: fake}}]
                current-context: fake
                """.formatted(server.getAddress().getPort()));
    }

    /** Sets the list of pods, each of which is JSON. */
    void putPods(String... pods) {
        documents.put(
                NAMESPACE + "pods",
                "{\"apiVersion\": \"v1\", \"kind\": \"PodList\", \"items\": [" + String.join(",", pods) + "]}");
    }

    /** Adds a Secret with the keys of both the secret and the tokens. */
    void putSecret(String name) {
        putSecret(name, "x");
    }

    void putSecret(String name, String secrets) {
        documents.put(NAMESPACE + "secrets/" + name, """
                {"apiVersion": "v1", "kind": "Secret", "data": {"secrets": "%s", "read": "eA==", "write": "eA=="}}
                """.formatted(
                        Base64.getEncoder().encodeToString(secrets.getBytes(UTF_8))));
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String document = documents.get(exchange.getRequestURI().getPath());
            if (document == null) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            byte[] body = document.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
