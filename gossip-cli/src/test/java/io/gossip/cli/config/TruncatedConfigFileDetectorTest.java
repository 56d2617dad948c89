/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.config.internal.fileparser.ConfigFileReader;
import io.gossip.config.internal.source.ParsedConfigFile;
import io.gossip.transport.internal.option.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TruncatedConfigFileDetectorTest {
    private static final String TEXT = """
            # made by a generator
            profile: jvm
            gossip-interval: 250ms
            read-token-file: readers
            reply-limit: 65536
            seed:
              - a.example:1
              - b.example:22
            """;

    @TempDir
    Path directory = Path.of("unset");

    private final TruncatedConfigFileDetector guard = new TruncatedConfigFileDetector();

    @BeforeEach
    void acceptTheInitialFile() throws IOException {
        guard.accept(read("a.yaml", TEXT));
    }

    @Test
    void rejectsEveryPrefixOfTheFile() throws IOException {
        String properties = "profile=jvm\nreply-limit=65536\nseed=a.example:1,b.example:22\ngossip-interval=250ms\n";
        for (int length = 0; length < TEXT.length() - 1; length++) {
            assertRejected("a.yaml", TEXT.substring(0, length));
        }
        guard.accept(read("a.properties", properties));
        for (int length = 0; length < properties.length() - 1; length++) {
            assertRejected("a.properties", properties.substring(0, length));
        }
    }

    @Test
    void rejectsAChangedFileWithoutItsLastKeys() throws IOException {
        assertThat(guard.truncationError(read("a.yaml", "profile: interop\ngossip-interval: 1s\n")))
                .hasValueSatisfying(why -> assertThat(why)
                        .startsWith("the file ends with gossip-interval, which read-token-file used to follow"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "profile: jvm\nseed: [a:1]\n",
                "profile: jvm\ngossip-interval: 250ms\nphi-threshold: 7\n",
                "profile: jvm\ngossip-interval: 250ms\n# end",
                "profile: jvm\r\ngossip-interval: 250ms\r\n# end\r\n",
                "{profile: jvm}"
            })
    void acceptsAFileWithAnotherLastKeyOrAnEndMarker(String text) throws IOException {
        assertThat(guard.truncationError(read("a.yaml", text))).isEmpty();
    }

    @Test
    void acceptsAFileThatWasInUseBefore() throws IOException {
        guard.accept(read("a.yaml", TEXT + "phi-threshold: 7\n"));

        assertThat(guard.truncationError(read("a.yaml", TEXT.strip()))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a.yaml, ''", "a.yaml, # nothing", "a.json, {}", "a.properties, ' '"})
    void rejectsAFileThatSetsNothing(String name, String text) throws IOException {
        assertThat(guard.truncationError(read(name, text))).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"trusted-signer", "allowed-host", "cors-origin"})
    void acceptsTheRevocationOfTheLastItemButNoOtherTruncation(String key) throws IOException {
        String list = "fanout: 4\n" + key + ":\n  - one\n";
        guard.accept(read("a.yaml", list + "  - two\n"));
        assertThat(guard.truncationError(read("a.yaml", list))).isEmpty();
        assertThat(guard.truncationError(read("a.yaml", list + "  - tw"))).isPresent();

        guard.accept(read("a.yaml", list + "  - two\nphi-threshold: 9\n"));
        assertThat(guard.truncationError(read("a.yaml", list))).isPresent();

        guard.accept(read("a.properties", key + "=one,two"));
        assertThat(guard.truncationError(read("a.properties", key + "=one"))).isEmpty();
    }

    private void assertRejected(String name, String text) throws IOException {
        ParsedConfigFile content = read(name, text);
        assertThat(content.errors().isEmpty() && guard.truncationError(content).isEmpty())
                .as("taken: " + text)
                .isFalse();
    }

    private ParsedConfigFile read(String name, String text) throws IOException {
        return ConfigFileReader.read(Files.writeString(directory.resolve(name), text), Settings.OF_PROGRAM);
    }
}
