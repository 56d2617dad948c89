/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.junit.jupiter.api.Test;

final class ErrorTextSanitizerTest {
    @Test
    void untrustedTextCannotForgeLogLines() {
        assertThat(ErrorTextSanitizer.oneLine("a\r\n2026 ERROR b\u001b[31m\u2028c\u202ed\u0085"))
                .isEqualTo("a 2026 ERROR b [31m c d");
    }

    @Test
    void truncatesLongText() {
        assertThat(ErrorTextSanitizer.oneLine("x".repeat(65_535))).hasSize(504).endsWith("x ...");
    }

    @Test
    void omitsTheNameOfAnUnreadableFile() {
        assertThat(ErrorTextSanitizer.ofFile(new NoSuchFileException("/a/file")))
                .isEqualTo("no such file");
        assertThat(ErrorTextSanitizer.ofFile(new AccessDeniedException("/a/file")))
                .isEqualTo("permission denied");
        assertThat(ErrorTextSanitizer.ofFile(new IOException("it is a directory")))
                .isEqualTo("it is a directory");
    }
}
