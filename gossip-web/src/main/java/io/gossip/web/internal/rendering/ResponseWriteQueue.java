/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.rendering;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.function.Consumer;

/**
 * What is on its way to one reader, in bytes. The queue of Vert.x is full with sixteen messages, whether they are bytes or
 * kilobytes.
 *
 * <p>A fast reader has room for megabytes, and two hundred of them may come at once. So each has a break of a millisecond
 * now and then, in which the event loop gets to others, such as who asks for the health of the node.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class ResponseWriteQueue {
    /** So many bytes may wait in this process for a reader; the last chunk may go beyond. */
    static final int MOST_BYTES = 4 * ChunkedBodyBuilder.CHUNK;

    private static final int BYTES_BETWEEN_BREAKS = 256 * 1024;

    private final Consumer<Runnable> afterBreak;
    private final HttpServerResponse response;
    private final Runnable whenThereIsRoom;
    private long waiting;
    private long sinceBreak;
    private boolean wanted;

    /** An empty one. {@code whenThereIsRoom} is run once after each {@link #hasRoom} that was not so. */
    public ResponseWriteQueue(Vertx vertx, HttpServerResponse response, Runnable whenThereIsRoom) {
        this(next -> vertx.setTimer(1, timer -> next.run()), response, whenThereIsRoom);
    }

    /** The same; {@code afterBreak} runs something on this context after other work. */
    ResponseWriteQueue(Consumer<Runnable> afterBreak, HttpServerResponse response, Runnable whenThereIsRoom) {
        this.afterBreak = afterBreak;
        this.response = response;
        this.whenThereIsRoom = whenThereIsRoom;
    }

    /** Whether more should be written now. */
    public boolean hasRoom() {
        wanted = waiting >= MOST_BYTES || sinceBreak >= BYTES_BETWEEN_BREAKS;
        return !wanted;
    }

    /** Writes something, if there {@linkplain #hasRoom() is room}. */
    public void write(Buffer bytes) {
        int length = bytes.length();
        waiting += length;
        sinceBreak += length;
        if (sinceBreak >= BYTES_BETWEEN_BREAKS) {
            afterBreak.accept(() -> {
                sinceBreak = 0;
                goOn();
            });
        }
        response.write(bytes).onComplete(gone -> {
            waiting -= length;
            goOn();
        });
    }

    private void goOn() {
        if (wanted && hasRoom()) {
            whenThereIsRoom.run();
        }
    }
}
