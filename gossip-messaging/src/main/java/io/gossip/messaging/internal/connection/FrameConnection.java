/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.connection;

import io.gossip.core.internal.text.Utf8;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.gossip.messaging.internal.frame.FrameException;
import io.gossip.messaging.internal.frame.FrameReader;
import io.gossip.transport.ByteStream;
import io.gossip.transport.internal.environment.Environment;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.TimerHandleFactory;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection that carries frames, with write batching, flow control and keep-alives.
 *
 * <p>Each side sends a hello first. An idle side sends keep-alive frames, even while it has paused reading, and the
 * connection is aborted if nothing arrives within the silence timeout. While reading waits for the write queue to drain,
 * nothing can arrive, so completed writes count instead. After either side has closed the connection, nothing more is
 * read or written.
 *
 * <p>Confined to the event loop of its socket.
 */
public final class FrameConnection {
    private static final Buffer ALIVE = FrameCodec.encode(new Frame.Alive());
    private static final int CHECKS_PER_TIMEOUT = 3;

    // The frames of one event loop turn are written together, up to this size.
    private static final int BATCH_BYTES = 96 << 10;

    // The queue is measured here in bytes, because Vert.x reports it as full at 16 writes of any size.
    private static final int FULL_BYTES = 256 << 10;

    /** The maximum frame size before the hello. It limits the memory that an unverified sender can occupy. */
    static final int MAX_HELLO_BYTES = 4096;

    /** How long the other side may take to read the goodbye before the socket is aborted. */
    static final long LINGER_MILLIS = 1_000;

    private final Vertx vertx;
    private final Environment environment;
    private final ByteStream socket;
    private final FrameReader reader = new FrameReader();
    private final Listener listener;
    private final Supplier<MessagingLimitsSnapshot> limits;
    private final OutgoingFrameBatcher batch = new OutgoingFrameBatcher();
    private TimerHandle aliveTimer = TimerHandle.NONE;
    private boolean isFlushDue;
    private long waitingBytes;
    private boolean full;
    private Frame.@Nullable Hello hello;
    private boolean reading;
    private boolean paused;
    private boolean awaitingDrain;
    private boolean closed;
    private boolean receivedSinceCheck = true;
    private boolean sentSinceCheck;
    private int silentChecks;
    private long receivedNanos;

    /** The silence before the first silent interval began. The last interval is shorter by this much. */
    private long uncountedMillis;

    private String closeReason =
            "was closed by the other side without a reason. If this repeats, check that it is running,"
                    + " is below its maxConnections and has matching TLS settings";

    /** Receives the events of a connection, on its event loop. */
    public interface Listener {
        /** Called when the hello arrives. To reject the peer, close the connection. */
        void helloReceived(FrameConnection connection);

        /** Called before the connection is closed because the other side sent something other than a valid hello. */
        default void invalidHello(FrameConnection connection, String reason) {}

        /** Called for each data or ack frame. */
        void received(FrameConnection connection, Frame frame);

        /** Called when a full write queue has drained. */
        void writable(FrameConnection connection);

        /** Called once, when the connection has closed. {@code reason} completes the sentence "The connection …". */
        void closed(FrameConnection connection, String reason);
    }

    /** Creates a connection on a TCP socket and starts reading. */
    public FrameConnection(Vertx vertx, NetSocket socket, Supplier<MessagingLimitsSnapshot> limits, Listener listener) {
        this(vertx, new TcpStream(socket), limits, listener);
    }

    /** Creates a connection on a stream and starts reading. */
    public FrameConnection(
            Vertx vertx, ByteStream socket, Supplier<MessagingLimitsSnapshot> limits, Listener listener) {
        this.vertx = vertx;
        this.environment = Environment.of(vertx);
        this.socket = socket;
        this.listener = listener;
        this.limits = limits;
        socket.handler(this::onBytes);
        socket.exceptionHandler(failure -> closeReason = "broke: " + failure.getMessage());
        socket.closeHandler(nothing -> ended());
        aliveTimer = nextCheck();
    }

    // A one-shot timer, because the timeout can be reconfigured. Checks are counted, so a pause of this process is no
    // silence.
    private TimerHandle nextCheck() {
        long millis = limits.get().silenceMillis() / CHECKS_PER_TIMEOUT;
        if (silentChecks == CHECKS_PER_TIMEOUT - 1) {
            millis = Math.max(1, millis - uncountedMillis);
        }
        return TimerHandleFactory.setTimer(vertx, millis, this::checkAlive);
    }

    /** Returns the underlying stream. */
    public ByteStream socket() {
        return socket;
    }

    /** Returns whether the hello of the other side has arrived. */
    boolean hasHello() {
        return hello != null;
    }

    /** Returns the hello of the other side. Must not be called before it has arrived. */
    public Frame.Hello hello() {
        return Objects.requireNonNull(hello, "no hello yet");
    }

    /** Returns the id of the other side. Must not be called before its hello has arrived. */
    public PeerId peer() {
        return hello().peer();
    }

    public boolean isClosed() {
        return closed;
    }

    /** Returns whether incoming frames are being read. */
    public boolean isReading() {
        return !paused && !awaitingDrain;
    }

    /** Returns the number of bytes that are queued for writing. */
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

    /** Sends an encoded frame with its length prefix. The buffer must not be modified afterwards. */
    public void send(Buffer frame) {
        if (!closed) {
            batch.add(frame);
            added();
        }
    }

    private void added() {
        sentSinceCheck = true;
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
        if (awaitingDrain) {
            restartSilence();
        }
        if (full && waitingBytes <= FULL_BYTES / 2) {
            full = false;
            // Deferred, because a write can complete synchronously and the listener would resend the same frame.
            vertx.runOnContext(nothing -> drained());
        }
    }

    /** Stops reading, so that TCP applies backpressure to the other side. */
    public void pause() {
        setReading(true, awaitingDrain);
    }

    public void resume() {
        setReading(false, awaitingDrain);
    }

    /** Stops reading until a full write queue has drained. */
    public void pauseUntilDrained() {
        if (full) {
            setReading(paused, true);
        }
    }

    private void setReading(boolean nowPaused, boolean nowAwaitingDrain) {
        boolean before = paused || awaitingDrain;
        boolean after = nowPaused || nowAwaitingDrain;
        paused = nowPaused;
        awaitingDrain = nowAwaitingDrain;
        if (closed || before == after) {
            return;
        }
        if (after) {
            socket.pause();
        } else {
            restartSilence();
            vertx.runOnContext(nothing -> resumeReading()); // deferred to avoid re-entering the listener
        }
    }

    // Buffered frames are read before the socket is resumed. Otherwise the buffer could grow without limit.
    private void resumeReading() {
        read();
        if (!closed && isReading()) {
            socket.resume();
        }
    }

    private void drained() {
        if (!closed && !full) {
            setReading(paused, false);
            listener.writable(this);
        }
    }

    /**
     * Sends a goodbye with the reason, and closes the connection. Either side may log the reason, so it must not
     * say "here" or "this member". Only its first 340 characters are sent, which fit the receiver's limit of 1,024
     * bytes.
     */
    public void close(String reason) {
        if (!closed) {
            sayGoodbye(reason);
            closeSocket();
        }
    }

    private void sayGoodbye(String reason) {
        closeReason = "was closed by this member: " + reason;
        flush();
        finish();
        socket.write(FrameCodec.encode(new Frame.Goodbye(Utf8.start(reason, 340))));
    }

    /** Closes the connection if there is a reason to reject the peer. Returns whether there is one. */
    boolean closeIfRejected(@Nullable String rejectionReason) {
        if (rejectionReason != null) {
            close(rejectionReason);
        }
        return rejectionReason != null;
    }

    // A socket closes only after its pending writes, which may never complete, so a timer aborts it. A general write
    // timeout would also disconnect slow readers and break large frames.
    private void closeSocket() {
        socket.close();
        TimerHandle force = TimerHandleFactory.setTimer(vertx, LINGER_MILLIS, socket::abort);
        socket.closeHandler(nothing -> force.cancel());
        socket.resume(); // discards any further input
    }

    private void finish() {
        closed = true;
        aliveTimer.cancel();
        // Deferred to avoid re-entering the listener.
        vertx.runOnContext(nothing -> listener.closed(this, closeReason));
    }

    private void onBytes(Buffer bytes) {
        if (!closed) {
            restartSilence();
            reader.add(bytes);
            read();
        }
    }

    private void restartSilence() {
        receivedSinceCheck = true;
        receivedNanos = environment.nanoTime();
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
            closeAsInvalid(malformed.reason());
        } finally {
            reading = false;
        }
    }

    private void closeAsInvalid(String problem) {
        if (hello == null) {
            String reason = "received an invalid handshake (" + problem
                    + "); check the port, and that TLS settings and versions match";
            listener.invalidHello(this, reason);
            close(reason);
        } else {
            close("received an invalid frame (" + problem
                    + "); unless maxPayloadBytes was just lowered, report this as a bug");
        }
    }

    private void receive(Frame frame) {
        if (frame instanceof Frame.Goodbye goodbye) {
            closeReason = "was closed by the other side: " + goodbye.reason();
            finish();
            closeSocket();
        } else if (hello == null) {
            expectHello(frame);
        } else if (frame instanceof Frame.Hello) {
            closeAsInvalid("it is a second hello");
        } else if (!(frame instanceof Frame.Alive)) {
            listener.received(this, frame);
        }
    }

    private void expectHello(Frame frame) {
        if (frame instanceof Frame.Hello first) {
            hello = first;
            listener.helloReceived(this);
        } else {
            closeAsInvalid("the first frame is not a hello");
        }
    }

    private void checkAlive() {
        if (!sentSinceCheck && hello != null && !full) {
            send(ALIVE);
        }
        sentSinceCheck = false;
        boolean isAlive = hello != null && (receivedSinceCheck || (paused && !awaitingDrain));
        silentChecks = isAlive ? 0 : silentChecks + 1;
        if (isAlive) {
            uncountedMillis = TimeUnit.NANOSECONDS.toMillis(environment.nanoTime() - receivedNanos);
        }
        receivedSinceCheck = false;
        if (closed) {
            return;
        }
        if (silentChecks < CHECKS_PER_TIMEOUT) {
            aliveTimer = nextCheck();
        } else {
            String problem =
                    hello == null ? "received no hello" : awaitingDrain ? "could send nothing" : "received nothing";
            sayGoodbye(problem + " within the silenceTimeout of "
                    + limits.get().silenceMillis()
                    + " ms; check the network, long pauses, and that all members use the same timeout");
            // If only one direction works, the goodbye and a FIN are stuck behind retransmissions, but a reset is not.
            socket.abort();
        }
    }

    private void ended() {
        if (!closed) {
            finish();
        }
    }
}
