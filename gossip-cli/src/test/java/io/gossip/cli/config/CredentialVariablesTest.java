/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.config;

import static io.gossip.cli.config.CommandLines.sources;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cli.CommandResult;
import io.gossip.config.internal.source.ConfigException;
import io.gossip.transport.internal.node.SecretRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The values consist of words, so that the redaction of messages does not hide a leak from the test. */
final class CredentialVariablesTest {
    private static final String ONE = "the-first-value-of-the-variable-test";
    private static final String TWO = "the-second-value-of-the-variable-test";

    @TempDir
    Path directory = Path.of("unset");

    @Test
    void theySufficeBeyondTheLoopbackAndAreNoPartOfTheConfiguration() {
        ConfigSources sources = sources(
                Map.of("GOSSIP_SECRET", ONE, "GOSSIP_READ_TOKEN", TWO), "--listen-addr=0.0.0.0:0", "--plain=accept");

        ValidatedNodeConfig config = validated(sources);

        assertThat(SecretRule.missingSecret(config.member().gossip().getNode(), "here"))
                .isEmpty();
        assertThat(sources.warnings(new Properties())).isEmpty();
        assertThat(sources.toString()
                        + config
                        + config.member().server().toJson()
                        + EffectiveConfigFormatter.lines(config.configuration()))
                .doesNotContain(ONE, TWO);
    }

    @Test
    void anEmptyOneSetsNothing() {
        assertThatThrownBy(() -> validated(sources(Map.of("GOSSIP_READ_TOKEN", " "), "--listen-addr=0.0.0.0:0")))
                .hasMessageContaining("no token protects it");
    }

    @ParameterizedTest
    @CsvSource({
        "GOSSIP_SECRET, --secret-file",
        "GOSSIP_READ_TOKEN, --read-token-file",
        "GOSSIP_WRITE_TOKEN, --write-token-file"
    })
    void oneBesideItsFileIsAnErrorOnlyIfTheyDiffer(String variable, String flag) throws IOException {
        String file = Files.writeString(directory.resolve("file"), "# since March\r\n" + ONE + "\r\n" + TWO)
                .toString();

        for (String same : new String[] {"1,2", "1\n2\n", " 1 , 2,", "'1,2'", "# a, b\r\n1\r\n2"}) {
            Map<String, String> variables =
                    Map.of(variable, same.replace("1", ONE).replace("2", TWO));
            assertThatCode(() -> validated(sources(variables, flag, file)))
                    .as(same)
                    .doesNotThrowAnyException();
        }
        assertThatThrownBy(() -> validated(sources(Map.of(variable, ONE), flag, file)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(variable, file, "differ")
                .hasMessageNotContainingAny(ONE, TWO);
    }

    @Test
    void theOrderOfSecretsCounts() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), ONE + "\n" + TWO);

        assertThatThrownBy(() -> validated(sources(Map.of("GOSSIP_SECRET", TWO + "," + ONE), "--secret-file=" + file)))
                .hasMessageContaining("differ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GOSSIP_SECRET", "GOSSIP_READ_TOKEN", "GOSSIP_WRITE_TOKEN"})
    void anErrorNamesTheEntryButNotItsValue(String variable) {
        assertThatThrownBy(() -> validated(sources(Map.of(variable, ONE + ",sesame"))))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith(variable + ", entry 2: ")
                .hasMessageNotContainingAny(ONE, "sesame");
        assertThatThrownBy(() -> validated(sources(Map.of(variable, ",")))).hasMessageContaining(variable);
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "read-token", "write-token"})
    void theyHaveNoFlagAndNoKey(String name) throws IOException {
        Path file = Files.writeString(directory.resolve("gossip.yaml"), name + ": " + ONE);

        assertThat(CommandResult.of("config", "--" + name + "=" + ONE).status()).isEqualTo(2);
        assertThatThrownBy(() -> validated(ConfigSources.ofFile(file)))
                .hasMessageContaining("unknown key")
                .hasMessageNotContaining(ONE);
    }

    @Test
    void theProgramSaysThatItHasNoAdminServer() {
        assertThat(sources(Map.of("GOSSIP_ADMIN_READ_TOKEN", ONE)).warnings(new Properties()))
                .singleElement()
                .asString()
                .contains("GOSSIP_ADMIN_READ_TOKEN", "only applications")
                .doesNotContain(ONE);
    }

    private static ValidatedNodeConfig validated(ConfigSources sources) {
        return ValidatedNodeConfig.of(sources.read(), sources.credentials());
    }
}
