/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import io.gossip.cli.config.Configuration;
import io.gossip.cli.console.RunException;
import io.gossip.cli.log.LogLevels;
import io.gossip.cli.value.Converters;
import io.gossip.cli.value.InitialKey;
import io.gossip.config.internal.file.CredentialChange;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.ConfigException;
import io.gossip.config.internal.source.Setting;
import io.gossip.config.internal.source.SettingOrigin;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.web.AccessToken;
import io.gossip.web.TokenRole;
import io.gossip.web.internal.monitoring.HttpAnnouncement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/**
 * A configuration that a member can run with, as far as that shows before it runs.
 *
 * @param configuration what is set, and where
 * @param member what that means for the member
 * @param log what it means for the log
 */
record NodeConfiguration(Configuration configuration, MemberSettings member, LogLevels log) {
    /** See {@link AccessToken}. */
    private static final int MIN_TOKEN_LENGTH = 16;

    /** Which options can be wrong only in view of others, and so not be judged while one of these is malformed or lost. */
    private static final Map<String, Set<String>> IN_VIEW_OF = Map.of(
            "--service", Set.of("--shard", "--service-type"),
            "--plain", Set.of("--secret-file"),
            "--tls-cert", Set.of("--tls-key"),
            "--tls-key", Set.of("--tls-cert"),
            "--set", Set.of("--max-entry-bytes", "--profile"));

    /**
     * Checks a configuration.
     *
     * @throws ConfigException naming all that is wrong, and where it was set
     * @throws RunException if nothing is wrong but that files which it names cannot be read
     */
    static NodeConfiguration of(Configuration configuration) {
        List<String> problems = new ArrayList<>(configuration.problems());
        Set<ConfigKey> malformed = malformed(configuration, problems);
        NodeOptions options = new NodeOptions();
        CommandLine single = parser(new NodeOptions());
        Configuration wellFormed = configuration.reduced(setting -> malformed.contains(setting.key())
                ? setting.withoutMistakes(value -> refusal(single, setting.key(), value))
                : Optional.of(setting));
        parser(options).parseArgs(wellFormed.arguments());
        setting(configuration, "--set")
                .map(Setting::named)
                .filter(named -> !named.isEmpty())
                .ifPresent(named -> {
                    options.initialKeys.clear();
                    named.forEach((key, value) -> options.initialKeys.add(new InitialKey(key, value)));
                });
        LogLevels log = LogLevels.parse(Objects.requireNonNullElse(options.log, ""));
        problems.addAll(unknownLevels(configuration, log));
        Refusals refusals = new Refusals();
        MemberSettings member = MemberSettings.of(options, refusals);
        Set<ConfigKey> unknown = new LinkedHashSet<>(malformed);
        unknown.addAll(configuration.lost());
        throwIfAny(configuration, problems, judged(configuration, refusals.all(), unknown));
        return new NodeConfiguration(configuration, member, log);
    }

    /** What is refused whatever the keys of unknown values were meant to be. */
    private static List<RefusedOption> judged(
            Configuration configuration, List<RefusedOption> refused, Set<ConfigKey> unknown) {
        return refused.stream()
                .filter(one -> {
                    Set<String> others = one.getCause() instanceof IOException
                            ? Set.of()
                            : IN_VIEW_OF.getOrDefault(one.option(), Set.of());
                    return others.isEmpty()
                            || (configuration.isWhole()
                                    && unknown.stream().noneMatch(key -> others.contains(key.option())));
                })
                .toList();
    }

    private static void throwIfAny(Configuration configuration, List<String> problems, List<RefusedOption> refused) {
        List<String> all = new ArrayList<>(problems);
        refused.forEach(one -> all.add(blamed(configuration, one)));
        Optional<Throwable> unreadable = refused.stream()
                .map(Throwable::getCause)
                .filter(IOException.class::isInstance)
                .findFirst();
        boolean onlyUnreadable =
                problems.isEmpty() && refused.stream().allMatch(one -> one.getCause() instanceof IOException);
        if (unreadable.isPresent() && onlyUnreadable) {
            throw new RunException(all, unreadable.get());
        }
        if (!all.isEmpty()) {
            throw new ConfigException(all);
        }
    }

    /**
     * Returns a warning if a service is announced at the gossip address, because other machines cannot reach HTTP. There is none for the
     * default service, which the user did not ask for.
     *
     * @param advertised the advertised gossip address of the running member
     */
    Optional<String> serviceWarning(GossipAddress advertised) {
        ServiceOffer service = member.gossip().getService();
        if (service == null
                || service.host() != null
                || setting(configuration, "--service").isEmpty()
                || member.web().getAdvertiseAddress() != null
                || !HttpAnnouncement.isLoopback(member.web().getHost())
                || HttpAnnouncement.isLoopback(advertised.host())) {
            return Optional.empty();
        }
        return Optional.of("Service '" + service.type() + "' is announced at the gossip address " + advertised
                + ", because HTTP listens only on the loopback. Set --service-host (GOSSIP_SERVICE_HOST) to the address"
                + " at which the service answers");
    }

    /** {@return the names of the keys in which the two differ; a file of tokens does if there are others in it} */
    List<String> differences(NodeConfiguration other) {
        Set<ConfigKey> keys = new LinkedHashSet<>(configuration.differences(other.configuration));
        for (TokenRole role : TokenRole.values()) {
            if (!tokens(role).equals(other.tokens(role))) {
                configuration.keys().ofOption(HttpOptions.tokenFileOption(role)).ifPresent(keys::add);
            }
        }
        return keys.stream().map(ConfigKey::name).toList();
    }

    /**
     * Compares the token files with those in use.
     *
     * @param running the configuration in use
     * @throws ConfigException if a token was truncated, or joined with another
     */
    void rejectDamagedTokens(NodeConfiguration running) {
        for (TokenRole role : TokenRole.values()) {
            CredentialChange change =
                    new CredentialChange(running.tokenTexts(role), tokenTexts(role), MIN_TOKEN_LENGTH);
            if (change.joinsTwoLines()) {
                throw damagedTokens(
                        role,
                        "two tokens are on one line, probably because the file had no final newline. Put each on its own line");
            }
            if (change.truncatesALine()) {
                throw damagedTokens(role, "a token is only the beginning of what it was, was the file cut?");
            }
        }
    }

    private ConfigException damagedTokens(TokenRole role, String why) {
        return new ConfigException(
                List.of(blamed(configuration, new RefusedOption(HttpOptions.tokenFileOption(role), why))));
    }

    private List<String> tokenTexts(TokenRole role) {
        return tokens(role).stream().map(AccessToken::token).toList();
    }

    private List<AccessToken> tokens(TokenRole role) {
        return member.web().getSecurity().getTokens().stream()
                .filter(token -> token.role() == role)
                .toList();
    }

    /** Each by itself, for then it is known where a bad one stands; all of them, so that nobody has to come again. */
    private static Set<ConfigKey> malformed(Configuration configuration, List<String> problems) {
        CommandLine parser = parser(new NodeOptions());
        Set<ConfigKey> malformed = new LinkedHashSet<>();
        for (Setting setting : configuration.settings()) {
            setting.mistakes(value -> refusal(parser, setting.key(), value)).forEach(why -> {
                problems.addAll(setting.refused(why).problems());
                malformed.add(setting.key());
            });
        }
        return malformed;
    }

    private static Optional<String> refusal(CommandLine parser, ConfigKey key, String value) {
        try {
            parser.parseArgs(key.option() + "=" + value);
            return Optional.empty();
        } catch (ParameterException e) {
            return Optional.of(reason(e, key, value));
        }
    }

    private static List<String> unknownLevels(Configuration configuration, LogLevels log) {
        return setting(configuration, "--log")
                // The variable is read long before, and was complained about then.
                .filter(setting -> setting.origin().kind() != SettingOrigin.Kind.ENVIRONMENT)
                .map(setting -> log.complaints().stream()
                        .flatMap(complaint -> setting.refused(complaint).problems().stream())
                        .toList())
                .orElse(List.of());
    }

    private static String blamed(Configuration configuration, RefusedOption refused) {
        return setting(configuration, refused.option())
                .map(setting -> setting.refused(refused.why()).problems().get(0))
                .orElseGet(refused::getMessage);
    }

    private static Optional<Setting> setting(Configuration configuration, String option) {
        return configuration.keys().ofOption(option).flatMap(configuration::setting);
    }

    private static CommandLine parser(NodeOptions options) {
        return Converters.register(new CommandLine(options)).setExpandAtFiles(false);
    }

    private static String reason(ParameterException e, ConfigKey key, String value) {
        boolean named = key.shape() == ConfigKey.Shape.MAP && value.indexOf('=') > 0;
        String name = named ? "'" + value.substring(0, value.indexOf('=')) + "': " : "";
        return e.getCause() instanceof TypeConversionException told
                ? name + told.getMessage()
                : name + "expected " + (key.shape() == ConfigKey.Shape.MAP ? "NAME=VALUE" : key.expectedOne())
                        + ", got '" + value + "'";
    }
}
