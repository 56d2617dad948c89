/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.config.internal.option.OptionTable;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.startup.EmbeddedNodeConfigReader;
import io.gossip.transport.internal.startup.IgnoredSettings;
import io.gossip.transport.internal.vertx.UnsharedAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a member may listen at an address. Beyond the loopback, it needs a secret or {@code plain=send}, and its
 * options must not be weaker than the settings of its process, which are the operator's.
 *
 * <p>Gossip, the clustered event bus and the direct-message server each ask before they bind. The peer port shares the host
 * of gossip. No other machine can reach a simulated member, so it needs nothing.
 *
 * <p><b>Threads:</b> thread-safe.
 */
final class SecretRule {
    private static final String COMMANDS =
            "Run '(umask 077; gossip secret new > secrets)' once, copy the file to every member, and run"
                    + " 'export GOSSIP_SECRET_FILE=secrets' there, or set secret-file";

    private final Vertx vertx;
    private final OptionTable table;

    /** One of the member's servers that other machines can reach; null while there is none. Further ones need no check. */
    private volatile @Nullable String exposed;

    /** Creates the rule for one run of a member, whose options have the given table. */
    SecretRule(Vertx vertx, OptionTable table) {
        this.vertx = vertx;
        this.table = table;
    }

    /** {@return the error if the options neither have a secret nor ask for an open cluster} {@code where} says which server would be open. */
    static Optional<String> missingSecret(GossipNodeOptions options, String where) {
        return options.getSecretFile() != null || options.getPlain() == PlainDatagrams.SEND
                ? Optional.empty()
                : Optional.of(where + " without a secret, so anyone could join. " + COMMANDS
                        + ". For an open cluster, as Rust members need, or to join one that runs, set plain=send"
                        + " (GOSSIP_PLAIN=send)");
    }

    /**
     * Checks a server that is about to listen.
     *
     * @param server its name, as the subject of a sentence
     * @param host its host, which is resolved as Vert.x does for a server
     * @return fails with {@link IllegalArgumentException} if the server must not listen
     */
    Future<Void> admit(GossipNodeOptions options, String server, String host) {
        if (exposed != null || Environment.of(vertx).isSimulated()) {
            return Future.succeededFuture();
        }
        return UnsharedAddress.resolve(vertx, host).compose(ip -> {
            if (ip.isLoopbackAddress()) {
                return Future.succeededFuture();
            }
            String where = server + " would listen beyond the loopback, at " + ErrorTextSanitizer.oneLine(host) + ",";
            return requireProcessSettings(options, where).map(kept -> {
                missingSecret(options, where).ifPresent(error -> {
                    throw new IllegalArgumentException(error);
                });
                exposed = where;
                return kept;
            });
        });
    }

    /** Checks new options of a running member, of which only {@code plain} can open it. Completes at once unless that is weakened. */
    Future<Void> admitChange(GossipNodeOptions current, GossipNodeOptions wanted) {
        String where = exposed;
        return where == null || wanted.getSecretFile() == null || !isWeaker(wanted.getPlain(), current.getPlain())
                ? Future.succeededFuture()
                : requireProcessSettings(new GossipNodeOptions(current).setPlain(wanted.getPlain()), where);
    }

    private Future<Void> requireProcessSettings(GossipNodeOptions options, String where) {
        ProcessSettings process = Environment.of(vertx).settings();
        if (!IgnoredSettings.mayExist(process)) {
            return Future.succeededFuture();
        }
        return Workers.IO
                .call(vertx, () -> {
                    List<RawSetting> settings =
                            new EmbeddedNodeConfigReader(table).unchecked(process.properties(), process.variables());
                    return overridden(settings, options);
                })
                .compose(overridden -> overridden.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(
                                new IllegalArgumentException(where + " with options from code or JSON that "
                                        + overridden.get() + ". Start from GossipNodeOptions.ofProcess() or"
                                        + " GossipOptions.ofProcess(), and override neither secret-file nor plain, or change the"
                                        + " settings of the process")));
    }

    /** {@return how the options fall short of the settings, as the predicate of a sentence} Blocks. */
    private static Optional<String> overridden(List<RawSetting> settings, GossipNodeOptions options) {
        RawSetting secret = find(settings, "secret-file");
        if (secret != null && !namesFile(secret, options.getSecretFile())) {
            return Optional.of("do not use the secret of " + name(secret));
        }
        RawSetting plain = find(settings, "plain");
        RawSetting source = plain != null ? plain : secret;
        PlainDatagrams weakest = plain == null || !plain.errors().isEmpty()
                ? PlainDatagrams.REFUSE
                : new GossipNodeOptions(
                                RawSetting.jsonOf(List.of(plain), plain.key().table()))
                        .getPlain();
        return source != null && isWeaker(options.getPlain(), weakest)
                ? Optional.of("set plain=" + options.getPlain().word() + ", and so weaken " + name(source))
                : Optional.empty();
    }

    private static @Nullable RawSetting find(List<RawSetting> settings, String key) {
        return settings.stream()
                .filter(setting -> setting.key().name().equals(key))
                .findFirst()
                .orElse(null);
    }

    private static String name(RawSetting setting) {
        return setting.origin().name(setting.key());
    }

    private static boolean namesFile(RawSetting setting, @Nullable String file) {
        try {
            return file != null
                    && setting.errors().isEmpty()
                    && Files.isSameFile(Path.of(Objects.toString(setting.toJson())), Path.of(file));
        } catch (IOException | InvalidPathException unusable) {
            return false;
        }
    }

    /** The policies are declared from the strictest to the weakest. */
    private static boolean isWeaker(PlainDatagrams one, PlainDatagrams other) {
        return one.compareTo(other) > 0;
    }
}
