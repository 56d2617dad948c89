/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClosedPipeDetectorTest {
    @ParameterizedTest
    @CsvSource({
        "Broken pipe, true",
        "The pipe is being closed, true",
        "Pipe closed, true",
        "No space left on device, false"
    })
    void judgesByTheMessageIfPollingShowsNothing(String message, boolean isClosed) {
        assertThat(ClosedPipeDetector.isReaderClosed(new IOException(message))).isEqualTo(isClosed);
    }
}
