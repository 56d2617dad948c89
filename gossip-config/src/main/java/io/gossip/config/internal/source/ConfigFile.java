/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import io.gossip.config.internal.file.RegularFile;
import io.gossip.config.internal.key.ConfigKeys;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Reads a file of settings: YAML, JSON or properties, by its name. Strict: what is not known is a mistake. */
public final class ConfigFile {
    private ConfigFile() {}

    /**
     * Reads a file.
     *
     * @param file the file, a regular one; relative names of files in it are taken to be relative to its folder
     * @param keys what may be set
     * @return what it sets, and all that is wrong with it
     * @throws IOException if it cannot be read
     */
    public static FileContent read(Path file, ConfigKeys keys) throws IOException {
        String name = file.toString().toLowerCase(Locale.ROOT);
        Syntax syntax;
        if (name.endsWith(".yaml") || name.endsWith(".yml")) {
            syntax = (text, settings) -> YamlFileParser.read(text, settings); // may be missing
        } else if (name.endsWith(".json")) {
            syntax = JsonFileParser::json;
        } else if (name.endsWith(".properties")) {
            syntax = PropertiesFileParser::read;
        } else {
            return nothingBut(
                    file + ": its name does not tell what it holds, let it end with .yaml, .json or .properties");
        }
        try {
            String text = RegularFile.text(file);
            FileContentBuilder settings = new FileContentBuilder(file, text, keys);
            syntax.read(text, settings);
            return settings.finished();
        } catch (LinkageError missing) {
            return nothingBut(
                    file + ": to read YAML, put com.fasterxml.jackson.dataformat:jackson-dataformat-yaml on the class"
                            + " path, or write JSON or properties");
        } catch (CharacterCodingException notUtf8) {
            return nothingBut(file + ": not text in UTF-8");
        }
    }

    private static FileContent nothingBut(String problem) {
        return new FileContent(List.of(), List.of(problem), Set.of(), false, "");
    }

    private interface Syntax {
        void read(String text, FileContentBuilder settings) throws IOException;
    }
}
