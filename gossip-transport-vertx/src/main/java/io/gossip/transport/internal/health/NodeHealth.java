/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.health;

/**
 * A node's record of its own faults.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class NodeHealth {
    private final LoopWatch loop;
    private final AddressWatch address;
    private volatile boolean isDisplaced;

    public NodeHealth(LoopWatch loop, AddressWatch address) {
        this.loop = loop;
        this.address = address;
    }

    public LoopWatch loop() {
        return loop;
    }

    public AddressWatch address() {
        return address;
    }

    /** {@return whether a live member has this node's id with a greater generation} */
    public boolean isDisplaced() {
        return isDisplaced;
    }

    public void setDisplaced(boolean value) {
        isDisplaced = value;
    }

    /** Records that the node closes. */
    public void close() {
        loop.close();
        address.close();
    }
}
