/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static io.gossip.web.FakeNode.SELF;
import static io.gossip.web.FakeNode.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.web.internal.compare.PeerHttpClient;
import io.gossip.web.internal.compare.ValidatedPeerHttpAddress;
import io.gossip.web.internal.security.CertificateReloader;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class TlsTest {
    /** Cached by algorithm and by position within a test, because keytool takes seconds per pair. */
    private static final Map<String, PemPair> PAIRS = new HashMap<>();

    private final WebFixture web = new WebFixture();
    private final PeerHttpClient peerClient = new PeerHttpClient(web.vertx, 60_000);
    private final List<WebClient> clients = new ArrayList<>(); // prevents closing by the GC

    private int pairs;

    @TempDir
    Path directory = Path.of("unset");

    @BeforeEach
    void configure() {
        web.node.with(member(SELF, MemberState.LIVE, 1));
        web.options.getSecurity().setTls(certificate().toString(), key().toString());
    }

    @AfterEach
    void close() {
        web.close();
    }

    private Path certificate() {
        return directory.resolve("tls.crt");
    }

    private Path key() {
        return directory.resolve("tls.key");
    }

    private PemPair pair(String algorithm) throws Exception {
        String name = algorithm + ++pairs;
        if (!PAIRS.containsKey(name)) {
            PAIRS.put(name, PemPair.make(directory, algorithm));
        }
        return PAIRS.get(name);
    }

    private void write(PemPair pair) throws IOException {
        Files.writeString(certificate(), pair.certificate());
        Files.writeString(key(), pair.key());
    }

    private WebClient clientThatTrusts(PemPair pair) {
        WebClient client = WebClient.create(
                web.vertx,
                new WebClientOptions()
                        .setSsl(true)
                        .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(pair.certificate()))));
        clients.add(client);
        return client;
    }

    private int status(WebClient client) {
        return WebFixture.await(client.get(web.port(), "127.0.0.1", "/members").send())
                .statusCode();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC"})
    void servesAndAdvertisesHttps(String algorithm) throws Exception {
        PemPair pair = pair(algorithm);
        write(pair);
        web.start();

        assertThat(status(clientThatTrusts(pair))).isEqualTo(200);
        WebFixture.await(
                "the address is advertised", () -> web.node.announcements.contains("https://127.0.0.1:" + web.port()));
    }

    @Test
    void aComparisonReportsAnUntrustedCertificate() throws Exception {
        write(pair("EC"));
        web.start();
        ValidatedPeerHttpAddress address =
                new ValidatedPeerHttpAddress(GossipAddress.parse("127.0.0.1:" + web.port()), true);

        assertThatThrownBy(() -> WebFixture.await(peerClient.get(address, "/api/v1/cluster", 1_000)))
                .hasMessageContaining("certificate is not trusted");
    }

    @Test
    void replacesTheCertificateWithoutClosingAnything() throws Exception {
        PemPair first = pair("RSA");
        PemPair second = pair("EC");
        write(first);
        web.start();
        HttpClientAgent keepsItsConnection = web.vertx.createHttpClient(new HttpClientOptions()
                .setSsl(true)
                .setTrustOptions(new PemTrustOptions().addCertValue(Buffer.buffer(first.certificate()))));
        assertThat(statusAndPeer(keepsItsConnection)).isEqualTo(List.of(200, certificateText(first)));
        assertThat(WebFixture.await(web.verticle().reloadTls())).isFalse();

        write(second);
        assertThat(WebFixture.await(web.verticle().reloadTls())).isTrue();

        assertThat(statusAndPeer(keepsItsConnection)).isEqualTo(List.of(200, certificateText(first)));
        assertThat(status(clientThatTrusts(second))).isEqualTo(200);
        assertThatThrownBy(() -> status(clientThatTrusts(first))).isNotNull();
        WebFixture.await(keepsItsConnection.close()); // keeps the client reachable until here
    }

    @Test
    void switchesFilesOnlyIfTheyAreUsable() throws Exception {
        PemPair first = pair("EC");
        PemPair second = pair("EC");
        write(first);
        web.start();
        Path otherCertificate = directory.resolve("other.crt");
        Path otherKey = directory.resolve("other.key");
        GossipWebOptions wanted = web.verticle().options().setMaxEventStreams(1);
        wanted.getSecurity().setTls(otherCertificate.toString(), otherKey.toString());

        assertThatThrownBy(() -> WebFixture.await(web.verticle().reconfigure(wanted)))
                .hasMessageContaining("other.crt");
        assertThat(web.verticle().options().getMaxEventStreams()).isNotEqualTo(1);
        assertThat(status(clientThatTrusts(first))).isEqualTo(200);

        Files.writeString(otherCertificate, second.certificate());
        Files.writeString(otherKey, second.key());
        assertThat(WebFixture.await(web.verticle().reconfigure(wanted)).applied())
                .containsExactly("maxEventStreams", "security.tlsCertificatePath", "security.tlsKeyPath");
        assertThat(status(clientThatTrusts(second))).isEqualTo(200);
        assertThatThrownBy(() -> status(clientThatTrusts(first))).isNotNull();
    }

    @Test
    void aConcurrentReconfigurationDoesNotUndoTheStop() throws Exception {
        write(pair("EC"));
        web.start();
        String deployment = web.vertx.deploymentIDs().iterator().next();

        Future<?> changed = web.verticle().reconfigure(web.verticle().options().setMaxEventStreams(1));
        WebFixture.await(web.vertx.undeploy(deployment));

        WebFixture.await("the change is over", changed::isComplete);
        assertThatThrownBy(() -> web.verticle().options()).hasMessageContaining("not started");
    }

    @Test
    void keepsTheCertificateWhileTheFilesDoNotMatch() throws Exception {
        PemPair first = pair("EC");
        PemPair second = pair("EC");
        write(first);
        web.start();

        Files.writeString(certificate(), second.certificate());
        assertThatThrownBy(() -> WebFixture.await(web.verticle().reloadTls()))
                .hasMessageContaining("the private key does not match the certificate");
        Files.delete(key());
        assertThatThrownBy(() -> WebFixture.await(web.verticle().reloadTls()))
                .hasMessageContaining("cannot read the TLS key from");

        assertThat(status(clientThatTrusts(first))).isEqualTo(200);
    }

    @Test
    void keepsTheChainWhileItsFileIsTruncated() throws Exception {
        PemPair pair = pair("EC");
        String chain = pair.certificate() + pair("EC").certificate();
        write(new PemPair(chain, pair.key()));
        web.start();

        for (int length : new int[] {0, 100, pair.certificate().length() + 100}) {
            Files.writeString(certificate(), chain.substring(0, length));
            assertThatThrownBy(() -> WebFixture.await(web.verticle().reloadTls()))
                    .hasMessageContaining("cannot use the TLS certificate");
        }
        Files.writeString(certificate(), pair.certificate());
        assertThatThrownBy(() -> WebFixture.await(web.verticle().reloadTls())).hasMessageContaining("looks truncated");
        Files.writeString(certificate(), chain.strip());
        assertThat(WebFixture.await(web.verticle().reloadTls())).isTrue();
    }

    @Test
    void logsARepeatedReloadFailureOnce() throws Exception {
        write(pair("EC"));
        CertificateReloader reload =
                new CertificateReloader(web.vertx, certificate().toString(), key().toString());
        WebFixture.await(reload.loadInitial());
        reload.watch(serverThatKeepsItsCertificate());
        write(pair("EC"));
        Logger logger = Logger.getLogger(CertificateReloader.class.getName());
        List<String> logged = Collections.synchronizedList(new ArrayList<>());
        logger.setFilter(line -> logged.add(line.getMessage()));

        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> WebFixture.await(reload.reload())).hasMessage("refused");
        }

        logger.setFilter(null);
        reload.stop();
        assertThat(logged).singleElement().asString().contains("Cannot reload tls-cert or tls-key", ": refused");
    }

    private static HttpServer serverThatKeepsItsCertificate() {
        return (HttpServer) Proxy.newProxyInstance(
                TlsTest.class.getClassLoader(),
                new Class<?>[] {HttpServer.class},
                (proxy, method, arguments) -> Future.failedFuture("refused"));
    }

    @Test
    void namesTheSupportedKeyTypes() throws Exception {
        write(pair("Ed25519"));

        assertThatThrownBy(web::start).hasMessageContaining("RSA or EC").hasMessageContaining(key().toString());
    }

    @Test
    void doesNotStartWithoutItsFiles() {
        GossipWebVerticle verticle = new GossipWebVerticle(web.options);

        assertThatThrownBy(() -> WebFixture.await(web.vertx.deployVerticle(verticle)))
                .hasMessageContaining("cannot read the TLS certificates from")
                .hasMessageContaining(certificate().toString());
    }

    private List<Object> statusAndPeer(HttpClientAgent client) throws Exception {
        HttpClientRequest request =
                WebFixture.await(client.request(HttpMethod.GET, web.port(), "127.0.0.1", "/members"));
        String peer = PemPair.pem(
                "CERTIFICATE", request.connection().peerCertificates().get(0).getEncoded());
        // Listens before it sends, because the response could otherwise end first.
        Future<Integer> status =
                request.response().compose(response -> response.end().map(response.statusCode()));
        WebFixture.await(request.end());
        return List.of(WebFixture.await(status), peer);
    }

    private static String certificateText(PemPair pair) {
        return pair.certificate();
    }
}
