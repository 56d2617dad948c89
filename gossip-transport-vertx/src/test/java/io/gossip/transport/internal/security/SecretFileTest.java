/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFileTest {
    private static final String ONE = "1".repeat(32);
    private static final String TWO = "2".repeat(64);

    @TempDir
    Path directory = Path.of("unset");

    private Path file(byte[] content, String mode) throws IOException {
        Path file = directory.resolve("secrets");
        Files.deleteIfExists(file); // Only root can overwrite a read-only file.
        Files.write(file, content);
        return OS.WINDOWS.isCurrentOs()
                ? file
                : Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    private Path file(String text) throws IOException {
        return file(text.getBytes(StandardCharsets.UTF_8), "rw-------");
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

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void rejectsWorldWritableFileAndWarnsOfWorldReadableOne() throws IOException {
        byte[] secret = ONE.getBytes(StandardCharsets.US_ASCII);

        assertThat(SecretFile.read(file(secret, "r--r-----")).warning()).isEmpty();
        assertThat(SecretFile.read(file(secret, "r--r--r--")).warning())
                .get()
                .asString()
                .contains("chmod 600", "mode 0440");
        Path open = file(secret, "rw-rw-rw-");
        assertThatThrownBy(() -> SecretFile.read(open)).hasMessageContaining("chmod 600 " + open);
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
    void detectsTruncatedFile() throws IOException {
        SecretFile whole = SecretFile.read(file(ONE + "\n"));
        for (int length = 1; length <= TWO.length(); length++) {
            Path file = file(TWO.substring(0, length));
            assertThatThrownBy(() -> SecretFile.read(file, whole))
                    .as("%d characters", length)
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(SecretFile.read(file(TWO + "\n"), whole).secrets()).containsExactly(SharedSecret.of(TWO));
        assertThat(SecretFile.read(file(TWO + "\n" + ONE), whole).secrets()).hasSize(2);
        SecretFile unended = SecretFile.read(file(ONE));
        assertThat(SecretFile.read(file(TWO), unended).secrets())
                .as("a file that never had a final newline")
                .containsExactly(SharedSecret.of(TWO));
    }

    @Test
    void rejectsASecretThatWasAddedWithoutANewlineAndAcceptsTheCorrection() throws IOException {
        SecretFile running = SecretFile.read(file(ONE));

        for (String joined : new String[] {ONE + TWO + "\n", TWO + ONE}) {
            Path file = file(joined);
            assertThatThrownBy(() -> SecretFile.read(file, running)).hasMessageContaining("on one line");
        }
        assertThat(SecretFile.read(file(ONE + "\n" + TWO + "\n"), running).secrets())
                .containsExactly(SharedSecret.of(ONE), SharedSecret.of(TWO));
    }

    @Test
    void warnsOfAJoinedLineAtTheStartAndAcceptsTheCorrection() throws IOException {
        String three = "3".repeat(64);
        SecretFile joined = SecretFile.read(file(TWO + three + "\n"));

        assertThat(joined.warning()).get().asString().contains("two secrets");
        assertThat(SecretFile.read(file(TWO + "\n" + three), joined).secrets()).hasSize(2);
        assertThat(SecretFile.read(file(TWO + "\n"), joined).secrets()).containsExactly(SharedSecret.of(TWO));
    }

    @ParameterizedTest
    @CsvSource({"rwxrwxrwx, true, true", "rwxrwxrwx, false, false", "r--r--rw-, false, true", "rw-rw-r--, true, false"})
    void theModeOfAReadOnlyMountDoesNotCount(String mode, boolean isWritable, boolean isRejected) {
        assertThat(PermissionCheckedFile.isWorldWritable(PosixFilePermissions.fromString(mode), isWritable))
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
