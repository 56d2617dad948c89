/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.gossip.config.internal.option.OptionTable;
import io.gossip.config.internal.source.CredentialVariable;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.gossip.transport.internal.environment.Workers;
import io.gossip.transport.internal.option.IgnoredSettings;
import io.gossip.transport.internal.option.NodeSettings;
import io.gossip.transport.internal.vertx.UnsharedAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
public final class SecretRule {
    private static final String SECRET_FILE = "secret-file";
    private static final String PLAIN = "plain";
    private static final String COMMANDS =
            "Run '(umask 077; gossip secret new > secrets)' once, copy the file to every member, and run"
                    + " 'export GOSSIP_SECRET_FILE=secrets' there, or set secret-file, or put the secret in GOSSIP_SECRET."
                    + " In Java, start from the options of ofProcess()";

    private final Vertx vertx;
    private final OptionTable table;

    /**
     * A server of the member that other machines can reach.
     *
     * @param where names it, as the beginning of an error
     * @param baselines what the process and the deployment had set when the server started
     * @param hasSecretVariable whether the process has {@code GOSSIP_SECRET}
     */
    private record Exposure(String where, List<List<RawSetting>> baselines, boolean hasSecretVariable) {}

    /** The first such server; null while there is none. Further ones need no check. */
    private volatile @Nullable Exposure exposure;

    /** Creates the rule for one run of a member, whose options have the given table. */
    SecretRule(Vertx vertx, OptionTable table) {
        this.vertx = vertx;
        this.table = table;
    }

    /** {@return the error if the options neither have a secret nor ask for an open cluster} {@code where} says which server would be open. */
    public static Optional<String> missingSecret(GossipNodeOptions options, String where) {
        return NodeSettings.of(options).hasSecret() || options.getPlain() == PlainDatagrams.SEND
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
        if (exposure != null) {
            return Future.succeededFuture();
        }
        String where = server + " would listen beyond the loopback, at " + ErrorTextSanitizer.oneLine(host) + ",";
        return isExposed(host)
                .compose(isExposed -> !isExposed
                        ? Future.succeededFuture()
                        : readSettings(options, where).map(baselines -> {
                            Exposure wanted = new Exposure(
                                    where, baselines, NodeSettings.of(options).hasSecretVariable());
                            requireStrictEnough(wanted, options.getPlain());
                            missingSecret(options, where).ifPresent(error -> {
                                throw new IllegalArgumentException(error);
                            });
                            exposure = wanted;
                            return null;
                        }));
    }

    /** {@return whether other machines can reach a server that listens at a host} */
    Future<Boolean> isExposed(String host) {
        return Environment.of(vertx).isSimulated()
                ? Future.succeededFuture(false)
                : UnsharedAddress.resolve(vertx, host).map(ip -> !ip.isLoopbackAddress());
    }

    /**
     * Checks new options of a running member. Only {@code plain} can open it, and that does not change in options without a secret.
     * Does not block, so that changes apply in the order of their calls.
     *
     * @throws IllegalArgumentException if the options are weaker than the settings that the process had at the start
     */
    public void admitChange(GossipNodeOptions wanted) {
        Exposure running = exposure;
        if (running != null && (running.hasSecretVariable() || wanted.getSecretFile() != null)) {
            requireStrictEnough(running, wanted.getPlain());
        }
    }

    /** {@return the baselines of {@code secret-file} and {@code plain}} Fails unless the options use that file. */
    private Future<List<List<RawSetting>>> readSettings(GossipNodeOptions options, String where) {
        ProcessSettings process = Environment.of(vertx).settings();
        NodeSettings node = NodeSettings.of(options);
        if (!IgnoredSettings.mayExist(process, node)) {
            return Future.succeededFuture(List.of(List.of()));
        }
        return Workers.IO.call(vertx, () -> {
            List<List<RawSetting>> baselines = node.deployment().baselines(process, Set.of(SECRET_FILE, PLAIN));
            for (List<RawSetting> settings : baselines) {
                RawSetting secret = find(settings, SECRET_FILE);
                if (secret != null && !secret.namesFile(options.getSecretFile())) {
                    throw overridden(where, "do not use the secret of", name(secret));
                }
            }
            return baselines;
        });
    }

    private void requireStrictEnough(Exposure server, PlainDatagrams wanted) {
        server.baselines().forEach(settings -> requireStrictEnough(server, settings, wanted));
    }

    private void requireStrictEnough(Exposure server, List<RawSetting> settings, PlainDatagrams wanted) {
        RawSetting plain = find(settings, PLAIN);
        RawSetting setting = plain != null ? plain : find(settings, SECRET_FILE);
        // The program passes its flags as options, and those are the operator's too.
        boolean isOfVariable =
                server.hasSecretVariable() && !Environment.of(vertx).settings().isClaimed();
        if ((setting != null || isOfVariable)
                && isWeaker(wanted, new GossipNodeOptions(RawSetting.jsonOf(settings, table)).getPlain())) {
            throw overridden(
                    server.where(),
                    "set plain=" + wanted.word() + ", and so weaken",
                    setting != null ? name(setting) : CredentialVariable.SECRET.variable());
        }
    }

    private static String name(RawSetting setting) {
        return setting.origin().name(setting.key());
    }

    private static IllegalArgumentException overridden(String where, String how, String source) {
        return new IllegalArgumentException(where + " with options from code or JSON that " + how + " " + source
                + ". Start from GossipNodeOptions.ofProcess() or"
                + " GossipOptions.ofProcess(), and override neither secret-file nor plain, or restart the process with"
                + " other settings");
    }

    private static @Nullable RawSetting find(List<RawSetting> settings, String key) {
        return settings.stream()
                .filter(setting -> setting.key().name().equals(key))
                .findFirst()
                .orElse(null);
    }

    /** The policies are declared from the strictest to the weakest. */
    private static boolean isWeaker(PlainDatagrams one, PlainDatagrams other) {
        return one.compareTo(other) > 0;
    }
}
