/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.gossip.transport.context.Timers;
import java.util.random.RandomGenerator;

/** What a member of a group needs from outside. All on one thread. */
public interface Environment extends Timers {
    /** Sends bytes to another member, in order while the connection lasts; they may be lost. */
    void send(String member, byte[] message);

    /** Has all members know a text of this one, sooner or later, in place of the one before. */
    void publish(String text);

    /** {@return whether a group that is there already may not have been heard of yet, so that none is to be founded} */
    default boolean awaitsGroup() {
        return false;
    }

    /** {@return monotonic time} */
    long nanoTime();

    /** {@return the time of day, in ms since the epoch; only entries that expire depend on it} */
    long wallMillis();

    /** {@return random numbers} */
    RandomGenerator random();

    /** Something happened that must not. */
    void failed(Throwable bug);
}
