/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.fileparser;

import io.gossip.config.internal.file.SmallFileReader;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** The tokens of a JSON file. */
record JsonTokens(JsonParser parser) implements Tokens {
    /** A name in {@code set} may exceed Jackson's default limit, so names are limited only by the file size. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(SmallFileReader.MAX_BYTES)
                    .build())
            .build();

    static void read(String text, ParsedConfigFileBuilder content) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            JsonYamlFileParser.read(new JsonTokens(parser), content);
        } catch (JacksonException malformed) {
            SyntaxErrorAdvice.inJson(malformed).report("JSON", content);
        }
    }

    @Override
    public @Nullable JsonToken next() {
        return parser.nextToken();
    }

    @Override
    public String text() {
        return parser.getString();
    }

    @Override
    public int line() {
        return parser.currentTokenLocation().getLineNr();
    }

    @Override
    public boolean isAlias() {
        return false;
    }
}
