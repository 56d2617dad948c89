/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.testkit.CredentialFiles;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.InMemoryNetwork;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.internal.security.SharedSecret;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.test.tls.Cert;
import io.vertx.test.tls.Trust;
import java.io.IOException;
import java.net.BindException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import javax.net.ssl.SSLException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The clustered event bus of members that have a shared secret. */
@Timeout(300)
class BusTlsIT {
    private static final String OLD = "0123456789abcdef0123456789abcdef";
    private static final String NEW = "fedcba9876543210fedcba9876543210";
    private static final Logger LOG = Logger.getLogger(GossipClusterManager.class.getName());

    private final List<Member> members = new ArrayList<>();
    private final List<String> logged = new CopyOnWriteArrayList<>();

    private @Nullable Integer expectedMembers;

    @TempDir
    Path directory = Path.of("unset");

    private record Member(Vertx vertx, GossipClusterManager manager) {
        GossipNode node() {
            return Objects.requireNonNull(manager.node());
        }

        boolean hasOnly(String secret) {
            return node().withState(state -> state.getVersioned(node().self(), ReservedKeys.SECRETS))
                    .await()
                    .orElseThrow()
                    .value()
                    .equals(SharedSecret.of(secret).name());
        }

        Future<?> request(Member other, long timeoutMillis) {
            return vertx.eventBus()
                    .request(other.manager.getNodeId(), "?", new DeliveryOptions().setSendTimeout(timeoutMillis));
        }

        void awaitReplyFrom(Member other) {
            while (!request(other, 1_000).map(true).otherwise(false).await()) {
                vertx.timer(10).await();
            }
        }
    }

    @BeforeEach
    void prepare() throws IOException {
        Files.writeString(directory.resolve("secrets"), OLD + "\n" + NEW);
        LOG.setFilter(line -> logged.add(line.getMessage()));
    }

    @AfterEach
    void close() {
        LOG.setFilter(null);
        members.forEach(member -> member.vertx.close().await());
    }

    @Test
    void theSecretAloneProtectsTheBusAndARotationLosesNoMessage() throws IOException {
        Member one = start(PlainDatagrams.REFUSE, new EventBusOptions());
        Member two = start(PlainDatagrams.REFUSE, new EventBusOptions().setHost("127.0.0.1"));
        one.awaitReplyFrom(two);
        assertRejectsPlaintext(one);
        assertRejectsPlaintext(two);

        CredentialFiles.write(directory.resolve("secrets"), NEW);
        while (!one.hasOnly(NEW) || !two.hasOnly(NEW)) {
            one.request(two, 60_000).await();
        }

        one.request(two, 60_000).await();
        start(PlainDatagrams.REFUSE, new EventBusOptions()).awaitReplyFrom(one);
        assertThat(logged).noneMatch(line -> line.contains("accepts unauthenticated connections"));
    }

    @Test
    void enablesEncryptionOnARunningBusStepByStep() throws IOException {
        Member without = start(null, new EventBusOptions());
        Member one = start(PlainDatagrams.SEND, new EventBusOptions());
        Member two = start(PlainDatagrams.SEND, new EventBusOptions());
        without.awaitReplyFrom(one);
        one.awaitReplyFrom(two);
        assertThat(logged).anyMatch(line -> line.contains("unauthenticated connections, because the setting 'plain'"));
        members.remove(without);
        without.vertx.close().await();

        for (PlainDatagrams plain : List.of(PlainDatagrams.ACCEPT, PlainDatagrams.REFUSE)) {
            for (Member member : members) {
                member.node()
                        .reconfigure(member.node().options().setPlain(plain))
                        .await();
                one.awaitReplyFrom(two);
            }
        }

        assertRejectsPlaintext(one);
    }

    @Test
    void consistentDataWorksWithASharedSecret() {
        expectedMembers = 1;
        for (long count = 1; count <= 2; count++) {
            Vertx vertx = start(PlainDatagrams.REFUSE, new EventBusOptions()).vertx;
            assertThat(vertx.sharedData()
                            .getCounter("visits")
                            .await()
                            .incrementAndGet()
                            .await())
                    .isEqualTo(count);
        }
    }

    @Test
    void keepsTheApplicationsTlsAndWarnsIfItDoesNotAuthenticateClients() {
        EventBusOptions own = new EventBusOptions()
                .setSsl(true)
                .setKeyCertOptions(Cert.SERVER_JKS.get())
                .setTrustOptions(Trust.SERVER_JKS.get());

        start(PlainDatagrams.REFUSE, own).awaitReplyFrom(start(PlainDatagrams.REFUSE, own));

        assertThat(logged).anyMatch(line -> line.contains("unauthenticated connections, because its EventBusOptions"));
    }

    @ParameterizedTest
    @CsvSource({"NONE, true", "REQUEST, true", "REQUIRED, false"})
    void refusesTlsThatAdmitsAnyClientBeyondTheLoopback(ClientAuth clientAuth, boolean hasTrust) {
        assertThatThrownBy(() -> start(PlainDatagrams.REFUSE, onTheNetwork(clientAuth, hasTrust)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("192.0.2.1", "setClientAuth(ClientAuth.REQUIRED)", "setTrustOptions");
    }

    @ParameterizedTest
    @CsvSource({"REFUSE, REQUIRED", "ACCEPT, NONE", "SEND, NONE"})
    void reachesItsBindWithClientCertificatesOrInAnOpenCluster(PlainDatagrams plain, ClientAuth clientAuth) {
        assertThatThrownBy(() -> start(plain, onTheNetwork(clientAuth, true))).isInstanceOf(BindException.class);
    }

    /** The address is reserved for documentation, so no machine can bind it. */
    private static EventBusOptions onTheNetwork(ClientAuth clientAuth, boolean hasTrust) {
        EventBusOptions bus = new EventBusOptions()
                .setHost("192.0.2.1")
                .setSsl(true)
                .setClientAuth(clientAuth)
                .setKeyCertOptions(Cert.SERVER_JKS.get());
        return hasTrust ? bus.setTrustOptions(Trust.SERVER_JKS.get()) : bus;
    }

    @Test
    void aBusWithoutAHostOfItsOwnIsJudgedByTheHostOfGossip() {
        Vertx vertx = Vertx.vertx();
        try {
            GossipNodeOptions options = new GossipNodeOptions()
                    .setListenAddress("192.0.2.1:7280")
                    .setSecretFile(directory.resolve("secrets").toString());
            GossipNode node = GossipNode.start(
                            vertx, options, Map.of(), new InMemoryNetwork(new SplittableRandom(1)).transport())
                    .await();

            assertThatThrownBy(() -> BusTls.admit(node, new EventBusOptions().setSsl(true))
                            .await())
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("192.0.2.1", "ClientAuth.REQUIRED");
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void failedHandshakesFailTheirMessagesAndLogOneWarning() {
        Member one = start(PlainDatagrams.REFUSE, new EventBusOptions());
        Member other = start(
                PlainDatagrams.REFUSE, new EventBusOptions().setSsl(true).setKeyCertOptions(Cert.SERVER_JKS.get()));
        List<LogRecord> lines = new CopyOnWriteArrayList<>();
        Handler handler = new StreamHandler() {
            @Override
            public synchronized void publish(LogRecord line) {
                if (line.getLevel().intValue() >= Level.WARNING.intValue()) {
                    lines.add(line);
                }
            }
        };
        other.vertx
                .eventBus()
                .consumer("other", message -> message.reply("!"))
                .completion()
                .await();
        Logger.getLogger("").addHandler(handler);
        try {
            ThrowingCallable send =
                    () -> one.vertx.eventBus().sender("other").write("?").await();
            assertThatThrownBy(send).isInstanceOf(SSLException.class);
            for (int failedHandshakes = 1; failedHandshakes < 5; ) {
                Throwable failure = catchThrowable(send);
                if (failure instanceof SSLException) {
                    failedHandshakes++;
                } else {
                    // Vert.x chose the previous connection for this message, and closed it before the write.
                    assertThat(failure).hasMessage("Connection was closed");
                }
            }
        } finally {
            Logger.getLogger("").removeHandler(handler);
        }

        // The other member uses the TLS of Vert.x, which writes its own log lines. Vert.x also reports a stall.
        assertThat(lines)
                .filteredOn(line -> !line.getLoggerName().endsWith("NetServerImpl"))
                .filteredOn(line -> !line.getLoggerName().endsWith("BlockedThreadChecker"))
                .extracting(line ->
                        line.getLevel() + " " + line.getLoggerName() + " " + line.getMessage() + " " + line.getThrown())
                .singleElement()
                .asString()
                .startsWith("WARNING io.gossip")
                .endsWith(" null");
    }

    // An unprotected bus would wait for the rest of the message.
    private static void assertRejectsPlaintext(Member member) throws IOException {
        try (Socket socket = new Socket(
                Objects.requireNonNull(member.manager.getNodeInfo()).host(),
                Objects.requireNonNull(member.manager.getNodeInfo()).port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(0);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    /** {@code plain} is null for a member without a secret. */
    private Member start(@Nullable PlainDatagrams plain, EventBusOptions bus) {
        GossipNodeOptions options = new GossipNodeOptions()
                .setListenAddress("127.0.0.1:0")
                .setPhiThreshold(1_000)
                .setExpectedMembers(expectedMembers);
        members.forEach(
                member -> options.addSeedNode(member.node().listenAddress().toString()));
        if (plain != null) {
            options.setSecretFile(directory.resolve("secrets").toString()).setPlain(plain);
        }
        GossipClusterManager manager = new GossipClusterManager(options);
        Vertx vertx = Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(bus))
                .withClusterManager(manager)
                .buildClustered()
                .await();
        Member member = new Member(vertx, manager);
        members.add(member);
        vertx.eventBus()
                .consumer(manager.getNodeId(), message -> message.reply("!"))
                .completion()
                .await();
        return member;
    }
}
