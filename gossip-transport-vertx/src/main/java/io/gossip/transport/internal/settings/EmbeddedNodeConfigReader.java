/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.settings;

import io.gossip.config.internal.fileparser.ConfigFileReader;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.source.EnvironmentVariableSettings;
import io.gossip.config.internal.source.ParsedConfigFile;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.config.internal.text.QuoteStripper;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.gossip.transport.option.OptionTable;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reads the options of an embedded node from its process. For the key {@code seed}, the system property {@code gossip.seed} takes precedence
 * over the environment variable {@code GOSSIP_SEED}, which takes precedence over the file that {@code gossip.config} or {@code GOSSIP_CONFIG}
 * names. Keys and values are the same as for the program.
 */
public final class EmbeddedNodeConfigReader {
    private static final String PROPERTY_PREFIX = "gossip.";
    private static final String FILE_KEY = "config";
    private static final System.Logger LOG = VertxAwareLoggerFactory.of(EmbeddedNodeConfigReader.class);

    private final ConfigKeyCatalog keys;

    /** Creates a reader for the keys of a table. */
    public EmbeddedNodeConfigReader(OptionTable table) {
        keys = ConfigKeyCatalog.of(table);
    }

    /**
     * Reads the options. Blocks if a file is named.
     *
     * @param properties the system properties
     * @param environment the environment variables; an empty variable sets nothing
     * @return the options that are set, in their JSON form
     * @throws IllegalArgumentException with all errors, each naming its property, variable or line
     */
    public JsonObject read(Properties properties, Map<String, String> environment) {
        String fileVariable = QuoteStripper.unquoted(environment.getOrDefault(ConfigFileReader.VARIABLE, ""));
        ParsedConfigFile file = readFile(properties.getProperty(PROPERTY_PREFIX + FILE_KEY, fileVariable));

        // Unlike the program, a library accepts a key together with its alternative, and the options class chooses
        // between them.
        Map<ConfigKey, RawSetting> effective = new HashMap<>();
        Stream.of(
                        file.settings(),
                        EnvironmentVariableSettings.read(environment, keys, Set.of())
                                .settings(),
                        fromProperties(properties))
                .flatMap(List::stream)
                .forEach(setting -> effective.put(setting.key(), setting));
        List<RawSetting> settings = keys.all().stream()
                .flatMap(key -> Stream.ofNullable(effective.get(key)))
                .toList();

        List<String> errors = new ArrayList<>(file.errors());
        settings.forEach(setting -> errors.addAll(setting.errors()));
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(ErrorMessageSecretRedactor.of(String.join("; ", errors)));
        }
        misspellingWarnings(properties, environment).forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        JsonObject json = new JsonObject();
        settings.forEach(setting -> json.put(setting.key().option().name(), setting.toJson()));
        return json;
    }

    /**
     * Returns a warning for each property and variable that resembles a key. Other names with the same prefix are ignored, because they may
     * belong to the application.
     */
    public List<String> misspellingWarnings(Properties properties, Map<String, String> environment) {
        List<String> warnings = new ArrayList<>();
        for (String name : new TreeSet<>(properties.stringPropertyNames())) {
            if (name.startsWith(PROPERTY_PREFIX)) {
                suggest(name.substring(PROPERTY_PREFIX.length()))
                        .ifPresent(key -> warnings.add("Ignoring unknown system property " + name + ", did you mean "
                                + PROPERTY_PREFIX + key.name() + "?"));
            }
        }
        for (String name : new TreeSet<>(environment.keySet())) {
            if (name.startsWith(ConfigKey.VARIABLE_PREFIX)) {
                suggest(name.substring(ConfigKey.VARIABLE_PREFIX.length())
                                .toLowerCase(Locale.ROOT)
                                .replace('_', '-'))
                        .ifPresent(key -> warnings.add("Ignoring unknown environment variable " + name
                                + ", did you mean " + key.variable() + "?"));
            }
        }
        return warnings;
    }

    private Optional<ConfigKey> suggest(String name) {
        return name.equals(FILE_KEY) || keys.find(name).isPresent() ? Optional.empty() : keys.suggest(name);
    }

    private List<RawSetting> fromProperties(Properties properties) {
        List<RawSetting> settings = new ArrayList<>();
        for (ConfigKey key : keys.all()) {
            String property = PROPERTY_PREFIX + key.name();
            String text = properties.getProperty(property);
            if (text != null) {
                settings.add(RawSetting.ofArguments(key, List.of(text), property));
            }
        }
        return settings;
    }

    @SuppressWarnings("UnusedException") // the cause repeats the file name, which may be a misplaced secret
    private ParsedConfigFile readFile(String name) {
        try {
            return name.isBlank() ? ParsedConfigFile.empty() : ConfigFileReader.read(Path.of(name), keys);
        } catch (IOException | InvalidPathException unreadable) {
            throw new IllegalArgumentException(
                    ErrorMessageSecretRedactor.of("cannot read " + name + ": " + ErrorTextSanitizer.ofFile(unreadable)
                            + ". Check the configuration file that -Dgossip.config or GOSSIP_CONFIG names"));
        }
    }
}
