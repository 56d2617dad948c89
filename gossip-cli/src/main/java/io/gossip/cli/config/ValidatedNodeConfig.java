/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.log.LogSettings;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.source.ConfigException;
import io.gossip.config.internal.source.LayeredConfiguration;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.source.SettingOrigin;
import io.gossip.config.internal.value.OptionValueStore;
import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.ServiceOffer;
import io.gossip.transport.internal.option.HttpOptionTable;
import io.gossip.transport.internal.option.ProgramOptionTable;
import io.gossip.transport.internal.option.Settings;
import io.gossip.web.AccessToken;
import io.gossip.web.GossipWebOptions;
import io.gossip.web.TokenRole;
import io.gossip.web.internal.monitoring.HttpAddressAdvertiser;
import io.gossip.web.internal.settings.TokenFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A configuration that has passed all checks that are possible before the member starts.
 *
 * @param configuration the settings and their origins
 * @param member the resulting library options
 * @param offers the servers that the member offers
 * @param log the resulting log levels
 */
public record ValidatedNodeConfig(
        LayeredConfiguration configuration, MemberLibraryOptions member, List<OfferEntry> offers, LogSettings log) {
    /** For each flag, the flags that its checks depend on. While one of those is invalid, an error would only be a follow-up error. */
    private static final Map<String, Set<String>> DEPENDENCIES = Map.of(
            "--service", Set.of("--service-type"),
            "--listen-addr", Set.of("--read-token-file", "--write-token-file"),
            "--plain", Set.of("--secret-file"),
            "--tls-cert", Set.of("--tls-key"),
            "--tls-key", Set.of("--tls-cert"),
            "--set", Set.of("--max-entry-bytes", "--profile"));

    /**
     * Validates a configuration, without the variables that hold credentials. Blocks.
     *
     * @throws ConfigException with all errors and their origins
     * @throws CommandException if the only errors are files that cannot be read
     */
    public static ValidatedNodeConfig of(LayeredConfiguration configuration) {
        return of(configuration, CredentialSources.of(Map.of()));
    }

    /** Like {@link #of(LayeredConfiguration)}, with the credentials of a process. */
    public static ValidatedNodeConfig of(LayeredConfiguration configuration, CredentialSources credentials) {
        ValidatedNodeConfig valid = ofReload(configuration, credentials);
        List<String> errors = new ArrayList<>();
        for (TokenRole role : TokenRole.values()) {
            configuration
                    .setting(tokenFileKey(role))
                    .filter(file -> valid.tokens(role).isEmpty())
                    .ifPresent(file -> errors.add(
                            file.error(TokenFile.noToken(file.values().get(0)))));
        }
        throwIfAny(configuration, errors, List.of());
        return valid;
    }

    /** Like {@link #of}, but accepts a token file with only comments, which revokes its tokens. */
    public static ValidatedNodeConfig ofReload(LayeredConfiguration configuration, CredentialSources credentials) {
        List<String> errors = new ArrayList<>(configuration.sourceErrors());
        errors.addAll(configuration.valueErrors());

        // The valid settings are checked further, so that one run reports as many errors as possible.
        LayeredConfiguration valid = configuration.validPart();
        Optional<RawSetting> logSetting = valid.setting(Settings.key(ProgramOptionTable.LOG));
        LogSettings log = LogSettings.parse(
                logSetting.map(setting -> setting.values().get(0)).orElse(""));
        logSetting
                // Errors in GOSSIP_LOG were already logged when logging was set up.
                .filter(setting -> setting.origin().kind() != SettingOrigin.Kind.ENVIRONMENT)
                .ifPresent(setting -> log.warnings().forEach(reason -> errors.add(setting.error(reason))));

        ValidationErrorCollector validation = new ValidationErrorCollector();
        MemberLibraryOptions member = MemberLibraryOptions.of(valid, credentials, validation);
        OptionValueStore program = new OptionValueStore(ProgramOptionTable.OPTIONS);
        program.read(valid.toJson(ProgramOptionTable.OPTIONS));
        List<OfferEntry> offers = OfferEntry.parseAll(program.get(ProgramOptionTable.OFFERS), validation);
        throwIfAny(configuration, errors, withoutFollowUpErrors(configuration, validation.all()));
        return new ValidatedNodeConfig(configuration, member, offers, log);
    }

    private static List<InvalidOptionException> withoutFollowUpErrors(
            LayeredConfiguration configuration, List<InvalidOptionException> errors) {
        Set<ConfigKey> invalidKeys = configuration.invalidKeys();
        return errors.stream()
                .filter(error -> {
                    Set<String> dependencies = DEPENDENCIES.getOrDefault(error.flag(), Set.of());
                    return error.isUnreadableFile()
                            || dependencies.isEmpty()
                            || (configuration.file().isComplete()
                                    && invalidKeys.stream().noneMatch(key -> dependencies.contains(key.flag())));
                })
                .toList();
    }

    private static void throwIfAny(
            LayeredConfiguration configuration, List<String> errors, List<InvalidOptionException> invalid) {
        List<String> all = new ArrayList<>(errors);
        invalid.forEach(error -> all.add(withOrigin(configuration, error.flag(), error.reason())));
        if (all.isEmpty()) {
            return;
        }
        if (errors.isEmpty() && invalid.stream().allMatch(InvalidOptionException::isUnreadableFile)) {
            throw new CommandException(
                    all, Objects.requireNonNull(invalid.get(0).getCause()));
        }
        throw new ConfigException(all);
    }

    /**
     * Returns a warning if a service is announced at the gossip address, because other machines cannot reach HTTP. There is none for the
     * default service, which the user did not ask for.
     *
     * @param advertised the advertised gossip address of the running member
     */
    public Optional<String> serviceWarning(GossipAddress advertised) {
        ServiceOffer service = member.gossip().getService();
        if (service == null
                || service.host() != null
                || configuration
                        .setting(Settings.key(ProgramOptionTable.SERVICE))
                        .isEmpty()
                || member.web().getAdvertiseAddress() != null
                || !HttpAddressAdvertiser.isLoopback(member.web().getHost())
                || HttpAddressAdvertiser.isLoopback(advertised.host())) {
            return Optional.empty();
        }
        return Optional.of("Service '" + service.type() + "' is announced at the gossip address " + advertised
                + ", because HTTP listens only on the loopback. Set --service-host (GOSSIP_SERVICE_HOST) to the address"
                + " at which the service answers");
    }

    /** {@return the names of the keys that differ between the two configurations; a token file also differs if its tokens do} */
    public List<String> differences(ValidatedNodeConfig other) {
        Set<ConfigKey> keys = new LinkedHashSet<>(configuration.differences(other.configuration));
        for (TokenRole role : TokenRole.values()) {
            if (!tokens(role).equals(other.tokens(role))) {
                keys.add(tokenFileKey(role));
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
    public void rejectDamagedTokens(ValidatedNodeConfig running) {
        for (TokenRole role : TokenRole.values()) {
            TokenFile.damage(running.tokens(role), tokens(role)).ifPresent(reason -> {
                throw damagedTokens(role, reason);
            });
        }
    }

    /**
     * Reads the token files of this configuration again. Blocks.
     *
     * @return this configuration with the current tokens of each file that is usable
     */
    public ValidatedNodeConfig withCurrentTokens(CredentialSources credentials) {
        List<AccessToken> all = new ArrayList<>();
        for (TokenRole role : TokenRole.values()) {
            currentTokens(role, credentials).forEach(token -> all.add(new AccessToken(token, role)));
        }
        GossipWebOptions web = new GossipWebOptions(member.web());
        web.getSecurity().setTokens(all);
        return new ValidatedNodeConfig(
                configuration, new MemberLibraryOptions(member.gossip(), web, member.dataDir()), offers, log);
    }

    /** {@return the tokens that the file of a role has now, or those in use if it is unusable} */
    private List<String> currentTokens(TokenRole role, CredentialSources credentials) {
        String file = configuration
                .toJson(HttpOptionTable.OPTIONS)
                .getString(WebOptionsTranslator.tokenFileOption(role).name());
        try {
            return file == null
                    ? List.of()
                    : TokenFile.parse(
                            credentials.tokenFile(file),
                            tokens(role),
                            credentials.variable(WebOptionsTranslator.tokenVariable(role)));
        } catch (IOException | IllegalArgumentException alreadyReported) {
            return tokens(role);
        }
    }

    private ConfigException damagedTokens(TokenRole role, String reason) {
        return new ConfigException(
                List.of(withOrigin(configuration, tokenFileKey(role).flag(), reason)));
    }

    private static ConfigKey tokenFileKey(TokenRole role) {
        return Settings.key(WebOptionsTranslator.tokenFileOption(role));
    }

    private List<String> tokens(TokenRole role) {
        return member.web().getSecurity().getTokens().stream()
                .filter(token -> token.role() == role)
                .map(AccessToken::token)
                .toList();
    }

    /** An error in a variable that holds credentials has its name as the flag, and already names it. */
    private static String withOrigin(LayeredConfiguration configuration, String flag, String reason) {
        return configuration
                .keys()
                .findByFlag(flag)
                .flatMap(configuration::setting)
                .map(setting -> setting.error(reason))
                .orElse(flag.startsWith(ConfigKey.VARIABLE_PREFIX) ? reason : flag + ": " + reason);
    }
}
