/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.peer;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.vertx.VertxContextAdapter;
import io.netty.channel.Channel;

/** One attempt to open a {@link PeerPortMessageStream}, which reports its result exactly once. Confined to the context of the node. */
@SuppressWarnings("FutureReturnValueIgnored") // closing fails only if the channel is already closed
final class PeerStreamOpenAttempt implements PeerPortConnectionHandle.Listener, NettyPeerPortConnection.Upgrade {
    /** A proxy may accept the connection and then forward nothing. The owner of the stream tries again. */
    private static final long GREETING_TIMEOUT_MILLIS = 10_000;

    private final VertxContextAdapter context;
    private final NodeIdentity target;
    private final PeerStreamEndpoint.Acceptor acceptor;
    private TimerHandle timeout = TimerHandle.NONE;
    private boolean isOver;

    PeerStreamOpenAttempt(VertxContextAdapter context, NodeIdentity target, PeerStreamEndpoint.Acceptor acceptor) {
        this.context = context;
        this.target = target;
        this.acceptor = acceptor;
    }

    void begin(PeerPortConnectionHandle connection) {
        timeout = context.setTimer(GREETING_TIMEOUT_MILLIS, () -> {
            connection.close();
            ended(PeerPortConnectionHandle.End.FAILED);
        });
    }

    @Override
    public void take(PeerIdentityFrame.Purpose purpose, Channel channel, NodeIdentity peer) {
        if (isOver || !peer.equals(target)) {
            channel.close(); // a later process has the address; closing ends the attempt
            return;
        }
        isOver = true;
        timeout.cancel();
        context.dispatch(new PeerPortMessageStream(channel, context), stream -> acceptor.opened(peer, stream, true));
    }

    @Override
    public void identified(NodeIdentity other) {
        // The response has another purpose than the request, so the attempt runs into its timeout.
    }

    @Override
    public void ended(PeerPortConnectionHandle.End how) {
        if (!isOver) {
            isOver = true;
            timeout.cancel();
            acceptor.connectFailed(target);
        }
    }
}
