/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.messaging.internal.connection.FrameConnection;
import io.gossip.messaging.internal.frame.Frame;
import io.gossip.messaging.internal.incoming.ReliableReceiver;

/** A connection listener that passes data frames to a receiver. */
record ReceiverListener(ReliableReceiver<?> receiver) implements FrameConnection.Listener {
    @Override
    public void helloReceived(FrameConnection connection) {}

    @Override
    public void received(FrameConnection connection, Frame frame) {
        if (frame instanceof Frame.Data data) {
            receiver.received(connection, data, false);
        }
    }

    @Override
    public void writable(FrameConnection connection) {}

    @Override
    public void closed(FrameConnection connection, String reason) {}
}
