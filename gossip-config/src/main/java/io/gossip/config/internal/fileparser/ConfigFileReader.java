/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import io.gossip.config.internal.file.SmallFileReader;
import io.gossip.config.internal.key.ConfigKeyCatalog;
import io.gossip.config.internal.source.ParsedConfigFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Reads a configuration file in YAML, JSON or properties format, as its extension says. Unknown keys are errors. */
public final class ConfigFileReader {
    /** The environment variable that names the file. */
    public static final String VARIABLE = "GOSSIP_CONFIG";

    /** The key with which a JSON or YAML file names its schema for editors. It sets nothing. */
    public static final String SCHEMA_KEY = "$schema";

    private ConfigFileReader() {}

    /**
     * Reads a file. Blocks.
     *
     * @param file a regular file; relative paths in it are resolved against its directory
     * @param keys the keys that it may set
     * @return its settings and its errors
     * @throws IOException if the file cannot be read
     */
    public static ParsedConfigFile read(Path file, ConfigKeyCatalog keys) throws IOException {
        String name = file.toString().toLowerCase(Locale.ROOT);
        Parser parser;
        if (name.endsWith(".yaml") || name.endsWith(".yml")) {
            // A lambda, so that a missing YAML library fails inside the try block below.
            parser = (text, content) -> YamlTokens.read(text, content);
        } else if (name.endsWith(".json")) {
            parser = JsonTokens::read;
        } else if (name.endsWith(".properties")) {
            parser = PropertiesFileParser::read;
        } else {
            return failed(file, "unknown file format; the name must end with .yaml, .yml, .json or .properties");
        }
        try {
            String text = SmallFileReader.text(file);
            ParsedConfigFileBuilder content = new ParsedConfigFileBuilder(file, text, keys);
            parser.read(text, content);
            return content.build();
        } catch (LinkageError missingLibrary) {
            return failed(
                    file,
                    "the YAML library is missing; add org.yaml:snakeyaml to the dependencies (on the module path, also"
                            + " require org.yaml.snakeyaml), or use a JSON or properties file");
        } catch (CharacterCodingException notUtf8) {
            return failed(file, "the file is not valid UTF-8; save it in that encoding");
        }
    }

    private static ParsedConfigFile failed(Path file, String reason) {
        return ParsedConfigFile.failed(List.of(file + ": " + reason));
    }

    private interface Parser {
        void read(String text, ParsedConfigFileBuilder content) throws IOException;
    }
}
