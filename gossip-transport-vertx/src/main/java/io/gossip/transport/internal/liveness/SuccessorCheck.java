/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.transport.internal.peer.PeerIdentityFrame;
import io.gossip.transport.internal.peer.PeerPortConnectionHandle;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/**
 * Asks at the peer port of a live member whether another process has taken its address. It serves protocols whose
 * connections do not identify their ends, such as the event bus of Vert.x.
 *
 * <p>Only a response counts, because the port may be blocked or the member paused. Confined to the node's context.
 */
public final class SuccessorCheck implements PeerPortConnectionHandle.Listener {
    /** The longest delay that a silent peer port causes. The caller then connects without the check. */
    private static final long TIMEOUT_MILLIS = 250;

    private final NodeIdentity member;
    private final Promise<Boolean> result = Promise.promise();

    private SuccessorCheck(NodeIdentity member) {
        this.member = member;
    }

    /** {@return whether another process has responded in the member's place} The future never fails. */
    public static Future<Boolean> run(
            NodeIdentity member, MemberTable members, PeerPortConnectionHandle.Network network, TimerScheduler timers) {
        GossipAddress address = new LivenessRing(members).livenessAddressOf(member);
        if (address == null) {
            return Future.succeededFuture(false);
        }
        SuccessorCheck check = new SuccessorCheck(member);
        PeerPortConnectionHandle connection = network.connect(address, PeerIdentityFrame.Purpose.IDENTIFY, check);
        TimerHandle timeout = timers.setTimer(TIMEOUT_MILLIS, () -> check.result.tryComplete(false));
        return check.result.future().andThen(done -> {
            timeout.cancel();
            connection.close();
        });
    }

    @Override
    public void identified(NodeIdentity other) {
        result.tryComplete(!other.equals(member) && other.gossipAddress().equals(member.gossipAddress()));
    }

    @Override
    public void ended(PeerPortConnectionHandle.End how) {
        result.tryComplete(false);
    }
}
