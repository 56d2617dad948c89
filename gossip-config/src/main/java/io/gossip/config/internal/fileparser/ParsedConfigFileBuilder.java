/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import io.gossip.config.internal.key.ConfigKey;
import io.gossip.config.internal.key.ConfigKey.Shape;
import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.source.ParsedConfigFile;
import io.gossip.config.internal.source.RawSetting;
import io.gossip.config.internal.source.SettingOrigin;
import io.gossip.config.internal.type.PathType;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the settings and the errors of one file while it is parsed. */
final class ParsedConfigFileBuilder {
    private final Path file;
    private final String text;
    private final ConfigKeyCatalog keys;
    private final Map<ConfigKey, RawSetting> settings = new LinkedHashMap<>();
    private final List<String> errors = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Set<ConfigKey> misspelled = new LinkedHashSet<>();
    private final Set<ConfigKey> malformed = new LinkedHashSet<>();
    private boolean complete = true;

    ParsedConfigFileBuilder(Path file, String text, ConfigKeyCatalog keys) {
        this.file = file;
        this.text = text;
        this.keys = keys;
    }

    /** Starts an entry. Reports an error and returns empty if the key is unknown or was already set. */
    Optional<ConfigKey> begin(String name, int line) {
        Optional<ConfigKey> key = keys.find(name);
        if (key.isEmpty()) {
            error(line, keys.unknownKeyError(name));
            keys.suggest(name).ifPresent(misspelled::add);
        }
        return key.filter(known -> isFirst(known, line));
    }

    /** {@return the map key with the given name, or empty if there is none} */
    Optional<ConfigKey> map(String name) {
        return keys.find(name).filter(key -> key.shape() == Shape.MAP);
    }

    /** Sets a key. */
    void set(ConfigKey key, List<String> values, int line) {
        List<String> resolved = key.type() instanceof PathType
                ? values.stream().map(this::resolveAgainstFile).toList()
                : values;
        settings.put(key, new RawSetting(key, resolved, SettingOrigin.inFile(file.toString(), line)));
    }

    /** Adds one entry to a map. */
    void add(ConfigKey map, String name, String value, int line) {
        RawSetting before =
                settings.getOrDefault(map, new RawSetting(map, List.of(), SettingOrigin.inFile(file.toString(), line)));
        if (before.names().contains(name)) {
            error(line, map.name() + ": '" + name + "' is given twice; remove one of the two entries");
        }
        settings.put(
                map,
                new RawSetting(
                        map,
                        append(before.values(), name + "=" + value),
                        before.origin(),
                        append(before.names(), name)));
    }

    /** Reports a value of the wrong type. */
    void unexpected(ConfigKey key, String got, int line) {
        String hint = key.shape() == Shape.MAP ? " (" + key.name() + ": {NAME: VALUE})" : "";
        error(line, key.name() + ": expected " + key.expected() + hint + ", got " + got);
        malformed.add(key);
    }

    /** Reports an item of the wrong type; {@code part} identifies the item. */
    void unexpected(ConfigKey key, String part, String got, int line) {
        error(line, key.name() + ": " + part + ": expected " + key.type().expected() + ", got " + got);
        malformed.add(key);
    }

    /** Reports an error in a line. */
    void error(int line, String reason) {
        errors.add(file + ":" + line + ": " + reason);
    }

    /** Reports an error at a column of a line. */
    void error(int line, int column, String reason) {
        errors.add(file + ":" + line + ":" + column + ": " + reason);
    }

    /** Reports a part of a line that is ignored. */
    void warning(int line, String reason) {
        warnings.add(file + ":" + line + ": " + reason);
    }

    /** Records that an unknown part of the file was not parsed. */
    void markIncomplete() {
        complete = false;
    }

    ParsedConfigFile build() {
        Set<ConfigKey> invalidKeys = new LinkedHashSet<>(misspelled);
        invalidKeys.removeAll(settings.keySet());
        invalidKeys.addAll(malformed);
        return new ParsedConfigFile(List.copyOf(settings.values()), errors, warnings, invalidKeys, complete, text);
    }

    private static List<String> append(List<String> texts, String another) {
        return Stream.concat(texts.stream(), Stream.of(another)).toList();
    }

    private boolean isFirst(ConfigKey key, int line) {
        RawSetting before = settings.get(key);
        if (before != null) {
            error(
                    line,
                    key.name() + ": given twice, first at " + before.origin().where() + "; remove one of the two");
        }
        return before == null;
    }

    private String resolveAgainstFile(String name) {
        try {
            return name.isEmpty() ? name : file.resolveSibling(name).toString();
        } catch (InvalidPathException invalid) {
            return name; // the setting reports it, with its line
        }
    }
}
