/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging;

import io.gossip.messaging.frame.Frame;
import io.gossip.messaging.internal.connection.Connection;
import io.gossip.messaging.internal.incoming.Receiver;

/** A connection listener that passes data frames to a receiver. */
record Handing(Receiver<?> receiver) implements Connection.Listener {
    @Override
    public void helloReceived(Connection connection) {}

    @Override
    public void received(Connection connection, Frame frame) {
        if (frame instanceof Frame.Data data) {
            receiver.received(connection, data, false);
        }
    }

    @Override
    public void writable(Connection connection) {}

    @Override
    public void closed(Connection connection, String reason) {}
}
