/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import java.util.ArrayList;
import java.util.List;

/** One message to a plain event bus address. */
public final class BusMessage {
    /** The method that sent it. */
    public enum Mode {
        SEND,
        PUBLISH,
        REQUEST
    }

    public final Mode mode;
    public final Life life;
    public final String address;
    public final double sent;
    public final List<Subscription> receivers = new ArrayList<>();

    /** The crashed processes that the sender's cluster manager no longer listed. */
    public final List<Life> knownCrashes = new ArrayList<>();

    /** Whether an update of the address was on its way from the sender's node to its routing thread. */
    public boolean isRouteQueued;

    /** Whether a request got the reply that belongs to it. */
    public boolean isAnswered;

    public BusMessage(Mode mode, Life life, String address, double sent) {
        this.mode = mode;
        this.life = life;
        this.address = address;
        this.sent = sent;
    }

    @Override
    public String toString() {
        return mode + " to " + address + " by " + life + " at " + History.format(sent) + " reached " + receivers;
    }
}
