/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.keyed;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A sender's reference-counted handle to a keyed consumer. Routing tables and messages in flight hold the references. When
 * the last one is released, this member no longer uses the consumer, and no thread can start to.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class SenderSideConsumerHandle {
    private final String nodeId;
    private final long number;
    private final String address;
    private final Consumer<SenderSideConsumerHandle> onUnused;
    private final AtomicInteger references = new AtomicInteger(1);

    SenderSideConsumerHandle(String nodeId, long number, String address, Consumer<SenderSideConsumerHandle> onUnused) {
        this.nodeId = nodeId;
        this.number = number;
        this.address = address;
        this.onUnused = onUnused;
    }

    /** {@return the node ID of the consumer's member, without its generation} */
    public String nodeId() {
        return nodeId;
    }

    /** {@return the address that only this consumer listens on} */
    public String address() {
        return address;
    }

    String hashName() {
        return nodeId + "/" + number;
    }

    /** {@return whether a reference was taken; if not, a newer routing table exists} */
    public boolean retain() {
        return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    /** Releases one reference. */
    public void release() {
        if (references.decrementAndGet() == 0) {
            onUnused.accept(this);
        }
    }
}
