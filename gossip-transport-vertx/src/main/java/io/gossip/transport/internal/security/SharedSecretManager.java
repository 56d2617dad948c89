/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.file.FileContentChangeDetector;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the secrets of a running node. It applies them to datagram encryption and to TLS, rotates them when the
 * {@link SecretFileWatcher} finds a changed file, and announces their names to the other members. Confined to the node's
 * context, except where noted.
 */
public final class SharedSecretManager {
    /** The time between two polls of the secret file. */
    public static final long POLL_MILLIS = 1_000;

    private final Path file;
    private final SecretFileWatcher watcher;
    private final ReplayProtectedDatagramEncryption encryption;
    private final EncryptedTransport transport;
    private final MutualTlsConnectionSecurity tls;
    private final Logger logger;
    private SecretFile content;
    private PlainDatagrams plain;
    private BiConsumer<String, String> keyWriter = (key, value) -> {};
    private Supplier<Future<List<MemberSnapshot>>> members = () -> Future.succeededFuture(List.of());

    private SharedSecretManager(
            NodeEventLoopContext context,
            String clusterId,
            PlainDatagrams plain,
            Path file,
            Transport delegate,
            FileContentChangeDetector changeDetector,
            SecretFile content,
            Logger logger,
            long pollMillis) {
        Environment environment = Environment.of(context.vertx());
        this.file = file;
        this.content = content;
        this.plain = plain;
        this.encryption = new ReplayProtectedDatagramEncryption(clusterId, content.secrets(), new SecureRandom());
        this.transport = new EncryptedTransport(delegate, encryption, plain, environment::nanoTime, logger);
        this.tls = new MutualTlsConnectionSecurity(
                new SecretDerivedTlsCredentials(clusterId, content.secrets()), environment, logger);
        this.logger = logger;
        this.watcher = new SecretFileWatcher(context, this, file, changeDetector, logger, pollMillis);
        applyPlaintextPolicy();
    }

    /** Reads the secret file and derives the keys, on a worker thread. */
    public static Future<SharedSecretManager> open(
            NodeEventLoopContext context,
            String clusterId,
            PlainDatagrams plain,
            String fileName,
            Transport delegate,
            Logger logger,
            long pollMillis) {
        return Workers.IO.call(context.vertxContext(), () -> {
            Path file = Path.of(fileName);
            FileContentChangeDetector changeDetector =
                    new FileContentChangeDetector(List.of(file)); // before the read, so that no change is missed
            SecretFile content = SecretFile.read(file);
            content.warning().ifPresent(text -> logger.log(Level.WARNING, text));
            ReplayProtectedDatagramEncryption.warmUp();
            return new SharedSecretManager(
                    context, clusterId, plain, file, delegate, changeDetector, content, logger, pollMillis);
        });
    }

    public EncryptedTransport transport() {
        return transport;
    }

    /** Returns the protection for TCP connections, on any thread. The keyring is null for a node without secrets. */
    public static ConnectionSecurity security(@Nullable SharedSecretManager keyring) {
        return keyring == null ? ConnectionSecurity.NONE : keyring.tls;
    }

    /** Sets the source of the cluster state, in which the other members announce their certificates. */
    public void setSnapshotSource(Supplier<Future<ClusterSnapshot>> cluster) {
        members = () -> cluster.get().map(ClusterSnapshot::members);
    }

    /** Announces the secrets and starts to watch the file. {@code keyWriter} writes reserved keys. */
    public void start(BiConsumer<String, String> keyWriter) {
        this.keyWriter = keyWriter;
        announce();
        watcher.start();
    }

    public void stop() {
        watcher.stop();
        tls.release();
    }

    public void setPlaintextPolicy(PlainDatagrams value) {
        if (plain != value) {
            plain = value;
            applyPlaintextPolicy();
            announce();
        }
    }

    private void applyPlaintextPolicy() {
        transport.setPlaintextPolicy(plain);
        tls.setPlaintextPolicy(plain != PlainDatagrams.REFUSE, plain == PlainDatagrams.SEND);
    }

    SecretFile secretFile() {
        return content;
    }

    /** Derives the TLS credentials for other secrets. This takes milliseconds, so it is called on a worker thread. */
    SecretDerivedTlsCredentials credentialsFor(List<SharedSecret> secrets) {
        return tls.credentials().with(secrets);
    }

    /** Switches to the secrets of a changed file, and closes the connections of peers that have only removed ones. */
    void rotateKeys(SecretFile changed, SecretDerivedTlsCredentials credentials) {
        List<SharedSecret> previous = content.secrets();
        content = changed;
        if (changed.secrets().equals(previous)) {
            return;
        }
        if (Collections.disjoint(changed.secrets(), previous)) {
            logger.log(
                    Level.WARNING,
                    "all secrets in " + file
                            + " were replaced at once: members that have only the old ones are disconnected."
                            + " Unless the old ones were wrong, give those members the new file, or put the old encrypting secret back on the first line"
                            + " until all have the new one");
        }
        encryption.rotateKeys(changed.secrets());
        tls.rotateKeys(credentials);
        announce();
        if (!changed.secrets().containsAll(previous)) {
            members.get()
                    .map(SharedSecretManager::announcedSerials)
                    .otherwise(Set.of())
                    .onSuccess(tls::closeUntrusted);
        }
    }

    /** Logs the current secrets by name, and announces them to the other members. */
    private void announce() {
        String line = switch (plain) {
            case REFUSE ->
                "encryption is on: " + describeSecrets()
                        + "; members without a secret, including Rust members, cannot join";
            case ACCEPT -> "encryption is on: " + describeSecrets() + "; unencrypted traffic is also accepted";
            case SEND ->
                "outgoing traffic is not encrypted yet (plain=send), and both kinds are accepted; later "
                        + describeSecrets();
        };
        logger.log(Level.INFO, line);
        String names = content.secrets().stream().map(SharedSecret::name).collect(Collectors.joining(","));
        // The serial numbers go first, so that a member that sees the name of a secret also has the proof of it.
        keyWriter.accept(
                ReservedKeys.CERTIFICATES, String.join(",", tls.credentials().serials()));
        keyWriter.accept(
                ReservedKeys.SECRETS, plain == PlainDatagrams.REFUSE ? names : names + ",plain=" + plain.word());
    }

    private static Set<String> announcedSerials(List<MemberSnapshot> members) {
        return members.stream()
                .flatMap(member -> member.node().entries().stream())
                .filter(entry -> entry.key().equals(ReservedKeys.CERTIFICATES))
                .flatMap(entry -> Stream.of(entry.value().split(",")))
                .collect(Collectors.toSet());
    }

    private String describeSecrets() {
        List<SharedSecret> secrets = content.secrets();
        String others = secrets.stream().skip(1).map(SharedSecret::name).collect(Collectors.joining(", "));
        return secrets.get(0).name() + " encrypts" + (others.isEmpty() ? "" : ", " + others + " also decrypts");
    }
}
