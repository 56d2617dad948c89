/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.testkit.Waiting;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SystemEnvironmentTest {
    private final Environment environment = SystemEnvironment.INSTANCE;

    @Test
    void poolRejectsTasksBeyondItsQueue() {
        Environment.Pool pool = environment.newPool("full", 1, 1);
        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        try {
            pool.execute(unblocked::join);
            pool.execute(() -> {});

            assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        } finally {
            unblocked.complete(null);
            pool.release();
        }
    }

    @Test
    void poolStartsAThreadOnlyIfNoneIsIdle() throws Exception {
        Environment.Pool pool = environment.newPool("reused", 8, 8);
        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        try {
            Thread first = threadOf(pool);
            Waiting.until(() -> first.getState() == Thread.State.TIMED_WAITING || !first.isAlive(), first::getState);
            Thread second = threadOf(pool);
            assertThat(second.equals(first) || !first.isAlive()).isTrue();

            for (int i = 0; i < 7; i++) {
                pool.execute(unblocked::join);
            }
            assertThat(threadOf(pool).getName()).startsWith("reused-");
        } finally {
            unblocked.complete(null);
            pool.release();
        }
    }

    @Test
    void releasedPoolEndsItsDaemonThreadAndStaysUsable() throws Exception {
        Environment.Pool pool = environment.newPool("released", 1, 1);
        Thread first = threadOf(pool);

        pool.release();
        first.join(Duration.ofSeconds(60).toMillis());

        assertThat(first.isDaemon()).isTrue();
        assertThat(first.isAlive()).isFalse();
        assertThat(first.getName()).isEqualTo("released-0");
        assertThat(threadOf(pool).getName()).isEqualTo("released-1");
    }

    @Test
    void boundUdpPortIsInUseAndNotReportedAsClosed() throws Exception {
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            InetSocketAddress address = (InetSocketAddress) socket.getLocalSocketAddress();

            assertThat(environment.isUdpPortInUse(address)).isTrue();
            assertThat(environment.probeUdp(address).finish()).isFalse();
        }
    }

    private static Thread threadOf(Environment.Pool pool) throws Exception {
        return CompletableFuture.supplyAsync(Thread::currentThread, pool).get(60, TimeUnit.SECONDS);
    }
}
