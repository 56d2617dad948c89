/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.config.internal.file.FileWatch;
import io.gossip.config.internal.text.ErrorText;
import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.transport.internal.security.DatagramEncryption;
import io.gossip.transport.internal.security.SecretFile;
import io.gossip.transport.internal.security.SharedSecret;
import io.gossip.transport.internal.security.SharedSecretTls;
import io.gossip.transport.internal.security.TlsCredentials;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.NodeContext;
import io.gossip.transport.option.OptionException;
import io.gossip.transport.tls.ConnectionSecurity;
import io.vertx.core.Future;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Has a running node seal datagrams and protect connections with what its file of secrets says, also when that changes, and tells the
 * others which secrets it has. Confined.
 */
final class SecretKeeper {
    /** Time between two looks at the file. */
    static final long LOOK_MILLIS = 1_000;

    private final NodeContext context;
    private final Path file;
    private final FileWatch watch;
    private final DatagramEncryption seal;
    private final SealedTransport transport;
    private final SharedSecretTls tls;
    private final Logger logger;
    private final long lookMillis;
    private SecretFile content;
    private PlainDatagrams plain;
    private BiConsumer<String, String> teller = (key, value) -> {};
    private Supplier<Future<List<MemberSnapshot>>> members = () -> Future.succeededFuture(List.of());
    private String complaint = "";
    private TimerHandle timer = TimerHandle.NONE;
    private boolean isStopped;

    /** What a changed file says, with what was made of it off the event loop. */
    private record Change(SecretFile content, TlsCredentials credentials) {}

    private SecretKeeper(
            NodeContext context,
            GossipNodeOptions options,
            Path file,
            Transport actual,
            FileWatch watch,
            SecretFile content,
            Logger logger,
            long lookMillis) {
        this.context = context;
        this.file = file;
        this.watch = watch;
        this.content = content;
        this.plain = options.getPlain();
        this.seal = new DatagramEncryption(options.getClusterId(), content.secrets(), new SecureRandom());
        this.transport = new SealedTransport(actual, seal, plain, logger);
        this.tls = new SharedSecretTls(new TlsCredentials(options.getClusterId(), content.secrets()), logger);
        this.logger = logger;
        this.lookMillis = lookMillis;
        applyPlain();
    }

    /** Throws if options speak of plain datagrams where nothing is sealed: somebody may believe that he is safe. */
    static void check(GossipNodeOptions options) {
        OptionException.unless(
                options.getSecretFile() != null || !options.values.isSet(NodeOptionTable.PLAIN),
                "plain",
                "needs a secretFile, for without one all datagrams are plain");
    }

    /** Reads the file that the options name. */
    static Future<SecretKeeper> open(
            NodeContext context,
            GossipNodeOptions options,
            String name,
            Transport actual,
            Logger logger,
            long lookMillis) {
        return context.callBlocking(() -> {
            Path file = Path.of(name);
            FileWatch watch = new FileWatch(List.of(file)); // first, so that no change is missed
            SecretFile content = SecretFile.read(file);
            content.warning().ifPresent(text -> logger.log(Level.WARNING, text));
            DatagramEncryption.warmUp();
            return new SecretKeeper(context, options, file, actual, watch, content, logger, lookMillis);
        });
    }

    SealedTransport transport() {
        return transport;
    }

    /** {@code keeper} is null for a node without secrets. From any thread. */
    static ConnectionSecurity security(@Nullable SecretKeeper keeper) {
        return keeper == null ? ConnectionSecurity.NONE : keeper.tls;
    }

    /** Sets where to read what the others tell of their secrets. */
    void readWith(Supplier<Future<ClusterSnapshot>> cluster) {
        members = () -> cluster.get().map(ClusterSnapshot::members);
    }

    /** Looks at the file from now on. {@code teller} writes reserved keys. */
    void begin(BiConsumer<String, String> teller) {
        this.teller = teller;
        tell();
        lookLater();
    }

    void plain(PlainDatagrams value) {
        if (plain != value) {
            plain = value;
            applyPlain();
            tell();
        }
    }

    private void applyPlain() {
        transport.plain(plain);
        tls.plain(plain != PlainDatagrams.REFUSE, plain == PlainDatagrams.SEND);
    }

    void stop() {
        isStopped = true;
        timer.cancel();
    }

    /** Tells the log and the other members. */
    private void tell() {
        String what = switch (plain) {
            case REFUSE -> "datagrams are sealed: " + names() + "; nobody else can join, nor can Rust members";
            case ACCEPT -> "datagrams are sealed: " + names() + "; plain ones are taken, too";
            case SEND -> "datagrams are not sealed yet, but both kinds are taken; later " + names();
        };
        logger.log(Level.INFO, what);
        String names = content.secrets().stream().map(SharedSecret::name).collect(Collectors.joining(","));
        // First: who sees that a member has a secret has the proof of it, too.
        teller.accept(
                ReservedKeys.CERTIFICATES, String.join(",", tls.credentials().serials()));
        teller.accept(ReservedKeys.SECRETS, plain == PlainDatagrams.REFUSE ? names : names + ",plain=" + plain.word());
    }

    private void lookLater() {
        if (!isStopped) {
            timer = context.setTimer(lookMillis, () -> {
                try {
                    look().onComplete(looked -> lookLater());
                } catch (RejectedExecutionException closing) {
                    stop(); // Vert.x ends its workers before its timers
                }
            });
        }
    }

    /** Goes over to what the file says if that has changed and come to rest. */
    private Future<?> look() {
        SecretFile former = content;
        return context.callBlocking(
                        () -> watch.hasChanged(List.of(file)) ? Optional.of(read(former)) : Optional.<Change>empty())
                .onSuccess(changed -> changed.ifPresent(this::use))
                .onFailure(this::complain);
    }

    private Change read(SecretFile former) throws IOException {
        SecretFile wanted = SecretFile.read(file, former);
        return new Change(wanted, tls.credentials().with(wanted.secrets()));
    }

    /** The next looks try again, since a mode may be mended without a change of the content; the log says it once. */
    private void complain(Throwable failure) {
        watch.retry();
        String reason = ErrorText.oneLine(failure);
        if (!reason.equals(complaint)) {
            complaint = reason;
            logger.log(Level.WARNING, "the secrets stay as they are: " + reason);
        }
    }

    private void use(Change change) {
        SecretFile wanted = change.content();
        complaint = "";
        List<SharedSecret> former = content.secrets();
        content = wanted;
        if (!isStopped && !wanted.secrets().equals(former)) {
            if (Collections.disjoint(wanted.secrets(), former)) {
                logger.log(
                        Level.WARNING,
                        "no secret in " + file + " is one that was there before: who has only those is cut off");
            }
            seal.use(wanted.secrets());
            tls.use(change.credentials());
            tell();
            if (!wanted.secrets().containsAll(former)) {
                members.get().map(SecretKeeper::serials).otherwise(Set.of()).onSuccess(tls::review);
            }
        }
        wanted.warning().ifPresent(text -> logger.log(Level.WARNING, text));
    }

    private static Set<String> serials(List<MemberSnapshot> members) {
        return members.stream()
                .flatMap(member -> member.node().entries().stream())
                .filter(entry -> entry.key().equals(ReservedKeys.CERTIFICATES))
                .flatMap(entry -> Stream.of(entry.value().split(",")))
                .collect(Collectors.toSet());
    }

    /** What can be shown of them. */
    private String names() {
        List<SharedSecret> secrets = content.secrets();
        String others = secrets.stream().skip(1).map(SharedSecret::name).collect(Collectors.joining(", "));
        return secrets.get(0).name() + " seals" + (others.isEmpty() ? "" : ", " + others + " opens, too");
    }
}
