/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.core.identity.Utf8;
import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.frame.FrameCodec;
import io.gossip.messaging.frame.FrameException;
import io.gossip.messaging.frame.FrameReader;
import io.gossip.messaging.frame.PeerId;
import io.gossip.transport.ByteStream;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.VertxTimers;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection that carries frames. Each side says hello first. A side that was silent for too long counts as gone:
 * whoever has nothing to say says that it is alive, also while it reads nothing.
 *
 * <p>Once it is closed, from whichever side, nothing more is read from it or written to it.
 *
 * <p>Confined to the event loop of its socket.
 */
public final class Connection {
    private static final Buffer ALIVE = FrameCodec.encode(new Frame.Alive());
    private static final int SIGNS_PER_TIMEOUT = 3;

    // Frames of one turn of the event loop go to the socket together, up to so much.
    private static final int BATCH_BYTES = 96 << 10;

    // Vert.x calls a socket full once sixteen messages wait, however small or large.
    private static final int FULL_BYTES = 256 << 10;

    /** Longest frame before the hello: strangers may not make this member keep more. */
    static final int MAX_HELLO_BYTES = 4096;

    /** How long the other side may take to read the goodbye before the socket is closed by force. */
    static final long FAREWELL_MILLIS = 1_000;

    private final Vertx vertx;
    private final ByteStream socket;
    private final FrameReader reader = new FrameReader();
    private final Owner owner;
    private final Supplier<Limits> limits;
    private final Batch batch = new Batch();
    private TimerHandle aliveTimer = TimerHandle.NONE;
    private boolean isFlushDue;
    private long waitingBytes;
    private boolean full;
    private Frame.@Nullable Hello hello;
    private boolean reading;
    private boolean paused;
    private boolean clogged;
    private boolean closed;
    private boolean heard = true;
    private boolean spoke;
    private int silentChecks;
    private String closeReason = "closed by the other side";

    /** Who uses a connection; called on its event loop. */
    public interface Owner {
        /** The other side said hello. To refuse it, close the connection. */
        void greeted(Connection connection);

        /** A later frame came; never a hello, alive or goodbye. */
        void received(Connection connection, Frame frame);

        /** After the write queue was full, it no longer is. */
        void writable(Connection connection);

        /** Nothing more will come. Called once. */
        void closed(Connection connection, String reason);
    }

    /** Reads from a TCP socket, and writes to it, from now on. */
    public Connection(Vertx vertx, NetSocket socket, Supplier<Limits> limits, Owner owner) {
        this(vertx, new TcpStream(socket), limits, owner);
    }

    /** Reads from a stream, and writes to it, from now on. */
    public Connection(Vertx vertx, ByteStream socket, Supplier<Limits> limits, Owner owner) {
        this.vertx = vertx;
        this.socket = socket;
        this.owner = owner;
        this.limits = limits;
        socket.handler(this::hear);
        socket.exceptionHandler(failure -> closeReason = "broken: " + failure.getMessage());
        socket.closeHandler(nothing -> ended());
        aliveTimer = nextCheck();
    }

    // One by one: the timeout may be set anew.
    private TimerHandle nextCheck() {
        return VertxTimers.setTimer(vertx, limits.get().silenceMillis() / SIGNS_PER_TIMEOUT, this::checkAlive);
    }

    /** What carries it. */
    public ByteStream socket() {
        return socket;
    }

    /** Whether the other side said hello. */
    boolean isGreeted() {
        return hello != null;
    }

    /** What the other side said first; not to be asked before. */
    public Frame.Hello hello() {
        return Objects.requireNonNull(hello, "no hello yet");
    }

    /** Who is on the other side; not to be asked before it said hello. */
    public PeerId peer() {
        return hello().peer();
    }

    public boolean isClosed() {
        return closed;
    }

    /** Whether what comes is read at all. */
    public boolean isReading() {
        return !paused && !clogged;
    }

    /** How many bytes are kept until the other side reads. */
    public long waitingBytes() {
        return waitingBytes + batch.bytes();
    }

    public boolean isWriteQueueFull() {
        return full;
    }

    public void send(Frame frame) {
        if (!closed) {
            batch.add(frame);
            added();
        }
    }

    /** Sends a whole frame with its length in front. The buffer must not change any more. */
    public void send(Buffer frame) {
        if (!closed) {
            batch.add(frame);
            added();
        }
    }

    private void added() {
        spoke = true;
        if (batch.bytes() >= BATCH_BYTES) {
            flush();
        } else if (!isFlushDue) {
            isFlushDue = true;
            vertx.runOnContext(turn -> {
                isFlushDue = false;
                flush();
            });
        }
    }

    private void flush() {
        if (batch.bytes() > 0 && !closed) {
            write(batch.take());
        }
    }

    private void write(Buffer bytes) {
        int length = bytes.length();
        waitingBytes += length;
        full |= waitingBytes >= FULL_BYTES;
        socket.write(bytes).onComplete(done -> written(length));
    }

    private void written(int length) {
        waitingBytes -= length;
        if (full && waitingBytes <= FULL_BYTES / 2) {
            full = false;
            // Not at once: a write may be done before it returns, and the owner would send the same frame again.
            vertx.runOnContext(nothing -> drained());
        }
    }

    /** Stops reading, so that TCP holds the other side back. */
    public void pause() {
        setReading(true, clogged);
    }

    public void resume() {
        setReading(false, clogged);
    }

    /** Stops reading until the other side has read what is written to it. */
    public void pauseUntilDrained() {
        if (full) {
            setReading(paused, true);
        }
    }

    private void setReading(boolean nowPaused, boolean nowClogged) {
        boolean before = paused || clogged;
        boolean after = nowPaused || nowClogged;
        paused = nowPaused;
        clogged = nowClogged;
        if (closed || before == after) {
            return;
        }
        if (after) {
            socket.pause();
        } else {
            heard = true;
            vertx.runOnContext(nothing -> readOn()); // the owner may be in the middle of something
        }
    }

    // What came before comes first: were more taken from the socket while that is unread, it would pile up here.
    private void readOn() {
        read();
        if (!closed && isReading()) {
            socket.resume();
        }
    }

    private void drained() {
        if (!closed && !full) {
            setReading(paused, false);
            owner.writable(this);
        }
    }

    /** Says why, then closes. */
    public void close(String reason) {
        if (!closed) {
            Buffer goodbye = FrameCodec.encode(new Frame.Goodbye(Utf8.start(reason, 200)));
            closeReason = reason;
            flush();
            finish();
            socket.write(goodbye);
            hangUp();
        }
    }

    /** Closes if there is an objection against the other side. Returns whether there is. */
    boolean closeFor(@Nullable String objection) {
        if (objection != null) {
            close(objection);
        }
        return objection != null;
    }

    // A socket closes after all that was written to it, which may be never. A timeout for writes would cut slow readers
    // and large frames as well.
    private void hangUp() {
        socket.close();
        TimerHandle force = VertxTimers.setTimer(vertx, FAREWELL_MILLIS, socket::abort);
        socket.closeHandler(nothing -> force.cancel());
        socket.resume(); // what still comes is thrown away
    }

    private void finish() {
        closed = true;
        aliveTimer.cancel();
        // Not at once: the owner may be in the middle of something.
        vertx.runOnContext(nothing -> owner.closed(this, closeReason));
    }

    private void hear(Buffer bytes) {
        if (!closed) {
            heard = true;
            reader.add(bytes);
            read();
        }
    }

    private void read() {
        if (reading) {
            return;
        }
        reading = true;
        try {
            while (!closed && isReading()) {
                Frame frame = reader.next(
                        hello == null ? MAX_HELLO_BYTES : limits.get().maxFrameBytes());
                if (frame == null) {
                    break;
                }
                receive(frame);
            }
        } catch (FrameException malformed) {
            close(malformed.reason());
        } finally {
            reading = false;
        }
    }

    private void receive(Frame frame) {
        if (frame instanceof Frame.Goodbye goodbye) {
            closeReason = "the other side said: " + goodbye.reason();
            finish();
            hangUp();
        } else if (hello == null) {
            expectHello(frame);
        } else if (frame instanceof Frame.Hello) {
            close("a second hello");
        } else if (!(frame instanceof Frame.Alive)) {
            owner.received(this, frame);
        }
    }

    private void expectHello(Frame frame) {
        if (frame instanceof Frame.Hello first) {
            hello = first;
            owner.greeted(this);
        } else {
            close("the first frame must be a hello");
        }
    }

    private void checkAlive() {
        aliveTimer = nextCheck();
        if (!spoke && hello != null && !full) {
            send(ALIVE);
        }
        spoke = false;
        boolean excused = hello != null && (heard || paused || clogged);
        silentChecks = excused ? 0 : silentChecks + 1;
        heard = false;
        if (silentChecks >= SIGNS_PER_TIMEOUT) {
            close("nothing was heard for too long");
        }
    }

    private void ended() {
        if (!closed) {
            finish();
        }
    }
}
