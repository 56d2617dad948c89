/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.kernel;

import java.net.SocketException;
import org.jspecify.annotations.Nullable;

/** Probes a connection that has been silent for the keep-alive time of its machine, and fails it if no probe is answered. */
final class KeepAlive {
    private static final int PROBES = 9;

    /** Linux probes every 75 s after two hours. */
    private static final int INTERVALS_PER_IDLE_TIME = 96;

    private final Machine machine;

    /** Null after the close, because a timer cannot be cancelled and would retain an ended process for hours. */
    private @Nullable TcpSocket socket;

    private long heardNanos;
    private int unanswered;

    KeepAlive(Machine machine) {
        this.machine = machine;
    }

    void start(TcpSocket watched) {
        socket = watched;
        heard();
        check();
    }

    void stop() {
        socket = null;
    }

    void heard() {
        heardNanos = machine.nanoTime();
        unanswered = 0;
    }

    private void check() {
        TcpSocket watched = socket;
        if (watched == null || !watched.isOpen()) {
            return;
        }
        long idleNanos = machine.keepAliveNanos();
        if (machine.nanoTime() < heardNanos + idleNanos) {
            machine.at(heardNanos + idleNanos, this::check);
        } else if (unanswered++ < PROBES) {
            watched.probe();
            machine.at(machine.nanoTime() + idleNanos / INTERVALS_PER_IDLE_TIME, this::check);
        } else {
            watched.fail(new SocketException("Connection timed out"));
        }
    }
}
