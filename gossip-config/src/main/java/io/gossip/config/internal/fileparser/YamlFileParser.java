/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;

/** Parses YAML. It is a separate class because the YAML library is optional. */
final class YamlFileParser {
    private YamlFileParser() {}

    static void read(String text, ParsedConfigFileBuilder content) throws IOException {
        // Treat yes, no, on and off as strings.
        YAMLFactory factory = new YAMLFactory().enable(YAMLParser.Feature.PARSE_BOOLEAN_LIKE_WORDS_AS_STRINGS);
        JsonYamlFileParser.read(
                factory,
                "YAML",
                SyntaxErrorAdvice::inYaml,
                parser -> parser instanceof YAMLParser yaml && yaml.isCurrentAlias(),
                text,
                content);
    }
}
