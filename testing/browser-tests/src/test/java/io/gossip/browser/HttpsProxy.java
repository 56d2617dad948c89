/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.browser;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.PfxOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A reverse proxy that terminates TLS and serves a node under a path prefix. */
final class HttpsProxy {
    private static final String PREFIX = "/ops/gossip";
    private static final String PASSWORD = "changeit";

    private final HttpClient client;
    private final int nodePort;
    private final HttpServer server;

    /** Starts a proxy, which stops when Vert.x is closed. */
    HttpsProxy(Vertx vertx, int nodePort, Path directory) {
        this.nodePort = nodePort;
        client = vertx.createHttpClient();
        HttpServerOptions options = new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(new PfxOptions()
                        .setPath(certificate(directory).toString())
                        .setPassword(PASSWORD));
        server = DashboardCluster.await(
                vertx.createHttpServer(options).requestHandler(this::forward).listen(0, "127.0.0.1"));
    }

    /** {@return the public URL of a path of the node} */
    String url(String path) {
        return "https://127.0.0.1:" + server.actualPort() + PREFIX + path;
    }

    private void forward(HttpServerRequest request) {
        if (!request.uri().startsWith(PREFIX + "/")) {
            request.response().setStatusCode(404).end();
            return;
        }
        RequestOptions options = new RequestOptions()
                .setMethod(request.method())
                .setPort(nodePort)
                .setHost("127.0.0.1")
                .setURI(request.uri().substring(PREFIX.length()))
                .setHeaders(request.headers());
        request.body()
                .compose(body -> client.request(options).compose(made -> made.send(body)))
                .onSuccess(upstream -> pass(upstream, request.response()))
                .onFailure(failure -> request.response().setStatusCode(502).end());
    }

    private static void pass(HttpClientResponse upstream, HttpServerResponse response) {
        response.setStatusCode(upstream.statusCode()).headers().setAll(upstream.headers());
        response.setChunked(upstream.getHeader("Content-Length") == null);
        response.closeHandler(gone -> upstream.request().reset());
        upstream.pipeTo(response);
    }

    private static Path certificate(Path directory) {
        Path store = directory.resolve("proxy.p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        try {
            Process made = new ProcessBuilder(
                            keytool,
                            "-genkeypair",
                            "-alias",
                            "proxy",
                            "-keyalg",
                            "EC",
                            "-dname",
                            "CN=proxy",
                            "-storetype",
                            "PKCS12",
                            "-storepass",
                            PASSWORD,
                            "-keystore",
                            store.toString())
                    .inheritIO()
                    .start();
            if (!made.waitFor(60, TimeUnit.SECONDS) || made.exitValue() != 0) {
                throw new AssertionError("keytool made no certificate");
            }
            return store;
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("keytool cannot be run", e);
        }
    }
}
