/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.type.EnumType;
import io.gossip.config.internal.type.PathType;
import io.gossip.config.internal.type.TextType;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The settings in the object {@code gossip} of a verticle's deployment configuration.
 *
 * <p>Another library, such as vertx-config, has parsed the object already, and has guessed the type of each value. So every value is
 * turned back into text, and then takes the same path as a variable. A setting whose value is free text accepts only strings, because
 * the guess cannot be undone there: the cluster id {@code 007} arrives as 7, and the zone {@code 1.10} as 1.1.
 *
 * @param settings the valid settings
 * @param mistakes the errors in the others
 */
public record DeploymentObject(List<RawSetting> settings, List<Mistake> mistakes) {
    /**
     * An error in the object.
     *
     * @param key the name directly below the object, which may be unknown; empty if there is no object
     * @param message one line
     */
    public record Mistake(String key, String message) {}

    /** The name of the object. */
    public static final String NAME = "gossip";

    private static final String PLACE = " in the deployment configuration";

    /** Copies the lists. */
    public DeploymentObject {
        settings = List.copyOf(settings);
        mistakes = List.copyOf(mistakes);
    }

    /** {@return the messages about the keys with some names} */
    public List<String> errors(Predicate<String> keys) {
        return mistakes.stream()
                .filter(mistake -> keys.test(mistake.key()))
                .map(Mistake::message)
                .toList();
    }

    /** {@return whether a configuration has the object} It may be flattened to names such as {@code gossip.seed}, as properties are. */
    public static boolean isIn(JsonObject config) {
        return config.fieldNames().stream()
                .anyMatch(name -> name.equals(NAME) || name.startsWith(ConfigKey.PROPERTY_PREFIX));
    }

    /**
     * Reads the object. A null value sets nothing, and a flattened name overrides a nested one.
     *
     * @param properties the system properties, whose copies in the configuration are skipped, because they are read at their source
     */
    public static DeploymentObject read(JsonObject config, ConfigKeyCatalog keys, Properties properties) {
        List<RawSetting> settings = new ArrayList<>();
        List<Mistake> mistakes = new ArrayList<>();
        TreeMap<String, Object> values = new TreeMap<>();
        switch (config.getValue(NAME)) {
            case null -> {}
            case JsonObject object -> flatten(NAME, object, values);
            default ->
                mistakes.add(new Mistake(
                        "", NAME + PLACE + " must be an object, such as {\"seed\": \"shop-members:7280\"}"));
        }
        config.stream()
                .filter(field -> field.getKey().startsWith(ConfigKey.PROPERTY_PREFIX))
                .forEach(field -> flatten(field.getKey(), field.getValue(), values));
        values.forEach((path, value) -> {
            if (value.toString().equals(properties.getProperty(path))) {
                return;
            }
            String name = path.substring(ConfigKey.PROPERTY_PREFIX.length());
            Optional<ConfigKey> key = keys.find(name);
            if (key.isEmpty()) {
                mistakes.add(new Mistake(
                        name.replaceFirst("(?s)\\..*", ""), NAME + PLACE + ": " + keys.unknownKeyError(name)));
            } else {
                add(key.get(), value, settings, error -> mistakes.add(new Mistake(name, error)));
            }
        });
        return new DeploymentObject(settings, mistakes);
    }

    private static void flatten(String path, @Nullable Object value, TreeMap<String, Object> values) {
        if (value instanceof JsonObject object) {
            object.fieldNames().forEach(name -> flatten(path + "." + name, object.getValue(name), values));
        } else if (value != null) {
            values.put(path, value);
        }
    }

    private static void add(ConfigKey key, Object value, List<RawSetting> settings, Consumer<String> errors) {
        SettingOrigin origin = new SettingOrigin(SettingOrigin.Kind.OPTION, key.property() + PLACE);
        Iterable<Object> items =
                value instanceof JsonArray array && key.shape() == ConfigKey.Shape.LIST ? array : List.of(value);
        List<String> texts = new ArrayList<>();
        for (Object item : items) {
            String text = text(key, item);
            if (text == null) {
                errors.accept(origin.describe(key) + ": expected " + key.expected() + ", got " + describe(item));
                return;
            }
            texts.addAll(text.isBlank() ? List.of("") : ListValueSplitter.unquoteAndSplit(key, text.strip()));
        }
        RawSetting setting = new RawSetting(key, texts, origin);
        setting.errors().forEach(errors);
        if (setting.errors().isEmpty()) {
            settings.add(setting);
        }
    }

    private static @Nullable String text(ConfigKey key, @Nullable Object item) {
        if (item instanceof String text) {
            return text;
        }
        if (key.type() instanceof EnumType<?> words
                && words.constants().containsKey("off")
                && Boolean.FALSE.equals(item)) {
            return "off"; // YAML 1.1 reads that word as a boolean
        }
        boolean isFreeText = key.type() instanceof TextType || key.type() instanceof PathType;
        return !isFreeText && (item instanceof Number || item instanceof Boolean) ? item.toString() : null;
    }

    private static String describe(@Nullable Object item) {
        return switch (item) {
            case null -> "nothing";
            case JsonArray _ -> "a list";
            case JsonObject _ -> "a map";
            default -> item + " without quotes; put the text in quotes";
        };
    }
}
