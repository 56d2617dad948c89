/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import static io.gossip.messaging.MessagingCluster.inbox;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.eventbus.GossipOptions;
import io.gossip.messaging.internal.connection.PeerCertificateVerifier;
import io.gossip.testkit.Waiting;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TlsIT {
    @TempDir
    Path folder;

    private final MessagingCluster cluster = new MessagingCluster();
    private TestCertificateAuthority authority;

    @BeforeEach
    void createAuthority() {
        authority = new TestCertificateAuthority(folder);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void deliversOverMutualTls() {
        MessageNode a = start("a", authority.issue("a", "a"));
        List<String> delivered = inbox(start("b", authority.issue("b", "b")));
        cluster.awaitPeers(1);

        Waiting.result(a.direct("b", Buffer.buffer("secret")));

        assertThat(delivered).containsExactly("secret");
    }

    @Test
    void rejectsCertificateOfAnotherNodeId() {
        MessageNode a = start("a", authority.issue("a", "a"));
        List<String> deliveredToA = inbox(a);
        MessageNode impostor = start("b", authority.issue("b", "somebody-else"));
        List<String> deliveredToImpostor = inbox(impostor);
        List<String> deliveredToC = inbox(start("c", authority.issue("c", "c")));
        cluster.awaitPeers(2);

        Future<Void> toImpostor = a.direct("b", Buffer.buffer("secret"));
        Future<Void> fromImpostor = impostor.direct("a", Buffer.buffer("believe me"));
        Waiting.result(a.direct("c", Buffer.buffer("for c")));
        cluster.stop("b");

        assertThat(Waiting.failure(toImpostor)).isInstanceOf(DeliveryException.class);
        assertThat(Waiting.failure(fromImpostor)).isInstanceOf(DeliveryException.class);
        assertThat(deliveredToImpostor).isEmpty();
        assertThat(deliveredToA).isEmpty();
        assertThat(deliveredToC).containsExactly("for c");
    }

    @Test
    void rejectsCertificateOfUntrustedAuthority() throws IOException {
        MessageNode a = start("a", authority.issue("a", "a"));
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        MessageNode b = start("b", new TestCertificateAuthority(elsewhere).issue("b", "b"));
        List<String> delivered = inbox(b);
        cluster.awaitPeers(1);

        Future<Void> toB = a.direct("b", Buffer.buffer("secret"));
        Future<Void> toA = b.direct("a", Buffer.buffer("hello"));
        cluster.stop("b");

        assertThat(Waiting.failure(toB)).isInstanceOf(DeliveryException.class);
        assertThat(Waiting.failure(toA)).isInstanceOf(DeliveryException.class);
        assertThat(delivered).isEmpty();
    }

    @Test
    void renewedCertificatesAreUsedWithoutARestart() {
        MessagingTls files = authority.issue("b", "wrong");
        MessageNode a = start("a", authority.issue("a", "a"));
        MessageNode b = start("b", files);
        List<String> delivered = inbox(b);
        cluster.awaitPeers(1);
        Future<Void> waiting = a.direct("b", Buffer.buffer("secret"));

        assertThat(authority.issue("b", "b")).isEqualTo(files);
        Waiting.result(b.update(new MessageNodeOptions(
                new GossipOptions(), MessagingCluster.options().setTls(files))));
        Waiting.result(waiting);

        assertThat(delivered).containsExactly("secret");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void doesNotStartWithAKeyThatEveryUserCanChange() throws IOException {
        MessagingTls files = authority.issue("b", "b");
        Files.setPosixFilePermissions(Path.of(files.keyPath()), PosixFilePermissions.fromString("rw-rw-rw-"));

        assertThatThrownBy(() -> start("b", files)).hasMessageContaining("chmod 600 " + files.keyPath());
    }

    @Test
    void rejectsUpdateWithTruncatedOrMismatchedFiles() throws IOException {
        MessagingTls files = authority.issue("b", "b");
        Path certificate = Path.of(files.certificatePath());
        String alone = Files.readString(certificate);
        String chain = alone + Files.readString(Path.of(files.trustPath()));
        Files.writeString(certificate, chain);
        MessageNode b = start("b", files);
        List<String> delivered = inbox(b);
        MessageNodeOptions again = new MessageNodeOptions(
                new GossipOptions(), MessagingCluster.options().setTls(files));

        for (String path : List.of(files.certificatePath(), files.keyPath(), files.trustPath())) {
            Path file = Path.of(path);
            String whole = Files.readString(file);
            for (String cut : List.of("", whole.substring(0, 100), whole.substring(0, whole.length() - 30))) {
                Files.writeString(file, cut);
                assertThat(Waiting.failure(b.update(again))).as(cut).isNotNull();
            }
            Files.writeString(file, whole);
        }
        Files.writeString(certificate, alone);
        assertThat(Waiting.failure(b.update(again))).hasMessageContaining("looks truncated");
        Files.writeString(certificate, chain);
        Files.writeString(
                Path.of(files.keyPath()),
                Files.readString(Path.of(authority.issue("other", "b").keyPath())));
        assertThat(Waiting.failure(b.update(again)))
                .hasMessageContaining("the private key does not match the certificate");

        MessageNode a = start("a", authority.issue("a", "a"));
        cluster.awaitPeers(1);
        Waiting.result(a.direct("b", Buffer.buffer("hello")));
        assertThat(delivered).containsExactly("hello");
    }

    @Test
    void acceptsOnlyTrustedKeysAndAppliesUpdates() {
        MessagingTls ofA = authority.issue("a", "a");
        MessagingTls ofB = authority.issue("b", "b");
        MessagingTls ofC = authority.issue("c", "c");
        MessageNode a = start("a", trusting(ofA, ofB));
        List<String> delivered = inbox(a);
        MessageNode b = start("b", ofB);
        MessageNode c = start("c", ofC);
        List<String> deliveredToB = inbox(b);
        List<String> deliveredToC = inbox(c);
        cluster.awaitPeers(2);

        Future<Void> tooEarly = c.direct("a", Buffer.buffer("from c"));
        Future<Void> toUntrusted = a.direct("c", Buffer.buffer("for c"));
        Waiting.result(b.direct("a", Buffer.buffer("from b")));
        Waiting.result(a.direct("b", Buffer.buffer("for b")));
        assertThat(delivered).containsExactly("from b");
        assertThat(deliveredToC).isEmpty();
        Waiting.result(a.update(new MessageNodeOptions(
                new GossipOptions(), MessagingCluster.options().setTls(trusting(ofA, ofC)))));
        Waiting.result(tooEarly);
        Waiting.result(toUntrusted);
        Future<Void> tooLate = b.direct("a", Buffer.buffer("again from b"));
        Waiting.result(c.direct("a", Buffer.buffer("again from c")));
        cluster.stop("a");

        assertThat(Waiting.failure(tooLate)).isInstanceOf(DeliveryException.class);
        assertThat(delivered).containsExactly("from b", "from c", "again from c");
        assertThat(deliveredToB).containsExactly("for b");
        assertThat(deliveredToC).containsExactly("for c");
    }

    private static MessagingTls trusting(MessagingTls own, MessagingTls trusted) {
        String key = PeerCertificateVerifier.fingerprint(TestCertificateAuthority.publicKey(trusted));
        return new MessagingTls(own.certificatePath(), own.keyPath(), own.trustPath(), Set.of(key));
    }

    private MessageNode start(String name, MessagingTls files) {
        return cluster.start(name, MessagingCluster.options().setTls(files));
    }
}
