/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKeys;
import io.gossip.config.internal.text.EnvironmentText;
import java.math.BigDecimal;
import java.util.Locale;

/** A JSON Schema of a file of settings, by which editors complete and check it. */
public final class ConfigSchema {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private ConfigSchema() {}

    /** {@return the schema, draft 2020-12, for files with these keys} */
    public static ObjectNode of(ConfigKeys keys) {
        ObjectNode schema = JSON.objectNode()
                .put("$schema", "https://json-schema.org/draft/2020-12/schema")
                .put("title", "Configuration of gossip node")
                .put("type", "object")
                .put("additionalProperties", false);
        ObjectNode properties = schema.putObject("properties");
        for (ConfigKey key : keys.all()) {
            properties.set(key.name(), property(key));
        }
        return schema;
    }

    private static ObjectNode property(ConfigKey key) {
        ObjectNode property = JSON.objectNode().put("description", sentence(key));
        switch (key.shape()) {
            case ONE -> {
                property.setAll(value(key));
                putDefault(property, key);
            }
            case LIST -> {
                property.setAll(value(key));
                types(property, "array", "string").set("items", value(key)); // one alone needs no list
            }
            case MAP -> property.put("type", "object").set("additionalProperties", value(key));
        }
        return property;
    }

    private static ObjectNode value(ConfigKey key) {
        ObjectNode value = JSON.objectNode();
        return switch (key.form()) {
            case TEXT ->
                key.shape() == ConfigKey.Shape.MAP
                        ? types(value, "string", "number", "boolean")
                        : value.put("type", "string");
            case FILE, DIRECTORY -> value.put("type", "string").put("minLength", 1);
            case HOST_PORT -> value.put("type", "string").put("pattern", pattern(key));
            case DURATION ->
                types(value, "string", "integer")
                        .put("pattern", pattern(key))
                        .put("minimum", 0)
                        .put("maximum", 0); // the one number that needs no unit
            case SIZE -> types(value, "integer", "string").put("minimum", 0).put("pattern", pattern(key));
            case INTEGER -> value.put("type", "integer").put("minimum", 0);
            case NUMBER -> value.put("type", "number").put("exclusiveMinimum", 0);
            case TRUTH -> value.put("type", "boolean");
            case CHOICE -> choice(value.put("type", "string"), key);
        };
    }

    private static String pattern(ConfigKey key) {
        String one = "(" + key.form().pattern() + ")";
        return "^" + one + (key.shape() == ConfigKey.Shape.LIST ? "(" + EnvironmentText.SEPARATOR + one + ")*" : "")
                + "$";
    }

    private static ObjectNode types(ObjectNode value, String... types) {
        var array = value.putArray("type");
        for (String type : types) {
            array.add(type);
        }
        return value;
    }

    private static ObjectNode choice(ObjectNode value, ConfigKey key) {
        key.choices().forEach(value.putArray("enum")::add);
        return value;
    }

    private static void putDefault(ObjectNode property, ConfigKey key) {
        String value = key.defaultValue();
        if (value != null) {
            switch (key.form()) {
                case INTEGER, NUMBER -> property.put("default", new BigDecimal(value));
                case TRUTH -> property.put("default", Boolean.parseBoolean(value));
                default -> property.put("default", value);
            }
        }
    }

    private static String sentence(ConfigKey key) {
        String meaning = key.meaning();
        return meaning.substring(0, 1).toUpperCase(Locale.ROOT) + meaning.substring(1) + ". Default: " + key.byDefault()
                + ".";
    }
}
