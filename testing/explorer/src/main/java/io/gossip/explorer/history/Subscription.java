/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import java.util.ArrayList;
import java.util.List;

/** One consumer of a plain event bus address. */
public final class Subscription {
    /** A message at the consumer. {@code number} is its position in {@link History#messages}. */
    public record Arrival(int number, double time) {}

    public final Life life;
    public final String address;

    /** When its registration completed. */
    public double registered = History.NEVER;

    /** When it was told to unregister. */
    public double cancelled = History.NEVER;

    /** When that completed. */
    public double unregistered = History.NEVER;

    /** The messages that it got, by the time of their arrival. */
    public final List<Arrival> arrivals = new ArrayList<>();

    public Subscription(Life life, String address) {
        this.life = life;
        this.address = address;
    }

    @Override
    public String toString() {
        return "the consumer of " + address + " that " + life + " registered at " + History.format(registered);
    }
}
