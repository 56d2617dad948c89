/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.util.regex.Pattern;

/** Parses YAML. It is a separate class because the YAML library is optional. */
final class YamlFileParser {
    private static final Pattern STANDARD_TAG =
            Pattern.compile("tag:yaml\\.org,2002:(str|int|float|bool|null|seq|map)");

    private YamlFileParser() {}

    static void read(String text, ParsedConfigFileBuilder content) throws IOException {
        // Treat yes, no, on and off as strings.
        YAMLFactory factory = new YAMLFactory().enable(YAMLParser.Feature.PARSE_BOOLEAN_LIKE_WORDS_AS_STRINGS);
        warnAboutTags(factory, text, content);
        JsonYamlFileParser.read(
                factory,
                "YAML",
                SyntaxErrorAdvice::inYaml,
                parser -> parser instanceof YAMLParser yaml && yaml.isCurrentAlias(),
                text,
                content);
    }

    /**
     * Jackson ignores a tag that it does not know, so {@code !ENV NAME} becomes the text {@code NAME}. That is no error,
     * because {@code !duration 5s} gives the intended value.
     */
    private static void warnAboutTags(YAMLFactory factory, String text, ParsedConfigFileBuilder content)
            throws IOException {
        try (YAMLParser parser = factory.createParser(text)) {
            String tagOfMap = null; // Jackson repeats it at the first key
            while (parser.nextToken() != null) {
                String tag = parser.getTypeId();
                int line = parser.currentTokenLocation().getLineNr();
                if (tag != null
                        && !tag.equals(tagOfMap)
                        && !STANDARD_TAG.matcher(tag).matches()) {
                    content.warning(
                            line,
                            "ignoring a YAML tag, so the value after it is used as written. Remove the tag, or quote text that starts with '!'");
                }
                tagOfMap = parser.isExpectedStartObjectToken() ? tag : null;
            }
        } catch (JsonProcessingException malformed) {
            // The pass that reads the values reports it.
        }
    }
}
