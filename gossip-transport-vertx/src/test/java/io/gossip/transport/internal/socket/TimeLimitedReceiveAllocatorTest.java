/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.UncheckedBooleanSupplier;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests how long a socket with an endless queue keeps its event loop. */
class TimeLimitedReceiveAllocatorTest {
    private long nowNanos;
    private final RecvByteBufAllocator.ExtendedHandle handle =
            (RecvByteBufAllocator.ExtendedHandle) new TimeLimitedReceiveAllocator(() -> nowNanos).newHandle();

    @Test
    void limitsTurnByDatagramCountAndByTime() {
        assertThat(readInOneTurn(Duration.ofMillis(20))).isEqualTo(16);
        assertThat(readInOneTurn(Duration.ofNanos(50_000))).isEqualTo(256);
        assertThat(readInOneTurn(Duration.ofMillis(1))).isEqualTo(64);
    }

    private int readInOneTurn(Duration each) {
        handle.reset(new EmbeddedChannel().config());
        int read = 0;
        do {
            handle.lastBytesRead(200);
            handle.incMessagesRead(1);
            nowNanos += each.toNanos();
            read++;
        } while (handle.continueReading(UncheckedBooleanSupplier.TRUE_SUPPLIER));
        return read;
    }
}
