/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

/** One consumer of a plain event bus address. */
public final class Subscription {
    public final Life life;
    public final String address;

    /** When its registration completed. */
    public double registered = History.NEVER;

    /** When it was told to unregister. */
    public double cancelled = History.NEVER;

    /** When that completed. */
    public double unregistered = History.NEVER;

    public Subscription(Life life, String address) {
        this.life = life;
        this.address = address;
    }

    @Override
    public String toString() {
        return "the consumer of " + address + " that " + life + " registered at " + History.format(registered);
    }
}
