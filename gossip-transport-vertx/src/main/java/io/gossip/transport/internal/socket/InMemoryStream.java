/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.gossip.transport.ByteStream;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** One end of a connection inside the JVM. A write completes when the other end has read it. Confined to its context. */
final class InMemoryStream implements ByteStream {
    /** The bytes are null at the end of the stream. */
    private record Write(@Nullable Buffer bytes, Promise<Void> done) {}

    private final Context context;
    private final Queue<Write> unread = new ArrayDeque<>();
    private @Nullable InMemoryStream peer;
    private @Nullable Handler<Buffer> handler;
    private Handler<Void> closeHandler = closed -> {};
    private boolean isPaused;
    private volatile boolean isClosed;

    InMemoryStream(Context context) {
        this.context = context;
    }

    /** Joins two ends, before either is used. */
    static void join(InMemoryStream one, InMemoryStream other) {
        one.peer = other;
        other.peer = one;
    }

    /** Runs a task on the context of this end, from any thread. Returns false if its Vert.x is closed. */
    boolean post(Runnable task) {
        try {
            context.runOnContext(ignored -> task.run());
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    boolean isClosed() {
        return isClosed;
    }

    @Override
    public void handler(Handler<Buffer> value) {
        handler = value;
        post(this::deliver);
    }

    @Override
    public void exceptionHandler(Handler<Throwable> value) {} // it only ever closes

    @Override
    public void closeHandler(Handler<Void> value) {
        closeHandler = value;
    }

    @Override
    public Future<Void> write(Buffer bytes) {
        Write write = new Write(bytes, Promise.promise());
        if (isClosed || !peer().post(() -> peer().receive(write))) {
            write.done.fail(new ClosedChannelException());
            close();
        }
        return write.done.future();
    }

    private void receive(Write write) {
        if (isClosed) {
            discard(write);
        } else {
            unread.add(write);
            deliver();
        }
    }

    private void deliver() {
        while (handler != null && !isPaused && !unread.isEmpty()) {
            Write next = unread.remove();
            if (next.bytes == null) {
                close();
            } else {
                peer().post(next.done::complete);
                handler.handle(next.bytes);
            }
        }
    }

    private void discard(Write write) {
        peer().post(() -> write.done.fail(new ClosedChannelException()));
    }

    @Override
    public void pause() {
        isPaused = true;
    }

    @Override
    public void resume() {
        isPaused = false;
        post(this::deliver);
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            unread.forEach(this::discard);
            unread.clear();
            peer().post(() -> peer().receive(new Write(null, Promise.promise())));
            post(() -> closeHandler.handle(null));
        }
    }

    @Override
    public void abort() {
        close();
        peer().post(peer()::close);
    }

    private InMemoryStream peer() {
        return Objects.requireNonNull(peer, "the in-memory stream has no other end; please report this bug");
    }
}
