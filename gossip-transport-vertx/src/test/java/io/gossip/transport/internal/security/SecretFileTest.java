/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFileTest {
    private static final String ONE = "1".repeat(32);
    private static final String TWO = "2".repeat(64);

    @TempDir
    Path directory = Path.of("unset");

    private Path file(String text) throws IOException {
        return Files.writeString(directory.resolve("secrets"), text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1\n2\n",
                "1\n2",
                "1\r\n2\r\n",
                "\uFEFF1\n2\n",
                "  1 \t\n\n2  \n\n",
                "# since March\n1\n# before\n2\n",
                "1\n2\n1\n"
            })
    void toleratesCommonFileFormatting(String text) throws IOException {
        SecretFile content = SecretFile.read(file(text.replace("1", ONE).replace("2", TWO)));

        assertThat(content.secrets()).containsExactly(SharedSecret.of(ONE), SharedSecret.of(TWO));
        assertThat(content.warning()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'', there is no secret in",
        "'\n\n', there is no secret in",
        "'# none yet', there is no secret in",
        "password, secrets:1: a secret must be 32 to 1024",
        "'X\ntoo short', secrets:2: a secret must be 32 to 1024",
        "X and more, secrets:1: a secret must be 32 to 1024"
    })
    void explainsInvalidContentWithoutQuotingIt(String text, String expected) throws IOException {
        Path file = file(text.replace("X", ONE));

        assertThatThrownBy(() -> SecretFile.read(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(expected)
                .hasMessageContaining(file.toString())
                .hasMessageNotContainingAny("password", "too short", "and more", ONE);
    }

    @ParameterizedTest
    @CsvSource({
        "'<2>\nMDEyMzQ1Njc4OWFiY2RlZg==\n', :2:, wrapped the previous line",
        "'\uFEFF<1>\r\n\uFEFF<2>\r\n', :2:, byte order mark",
        "'GOSSIP_SECRET=<1>', :1:, sets a variable",
        "'<2>\nexport GOSSIP_SECRET=<1>', :2:, sets a variable"
    })
    void namesTheCauseOfAnAmbiguousFile(String text, String line, String cause) throws IOException {
        Path file = file(text.replace("<1>", ONE).replace("<2>", TWO));

        assertThatThrownBy(() -> SecretFile.read(file))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(file + line, cause)
                .hasMessageNotContainingAny(ONE, TWO, "MDEy");
    }

    @Test
    void reportsWhyTheFileIsUnreadable() {
        assertThatThrownBy(() -> SecretFile.read(directory.resolve("none")))
                .isInstanceOf(IOException.class)
                .hasMessage("cannot read the secrets from " + directory.resolve("none")
                        + ": no such file. Check the path and the file's permissions");
        assertThatThrownBy(() -> SecretFile.read(directory))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("it is a directory");
    }

    @Test
    void rejectsEveryPrefixOfASecretInUseButNoOtherSecret() throws IOException {
        String secret = TWO + "3";
        SecretFile whole = SecretFile.read(file(secret + "\n"));
        for (int length = 1; length < secret.length(); length++) {
            Path file = file(secret.substring(0, length));
            assertThatThrownBy(() -> reload(file, whole))
                    .as("%d characters", length)
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(reload(file(ONE), whole).secrets()).containsExactly(SharedSecret.of(ONE));
    }

    private static SecretFile reload(Path file, SecretFile previous) throws IOException {
        return SecretFile.of(CredentialFile.read(file, CredentialFile.Kind.SECRETS), previous);
    }

    @Test
    void rejectsASecretThatWasAddedWithoutANewlineAndAcceptsTheCorrection() throws IOException {
        SecretFile running = SecretFile.read(file(ONE));

        for (String joined : new String[] {ONE + TWO + "\n", TWO + ONE}) {
            Path file = file(joined);
            assertThatThrownBy(() -> reload(file, running)).hasMessageContaining("on one line");
        }
        assertThat(reload(file(ONE + "\n" + TWO + "\n"), running).secrets())
                .containsExactly(SharedSecret.of(ONE), SharedSecret.of(TWO));
    }

    @Test
    void warnsOfAJoinedLineAtTheStartAndAcceptsTheCorrection() throws IOException {
        String three = "3".repeat(64);
        SecretFile joined = SecretFile.read(file(TWO + three + "\n"));

        assertThat(joined.warning()).get().asString().contains("two secrets");
        assertThat(reload(file(TWO + "\n" + three), joined).secrets()).hasSize(2);
        assertThat(reload(file(TWO + "\n"), joined).secrets()).containsExactly(SharedSecret.of(TWO));
    }

    @ParameterizedTest
    @CsvSource({"rwxrwxrwx, true, true", "rwxrwxrwx, false, false", "r--r--rw-, false, true", "rw-rw-r--, true, false"})
    void theModeOfAReadOnlyMountDoesNotCount(String mode, boolean isWritable, boolean isRejected) {
        assertThat(CredentialFile.isWorldWritable(PosixFilePermissions.fromString(mode), isWritable))
                .isEqualTo(isRejected);
    }

    @Test
    void doesNotPrintASecretThatWasGivenAsTheFileName() {
        assertThatThrownBy(() -> SecretFile.read(directory.resolve(TWO)))
                .hasMessageContaining("no such file")
                .hasMessageNotContaining(TWO)
                .hasNoCause();
    }
}
