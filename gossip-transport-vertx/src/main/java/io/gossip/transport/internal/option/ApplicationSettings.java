/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.option;

import static io.gossip.transport.internal.option.HttpOptionTable.READY_TIMEOUT;

import io.gossip.config.internal.fileparser.ConfigFileReader;
import io.gossip.config.internal.fileparser.SettingSources;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.source.LayeredConfiguration;
import io.gossip.config.internal.source.ParsedConfigFile;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.source.UnknownSetting;
import io.gossip.config.internal.text.ErrorMessageSecretRedactor;
import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.transport.internal.environment.ProcessSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The settings of an application's process, where system properties take the place of the program's flags. Each part of the library
 * validates only the settings that it uses.
 *
 * @param configuration the settings, which may be invalid
 * @param fileSource the property or variable that names the file
 * @param unknown the properties and variables that only look like settings
 */
public record ApplicationSettings(
        ProcessSettings process, LayeredConfiguration configuration, String fileSource, List<UnknownSetting> unknown) {
    private static final String FILE_PROPERTY = ConfigKey.PROPERTY_PREFIX + "config";
    private static final ConfigKeyCatalog KEYS = Settings.OF_APPLICATIONS;

    /** Reads the settings of a process. Blocks if a file is named. */
    public static ApplicationSettings of(ProcessSettings process) {
        Properties properties = process.properties();
        List<RawSetting> arguments = new ArrayList<>();
        List<UnknownSetting> unknown = new ArrayList<>();
        for (String name : new TreeSet<>(properties.stringPropertyNames())) {
            if (name.startsWith(ConfigKey.PROPERTY_PREFIX) && !name.equals(FILE_PROPERTY)) {
                String key = name.substring(ConfigKey.PROPERTY_PREFIX.length());
                String value = properties.getProperty(name, "");
                KEYS.find(key)
                        .ifPresentOrElse(
                                known -> arguments.add(RawSetting.ofArguments(known, List.of(value), name)),
                                () -> unknown.add(new UnknownSetting(
                                        "system property",
                                        name,
                                        value,
                                        KEYS.suggest(key).map(ConfigKey::property),
                                        KEYS.foreignReason(key))));
            }
        }
        String file = properties.getProperty(FILE_PROPERTY, SettingSources.fileName(process.variables()));
        SettingSources sources = SettingSources.of(KEYS, process.variables(), arguments);
        ParsedConfigFile content;
        try {
            content = sources.readFile(file.isBlank() ? null : Path.of(file));
        } catch (IOException | InvalidPathException unreadable) {
            content =
                    ParsedConfigFile.failed(List.of("cannot read " + file + ": " + ErrorTextSanitizer.ofFile(unreadable)
                            + ". Check the configuration file that -Dgossip.config or GOSSIP_CONFIG names"));
        }
        unknown.addAll(sources.environment().unknown());
        return new ApplicationSettings(
                process,
                sources.layeredOver(content),
                properties.getProperty(FILE_PROPERTY) != null ? FILE_PROPERTY : ConfigFileReader.VARIABLE,
                unknown);
    }

    /**
     * Returns the options of the node that are set, in their JSON form.
     *
     * @throws IllegalArgumentException with all errors, each naming its property, variable or line
     */
    public JsonObject node() {
        List<String> removed =
                unknown.stream().flatMap(setting -> setting.error().stream()).toList();
        return RawSetting.jsonOf(valid(ApplicationSettings::isOfNode, removed), NodeOptionTable.OPTIONS);
    }

    /**
     * Returns the settings that a server beyond the loopback must keep, however its options were made.
     *
     * @param names the keys that protect the server. The values of other keys may be invalid
     * @throws IllegalArgumentException if one of these settings or the file has an error, because a protection may then be lost
     */
    public List<RawSetting> protections(Set<String> names) {
        return valid(key -> names.contains(key.name()));
    }

    /**
     * Returns the settings of some keys.
     *
     * @throws IllegalArgumentException if one of them or the file has an error
     */
    public List<RawSetting> valid(Predicate<ConfigKey> keys) {
        return valid(keys, List.of());
    }

    private List<RawSetting> valid(Predicate<ConfigKey> keys, List<String> otherErrors) {
        List<RawSetting> settings = settings(keys);
        List<String> errors = new ArrayList<>(otherErrors);
        errors.addAll(configuration.sourceErrors());
        settings.forEach(setting -> errors.addAll(setting.errors()));
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(ErrorMessageSecretRedactor.of(String.join("; ", errors)));
        }
        return settings;
    }

    /**
     * Returns the value of {@code ready-timeout}, in milliseconds.
     *
     * @param warnings is told once of an invalid value, which does not prevent the start
     */
    public Optional<Long> readyTimeout(Consumer<String> warnings) {
        return configuration.setting(Settings.key(READY_TIMEOUT)).flatMap(setting -> {
            boolean isFirstRead = process.settle(setting.origin().name(setting.key()));
            if (setting.errors().isEmpty()) {
                return Optional.of(READY_TIMEOUT.form().read(READY_TIMEOUT.name(), setting.toJson()));
            }
            if (isFirstRead) {
                warnings.accept("Ignoring an invalid ready-timeout: " + String.join("; ", setting.errors()));
            }
            return Optional.empty();
        });
    }

    /** {@return the settings of some keys, which may be invalid} */
    List<RawSetting> settings(Predicate<ConfigKey> keys) {
        return configuration.settings().stream()
                .filter(setting -> keys.test(setting.key()))
                .toList();
    }

    static boolean isOfNode(ConfigKey key) {
        return key.table().equals(NodeOptionTable.OPTIONS);
    }
}
