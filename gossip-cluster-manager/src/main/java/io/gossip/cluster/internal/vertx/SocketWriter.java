/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.transport.internal.vertx.NetSocketChannelAccessor;
import io.netty.channel.ChannelOutboundBuffer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes in order to a socket that may not be connected yet, or is on hold, and tells whether the peer takes the bytes. The caller bounds the writes.
 *
 * <p><b>Threads:</b> any thread may write. Everything else belongs to the event loop of the socket. No future completes under the lock,
 * because its handler may send again, and Vert.x takes its own lock first.
 */
final class SocketWriter {
    private record Write(Buffer bytes, Promise<Void> result) {}

    /** The place at which a full send buffer has stopped the output. TLS splits one write into several buffers. */
    private record Position(long writes, int buffersLeft, long offset) {}

    private List<Write> waiting = new ArrayList<>();
    private @Nullable Throwable failure;
    private volatile @Nullable NetSocket socket;
    private volatile boolean isHeld = true;
    private long writes;
    private @Nullable Position stoppedAt;

    /** {@return the socket; null until it is connected} */
    @Nullable
    NetSocket socket() {
        return socket;
    }

    Future<Void> write(Buffer bytes) {
        if (isHeld) {
            synchronized (this) {
                if (isHeld) {
                    return failure == null ? enqueue(bytes) : Future.failedFuture(failure);
                }
            }
        }
        return Objects.requireNonNull(socket).write(bytes);
    }

    /** Keeps further writes until the next call of {@link #connect}. Any thread may call it. */
    synchronized void hold() {
        isHeld = true;
    }

    /** {@return whether writes are kept, as they also are before the socket is connected} */
    boolean isHeld() {
        return isHeld;
    }

    private Future<Void> enqueue(Buffer bytes) {
        Promise<Void> result = Promise.promise();
        waiting.add(new Write(bytes, result));
        return result.future();
    }

    /** Sends the writes that were kept, and all later ones, to a socket. */
    void connect(NetSocket connected) {
        List<Runnable> links = new ArrayList<>();
        synchronized (this) {
            for (Write write : takeWaiting()) {
                Future<Void> written = connected.write(write.bytes());
                links.add(() -> written.onComplete(write.result()));
            }
            socket = connected;
            isHeld = false;
        }
        links.forEach(Runnable::run);
    }

    /** Fails the present and future writes that are kept. A closed socket fails its own. */
    void fail(Throwable cause) {
        synchronized (this) {
            failure = cause;
        }
        takeWaiting().forEach(write -> write.result().fail(cause));
    }

    private synchronized List<Write> takeWaiting() {
        List<Write> taken = waiting;
        waiting = new ArrayList<>();
        return taken;
    }

    /** Records that a write has completed. Any thread may call it, because a lost update still changes the count. */
    void countWrite() {
        writes++;
    }

    /**
     * {@return whether the send buffer was full at the last call, and has taken bytes since} Only acknowledgements of the peer make room
     * in it. A write to a buffer that has room succeeds on a dead connection too, and proves nothing.
     */
    boolean hasAdvanced() {
        NetSocket connected = socket;
        ChannelOutboundBuffer output = connected == null
                ? null
                : NetSocketChannelAccessor.channelOf(connected).unsafe().outboundBuffer();
        Position before = stoppedAt;
        Position now = output == null || output.isEmpty()
                ? null
                : new Position(writes, output.size(), output.currentProgress());
        stoppedAt = now;
        return before != null
                && (now == null
                        || now.writes() != before.writes()
                        || now.offset() != before.offset()
                        || now.buffersLeft() < before.buffersLeft());
    }

    /** Makes the next call of {@link #hasAdvanced} start a new observation. */
    void forgetPosition() {
        stoppedAt = null;
    }
}
