/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ShutdownHookTest {
    @Test
    void onlyCompletedStopGivesStatusZero() {
        assertThat(status(CompletableFuture.completedFuture("stopped"))).isZero();
        assertThat(status(CompletableFuture.failedFuture(new IOException("expected by the test"))))
                .isEqualTo(4);
        assertThat(status(new CompletableFuture<>())).isEqualTo(4);
    }

    private static int status(CompletableFuture<?> stop) {
        return ShutdownHook.awaitStop(() -> stop, Duration.ZERO);
    }
}
