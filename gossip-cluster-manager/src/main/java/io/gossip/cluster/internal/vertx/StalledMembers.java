/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.transport.internal.timer.ExponentialBackoff;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetSocket;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The members whose event bus this member cannot reach, although they may be live. Requests avoid them, so no message may ever show that
 * one has recovered. A probe therefore repeats what failed, on sockets of its own: it connects, and sends the ping that was not answered.
 *
 * <p><b>Threads:</b> thread-safe. Each probe is confined to its context.
 */
final class StalledMembers {
    /** Attempts overlap, because the kernel backs off for longer. None is cut short, so a slow one still counts. */
    private static final long FIRST_RETRY_MILLIS = 1_000;

    private static final long MAX_RETRY_MILLIS = 8_000;

    /** A blocked member responds when it resumes, and closes no socket until then. So a connected one is replaced only rarely. */
    private static final long PONG_MILLIS = 40_000;

    private final Recipients recipients;
    private final Map<String, Probe> probes = new ConcurrentHashMap<>();
    private volatile boolean isClosed;

    StalledMembers(Recipients recipients) {
        this.recipients = recipients;
    }

    /** {@return a view of the Vert.x node ids} */
    Set<String> nodeIds() {
        return Collections.unmodifiableSet(probes.keySet());
    }

    /**
     * Records a stall. Must be called on the context, where the dialer also completes.
     *
     * @param ping null if connecting has failed before the first ping
     */
    void add(String member, ContextInternal context, Supplier<Future<NetSocket>> dialer, @Nullable Buffer ping) {
        Probe probe = new Probe(member, context, dialer, ping);
        if (probes.putIfAbsent(member, probe) == null) {
            probe.run();
        }
    }

    /** Ends a stall, because the member has responded or returned. */
    void remove(String member) {
        probes.remove(member);
    }

    void close() {
        isClosed = true;
    }

    private final class Probe {
        private final String member;
        private final ContextInternal context;
        private final Supplier<Future<NetSocket>> dialer;
        private final @Nullable Buffer ping;
        private final ExponentialBackoff backoff = new ExponentialBackoff(FIRST_RETRY_MILLIS, MAX_RETRY_MILLIS);
        private boolean awaitsPong;

        Probe(String member, ContextInternal context, Supplier<Future<NetSocket>> dialer, @Nullable Buffer ping) {
            this.member = member;
            this.context = context;
            this.dialer = dialer;
            this.ping = ping;
        }

        void run() {
            if (isClosed || !recipients.isListed(member)) {
                end();
            } else if (equals(probes.get(member))) {
                if (!awaitsPong && !recipients.silent().contains(member)) {
                    dialer.get().onSuccess(this::connected);
                }
                context.setTimer(backoff.nextMillis(), timer -> run());
            }
        }

        private void connected(NetSocket socket) {
            socket.exceptionHandler(discarded -> {}); // the stall has been reported
            if (ping == null) {
                end();
                socket.close();
                return;
            }
            awaitsPong = true;
            socket.closeHandler(closed -> awaitsPong = false);
            socket.handler(pong -> {
                end();
                socket.close();
            });
            socket.write(ping.copy());
            context.setTimer(PONG_MILLIS, timer -> socket.close());
        }

        private void end() {
            probes.remove(member, this);
        }
    }
}
