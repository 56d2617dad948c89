/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.node.NodeSources;
import io.gossip.config.internal.source.ConfigFile;
import io.gossip.config.internal.source.FileContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CutGuardTest {
    private static final String TEXT = """
            # made by a generator
            mode: slow
            interval: 250ms
            token-file: readers
            limit: 65536
            seed:
              - a.example:1
              - b.example:22
            """;

    @TempDir
    Path directory = Path.of("unset");

    private final CutGuard guard = new CutGuard();

    @BeforeEach
    void runWithIt() throws IOException {
        guard.takenOver(read("a.yaml", TEXT));
    }

    @Test
    void noPartOfAFileThatEndsTooEarlyIsTaken() throws IOException {
        String properties = "mode=slow\nlimit=65536\nseed=a.example:1,b.example:22\ninterval=250ms\n";
        for (int length = 0; length < TEXT.length() - 1; length++) {
            assertRefused("a.yaml", TEXT.substring(0, length));
        }
        guard.takenOver(read("a.properties", properties));
        for (int length = 0; length < properties.length() - 1; length++) {
            assertRefused("a.properties", properties.substring(0, length));
        }
    }

    @Test
    void aChangedFileThatLacksItsEndIsNotTaken() throws IOException {
        assertThat(guard.suspicion(read("a.yaml", "mode: fast\ninterval: 1s\n")))
                .hasValueSatisfying(
                        why -> assertThat(why).startsWith("it ends with interval, where token-file followed"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mode: slow\nseed: [a:1]\n",
                "mode: slow\ninterval: 250ms\nphi: 7\n",
                "mode: slow\ninterval: 250ms\n# end",
                "mode: slow\r\ninterval: 250ms\r\n# end\r\n",
                "{mode: slow}"
            })
    void whatEndsOtherwiseOrSaysItsEndIsMeant(String text) throws IOException {
        assertThat(guard.suspicion(read("a.yaml", text))).isEmpty();
    }

    @Test
    void whatWasInForceBeforeIsWhole() throws IOException {
        guard.takenOver(read("a.yaml", TEXT + "phi: 7\n"));

        assertThat(guard.suspicion(read("a.yaml", TEXT.strip()))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"a.yaml, ''", "a.yaml, # nothing", "a.json, {}", "a.properties, ' '"})
    void aFileThatSetsNothingIsNotTaken(String name, String text) throws IOException {
        assertThat(guard.suspicion(read(name, text))).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"trusted-signer", "allowed-host", "cors-origin"})
    void acceptsTheRevocationOfTheLastItemButNoOtherTruncation(String key) throws IOException {
        String list = "fanout: 4\n" + key + ":\n  - one\n";
        guard.takenOver(readNodeSettings("a.yaml", list + "  - two\n"));
        assertThat(guard.suspicion(readNodeSettings("a.yaml", list))).isEmpty();
        assertThat(guard.suspicion(readNodeSettings("a.yaml", list + "  - tw"))).isPresent();

        guard.takenOver(readNodeSettings("a.yaml", list + "  - two\nphi-threshold: 9\n"));
        assertThat(guard.suspicion(readNodeSettings("a.yaml", list))).isPresent();

        guard.takenOver(readNodeSettings("a.properties", key + "=one,two"));
        assertThat(guard.suspicion(readNodeSettings("a.properties", key + "=one")))
                .isEmpty();
    }

    private FileContent readNodeSettings(String name, String text) throws IOException {
        return ConfigFile.read(Files.writeString(directory.resolve(name), text), NodeSources.known());
    }

    private void assertRefused(String name, String text) throws IOException {
        FileContent content = read(name, text);
        assertThat(content.problems().isEmpty() && guard.suspicion(content).isEmpty())
                .as("taken: " + text)
                .isFalse();
    }

    private FileContent read(String name, String text) throws IOException {
        return ConfigFile.read(Files.writeString(directory.resolve(name), text), SomeOptions.keys());
    }
}
