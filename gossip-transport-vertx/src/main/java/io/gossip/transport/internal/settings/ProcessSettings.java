/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.settings;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeys;
import io.gossip.config.internal.key.ValueForm;
import io.gossip.config.internal.source.ConfigFile;
import io.gossip.config.internal.source.FileContent;
import io.gossip.config.internal.source.Setting;
import io.gossip.config.internal.source.SettingOrigin;
import io.gossip.config.internal.source.ValueSplitter;
import io.gossip.config.internal.text.DurationText;
import io.gossip.config.internal.text.EnvironmentText;
import io.gossip.config.internal.text.ErrorText;
import io.gossip.config.internal.text.Redaction;
import io.gossip.config.internal.type.EnumType;
import io.gossip.transport.internal.logging.Loggers;
import io.gossip.transport.option.Form;
import io.gossip.transport.option.Option;
import io.gossip.transport.option.OptionException;
import io.gossip.transport.option.OptionTable;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;

/**
 * The options of a node as its process has them, for who is started without any: the system property {@code gossip.seed},
 * else the environment variable {@code GOSSIP_SEED}, else the key {@code seed} of the file that {@code gossip.config} or {@code
 * GOSSIP_CONFIG} names, and so on, by the names and with the forms that the command line has.
 */
public final class ProcessSettings {
    private static final String PROPERTY = "gossip.";
    private static final String FILE = "config";

    private static final System.Logger LOG = Loggers.of(ProcessSettings.class);

    private final OptionTable table;
    private final ConfigKeys keys;

    public ProcessSettings(OptionTable table) {
        this.table = table;
        keys = new ConfigKeys(table.options().stream().map(this::key).toList(), Map.of());
    }

    /**
     * Reads the options.
     *
     * @param properties as of the system
     * @param environment as of the system; what is empty there is not set
     * @return what is set, by the names of the options
     * @throws IllegalArgumentException naming all that is wrong, by property, variable or line of the file
     */
    public JsonObject read(Properties properties, Map<String, String> environment) {
        String fileOfEnvironment = EnvironmentText.unquoted(environment.getOrDefault(ConfigKeys.variable(FILE), ""));
        FileContent file = file(properties.getProperty(PROPERTY + FILE, fileOfEnvironment));
        List<String> problems = new ArrayList<>(file.problems());
        JsonObject json = new JsonObject();
        for (Option<?> option : table.options()) {
            ConfigKey key = keys.find(table.setting(option)).orElseThrow();
            setting(key, properties, environment, file).ifPresent(setting -> {
                List<String> mistakes = setting.mistakes(text -> refusal(option.form(), text));
                mistakes.forEach(why -> problems.addAll(setting.refused(why).problems()));
                if (mistakes.isEmpty()) {
                    json.put(option.name(), value(option.form(), setting));
                }
            });
        }
        if (!problems.isEmpty()) {
            throw new IllegalArgumentException(Redaction.of(String.join("; ", problems)));
        }
        misspelt(properties, environment).forEach(told -> LOG.log(System.Logger.Level.WARNING, told));
        return json;
    }

    /** What looks much like a setting and is none; other things may have names of their own that begin as ours do. */
    public List<String> misspelt(Properties properties, Map<String, String> environment) {
        List<String> told = new ArrayList<>();
        for (String name : new TreeSet<>(properties.stringPropertyNames())) {
            if (name.startsWith(PROPERTY)) {
                meant(name.substring(PROPERTY.length()))
                        .ifPresent(key -> told.add("system property " + name + " is no setting, did you mean "
                                + PROPERTY + key.name() + "?"));
            }
        }
        String prefix = ConfigKeys.variable("");
        for (String name : new TreeSet<>(environment.keySet())) {
            if (name.startsWith(prefix)) {
                meant(name.substring(prefix.length()).toLowerCase(Locale.ROOT).replace('_', '-'))
                        .ifPresent(key -> told.add("environment variable " + name + " is no setting, did you mean "
                                + key.variable() + "?"));
            }
        }
        return told;
    }

    private Optional<ConfigKey> meant(String name) {
        return name.equals(FILE) || keys.find(name).isPresent() ? Optional.empty() : keys.nearest(name);
    }

    /** What the strongest source says. */
    private static Optional<Setting> setting(
            ConfigKey key, Properties properties, Map<String, String> environment, FileContent file) {
        String property = PROPERTY + key.name();
        String text = properties.getProperty(property);
        String variable = environment.getOrDefault(key.variable(), "");
        if (text != null) {
            return Optional.of(new Setting(
                    key,
                    ValueSplitter.given(key, List.of(text)),
                    new SettingOrigin(SettingOrigin.Kind.OPTION, property)));
        }
        // Kubernetes sets GOSSIP_PEER_PORT=tcp://… if there is a Service named gossip-peer.
        boolean isServiceLink = key.variable().endsWith("_PORT") && variable.matches("(tcp|udp|sctp)://.*");
        return variable.isBlank() || isServiceLink
                ? file.settings().stream()
                        .filter(setting -> setting.key().equals(key))
                        .findFirst()
                : Optional.of(new Setting(
                        key,
                        ValueSplitter.values(key, variable),
                        new SettingOrigin(SettingOrigin.Kind.ENVIRONMENT, key.variable())));
    }

    private ConfigKey key(Option<?> option) {
        String setting = table.setting(option);
        return new ConfigKey(
                setting,
                "--" + setting,
                ConfigKeys.variable(setting),
                option.form().isList() ? ConfigKey.Shape.LIST : ConfigKey.Shape.ONE,
                ValueForm.of(option.form()),
                option.form() instanceof EnumType<?> word
                        ? List.copyOf(word.constants().keySet())
                        : List.of(),
                option.says(),
                "",
                false);
    }

    @SuppressWarnings("UnusedException") // its message repeats the name, which may be a secret
    private FileContent file(String name) {
        try {
            return name.isBlank() ? FileContent.empty() : ConfigFile.read(Path.of(name), keys);
        } catch (IOException | InvalidPathException unreadable) {
            throw new IllegalArgumentException(
                    Redaction.of("cannot read " + name + ": " + ErrorText.ofFile(unreadable)));
        }
    }

    /** Why a text is no value, or none of several; empty if it is one. */
    private static Optional<String> refusal(Form<?> form, String text) {
        try {
            form.read("", form.typed(text));
            return Optional.empty();
        } catch (OptionException outOfBounds) {
            return Optional.of(outOfBounds.complaint(DurationText::ofMillis));
        } catch (IllegalArgumentException misspelt) {
            return Optional.of(String.valueOf(misspelt.getMessage()));
        }
    }

    private static Object value(Form<?> form, Setting setting) {
        return setting.key().shape() == ConfigKey.Shape.LIST
                ? new JsonArray(ValueSplitter.given(setting.key(), setting.values()))
                : form.typed(setting.values().get(0));
    }
}
