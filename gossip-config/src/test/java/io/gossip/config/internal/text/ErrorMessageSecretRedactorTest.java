/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorMessageSecretRedactorTest {
    @Test
    void hidesGeneratedSecrets() {
        Random random = new Random(1);
        byte[] bytes = new byte[32];
        for (int i = 0; i < 100; i++) {
            random.nextBytes(bytes);
            for (String secret : List.of(
                    HexFormat.of().formatHex(bytes),
                    Base64.getEncoder().encodeToString(bytes),
                    Base64.getUrlEncoder().encodeToString(bytes))) {
                assertThat(ErrorMessageSecretRedactor.of("cannot read /etc/gossip/" + secret + ": no such file"))
                        .doesNotContain(secret.substring(0, 8), secret.substring(32))
                        .endsWith("]: no such file");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cannot read -----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----: no such file",
                "was '-----BEGIN EC PRIVATE KEY----- hunter2 ...",
                "unknown option '--secret=hunter2'",
                "was 'q7Lm2Zx9Tb4Rk1Vd8Nc3hunter2Wf6Hy5Gs0J'",
                "Unknown options: '--write-token', 'hunter2'"
            })
    void hidesPrivateKeysRandomTextAndValuesOfCredentialOptions(String message) {
        assertThat(ErrorMessageSecretRedactor.of(message)).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cannot read /Users/Someone/Projects/ShopBackend2/Config/secrets: no such file",
                "no member 'shop-checkout-backend-7d9f8b6c5d-x2k4q'",
                "no member '3f2b8c1e-9d4a-4e7b-a1c5-6d0f2e8b7a93'",
                "unexpected RejectedExecutionHandlerFailureException",
                "unknown option '--secret-fiel=secrets'"
            })
    void keepsPathsAndNames(String message) {
        assertThat(ErrorMessageSecretRedactor.of(message)).isEqualTo(message);
    }

    @Test
    void hidesAFileNameThatMayBeACredentialUnlessTheFileExists(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("correct-horse-battery-staple-and-more");
        assertThat(ErrorMessageSecretRedactor.ofFile(file, "cannot read " + file))
                .doesNotContain("horse");
        Files.createFile(file);
        assertThat(ErrorMessageSecretRedactor.ofFile(file, "cannot read " + file))
                .contains("horse");
    }
}
