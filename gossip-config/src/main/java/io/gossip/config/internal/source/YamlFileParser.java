/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.source;

import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;

/** YAML, whose library need not be there as long as nobody writes it. */
final class YamlFileParser {
    private YamlFileParser() {}

    static void read(String text, FileContentBuilder settings) throws IOException {
        // yes, no, on and off are words.
        YAMLFactory factory = new YAMLFactory().enable(YAMLParser.Feature.PARSE_BOOLEAN_LIKE_WORDS_AS_STRINGS);
        JsonFileParser.read(
                factory,
                "YAML",
                SyntaxError::inYaml,
                parser -> parser instanceof YAMLParser yaml && yaml.isCurrentAlias(),
                text,
                settings);
    }
}
