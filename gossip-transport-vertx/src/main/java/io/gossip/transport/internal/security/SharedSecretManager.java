/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import io.gossip.config.internal.source.CredentialVariable;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.Transport;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the secrets of a running node. It applies them to datagram encryption and to TLS, rotates them when the
 * secret file changes, and announces their names to the other members. Confined to the node's
 * context, except where noted.
 */
public final class SharedSecretManager {
    private final NodeEventLoopContext context;
    private final @Nullable CredentialReloader<SecretFile> reloader; // null without a file
    private final long pollMillis;
    private final ReplayProtectedDatagramEncryption encryption;
    private final EncryptedTransport transport;
    private final MutualTlsConnectionSecurity tls;
    private final Logger logger;
    private SecretFile content;
    private PlainDatagrams plain;
    private boolean isStopped;
    private BiConsumer<String, String> keyWriter = (key, value) -> {};
    private Supplier<Future<List<MemberSnapshot>>> members = () -> Future.succeededFuture(List.of());

    private SharedSecretManager(
            NodeEventLoopContext context,
            String clusterId,
            PlainDatagrams plain,
            SecretFile content,
            @Nullable CredentialReloader<SecretFile> reloader,
            Transport delegate,
            Logger logger,
            long pollMillis) {
        Environment environment = Environment.of(context.vertx());
        this.context = context;
        this.reloader = reloader;
        this.pollMillis = pollMillis;
        this.content = content;
        this.plain = plain;
        this.encryption = new ReplayProtectedDatagramEncryption(clusterId, content.secrets(), new SecureRandom());
        this.transport = new EncryptedTransport(delegate, encryption, plain, environment::nanoTime, logger);
        this.tls = new MutualTlsConnectionSecurity(
                new SecretDerivedTlsCredentials(clusterId, content.secrets()), environment, logger);
        this.logger = logger;
        applyPlaintextPolicy();
    }

    /** Reads the secrets and derives the keys, on a worker thread. Without a file, the process must have {@code GOSSIP_SECRET}. */
    public static Future<SharedSecretManager> open(
            NodeEventLoopContext context,
            String clusterId,
            PlainDatagrams plain,
            @Nullable String fileName,
            Transport delegate,
            Logger logger,
            long pollMillis) {
        return Workers.IO.call(context.vertxContext(), () -> {
            Environment environment = Environment.of(context.vertx());
            CredentialEntries variable = CredentialEntries.of(
                    CredentialVariable.SECRET, environment.settings().variables());
            CredentialReloader<SecretFile> reloader =
                    fileName == null ? null : follow(Path.of(fileName), variable, environment, logger);
            SecretFile content =
                    reloader == null ? SecretFile.of(Objects.requireNonNull(variable)) : reloader.current();
            content.warning().ifPresent(text -> logger.log(Level.WARNING, text));
            ReplayProtectedDatagramEncryption.warmUp();
            return new SharedSecretManager(context, clusterId, plain, content, reloader, delegate, logger, pollMillis);
        });
    }

    private static CredentialReloader<SecretFile> follow(
            Path file, @Nullable CredentialEntries variable, Environment environment, Logger logger)
            throws IOException {
        return new CredentialReloader<>(
                CredentialVariable.SECRET.fileKey(),
                List.of(new WatchedFile(file, CredentialFile.Kind.SECRETS, environment::nanoTime)),
                (files, previous) -> SecretFile.of(files.getFirst(), previous).beside(variable, file),
                Workers.IO,
                logger);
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
        if (reloader != null) {
            reloader.watch(context.vertxContext(), context, pollMillis, this::rotate);
        }
    }

    public void stop() {
        isStopped = true;
        if (reloader != null) {
            reloader.stop();
        }
        tls.release();
    }

    /** {@return the setting of the secret file if its latest change was rejected} May be called on any thread. */
    public List<String> rejected() {
        return reloader == null ? List.of() : reloader.rejected();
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

    /** Derives the TLS credentials of new secrets on a worker thread, because that takes milliseconds. */
    private Future<?> rotate(SecretFile changed) {
        if (changed.secrets().equals(content.secrets())) {
            return Future.succeededFuture();
        }
        return Workers.IO
                .call(context.vertxContext(), () -> tls.credentials().with(changed.secrets()))
                .onSuccess(credentials -> {
                    if (!isStopped) {
                        rotateKeys(changed, credentials);
                    }
                });
    }

    /** Switches to the secrets of a changed file, and closes the connections of peers that have only removed ones. */
    private void rotateKeys(SecretFile changed, SecretDerivedTlsCredentials credentials) {
        List<SharedSecret> previous = content.secrets();
        content = changed;
        changed.warning().ifPresent(text -> logger.log(Level.WARNING, text));
        if (Collections.disjoint(changed.secrets(), previous)) {
            logger.log(
                    Level.WARNING,
                    "all secrets in the secret file were replaced at once: members that have only the old ones are disconnected."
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
