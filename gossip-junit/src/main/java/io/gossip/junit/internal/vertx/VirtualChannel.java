/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.gossip.junit.internal.kernel.Machine;
import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelId;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;
import java.net.SocketException;
import org.jspecify.annotations.Nullable;

/** A Netty channel on a socket of the virtual kernel. As with a selector, the socket only marks it ready, and its loop does the work. */
abstract class VirtualChannel extends AbstractChannel {
    /** The limit of Netty for the reads of one channel in a turn. */
    static final int MAX_READS = 16;

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);

    /** Replaces the random id of Netty, which is the channel's hash code and so decides the order in which groups of them close. */
    private record Id(int number) implements ChannelId {
        @Override
        public String asShortText() {
            return Integer.toHexString(number);
        }

        @Override
        public String asLongText() {
            return asShortText();
        }

        @Override
        public int compareTo(ChannelId other) {
            return asLongText().compareTo(other.asLongText());
        }
    }

    private final VirtualProcess process;
    private boolean isOpen = true;
    private boolean isReady;
    private boolean isReadRequested;

    VirtualChannel(VirtualProcess process, @Nullable Channel parent) {
        super(parent, new Id(process.nextChannelId()));
        this.process = process;
        process.opened(this);
    }

    /** {@return whether the socket has something for {@link #readInput}} */
    abstract boolean hasInput();

    /** Passes some of the socket's input to the pipeline. */
    abstract void readInput();

    /** Closes the socket, and does not tell the pipeline. Idempotent. */
    abstract void closeSocket();

    /** Continues whatever waits for the socket, other than reading. */
    void resumeOutput() {}

    final Machine machine() {
        return process.machine();
    }

    final VirtualProcess process() {
        return process;
    }

    final VirtualLoop loop() {
        return (VirtualLoop) eventLoop();
    }

    /** Called by the kernel when the state of the socket has changed. */
    final void markReady() {
        if (!isReady && isRegistered()) {
            isReady = true;
            loop().ready(this);
        }
    }

    final void select() {
        isReady = false;
        if (isOpen) {
            resumeOutput();
        }
        if (isOpen && hasInput() && (config().isAutoRead() || isReadRequested)) {
            isReadRequested = false;
            readInput();
        }
    }

    /** {@return whether the pipeline takes another message in this turn, after that many} */
    final boolean keepsReading(int reads) {
        return isOpen && (reads == 0 || (reads < MAX_READS && config().isAutoRead()));
    }

    final void closeNow() {
        unsafe().close(unsafe().voidPromise());
    }

    @Override
    protected final void doBeginRead() {
        isReadRequested = !config().isAutoRead();
        if (hasInput()) {
            markReady();
        }
    }

    @Override
    protected final void doRegister(ChannelPromise promise) {
        loop().add(this);
        promise.trySuccess();
    }

    @Override
    protected final void doDeregister() {
        loop().remove(this);
    }

    @Override
    protected final void doDisconnect() {
        doClose();
    }

    @Override
    protected void doClose() {
        isOpen = false;
        process.closed(this);
        closeSocket();
    }

    @Override
    protected final boolean isCompatible(EventLoop loop) {
        return loop instanceof VirtualLoop;
    }

    @Override
    public final boolean isOpen() {
        return isOpen;
    }

    @Override
    public final ChannelMetadata metadata() {
        return METADATA;
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, @Nullable SocketAddress local, ChannelPromise promise) {
                promise.tryFailure(new SocketException("A simulation connects only TCP clients"));
            }
        };
    }
}
