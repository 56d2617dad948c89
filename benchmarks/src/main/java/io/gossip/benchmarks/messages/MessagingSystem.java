/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.benchmarks.messages;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.function.Consumer;

/** A system under test, through which several nodes in one process exchange messages over TCP. */
interface MessagingSystem extends AutoCloseable {
    /** Returns the name for the table. */
    String name();

    /** Sets the consumer of all received payloads. It runs on the receiving node's event loop. */
    void onReceive(Consumer<Buffer> reader);

    /** Sends from node 0 to another node. The future completes when the receiver has acknowledged the message. */
    Future<?> direct(int receiver, Buffer payload);

    /** Sends from node 0 to all other nodes. The future completes when the next message may be sent. */
    Future<?> broadcast(Buffer payload);

    @Override
    void close();
}
