/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cli.CommandResult;
import io.gossip.config.internal.source.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the program says about a setting that no longer exists. */
final class RemovedKeysTest {
    @ParameterizedTest
    @CsvSource({"defaults, 0.7, Remove it", "hold-isolated, false, start-hold=off", "life-line-port, 7281, peer-port"})
    void aFlagOrAKeyInAFileIsAnError(String key, String value, String advice, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("gossip.yaml"), key + ": " + value);

        for (CommandResult result : List.of(
                CommandResult.of("node", "--" + key + "=" + value),
                CommandResult.of("config", "--" + key, value),
                CommandResult.of("config", "--config", file.toString()))) {
            assertThat(result.status()).isEqualTo(2);
            assertThat(result.err()).contains(key + " no longer exists", advice).doesNotContain("did you mean");
        }
    }

    @Test
    void aCommandWithoutSettingsNeverHadTheFlag() {
        assertThat(CommandResult.of("simulate", "--defaults").err())
                .contains("--defaults")
                .doesNotContain("no longer exists");
    }

    @ParameterizedTest
    @CsvSource({"GOSSIP_DEFAULTS, 0.7, Remove it", "GOSSIP_HOLD_ISOLATED, false, start-hold=off"})
    void aVariableWithoutEffectCausesAWarning(String name, String value, String advice) {
        ConfigSources sources = ConfigSources.of(null, Map.of(name, value), List.of());

        assertThat(sources.read().sourceErrors()).isEmpty();
        assertThat(sources.warnings(new Properties()))
                .singleElement()
                .asString()
                .contains(name, "no longer exists", advice);
    }

    @Test
    void theFormerVariableOfThePeerPortIsAnErrorAndNoWarning() {
        ConfigSources sources = ConfigSources.of(null, Map.of("GOSSIP_LIFE_LINE_PORT", "7281"), List.of());

        assertThatThrownBy(() -> ValidatedNodeConfig.of(sources.read()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("GOSSIP_LIFE_LINE_PORT", "peer-port");
        assertThat(sources.warnings(new Properties())).isEmpty();
    }
}
