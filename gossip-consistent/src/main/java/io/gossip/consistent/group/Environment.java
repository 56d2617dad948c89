/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.gossip.transport.context.Timers;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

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

    /** {@return a clause that says why a group may exist out of reach, such as a silent seed; null if nothing suggests one} */
    default @Nullable String bootstrapObstacle() {
        return null;
    }

    /** Logs a warning for the operator. */
    default void warn(String message) {}

    /** {@return monotonic time} */
    long nanoTime();

    /** {@return the time of day, in ms since the epoch; only entries that expire depend on it} */
    long wallMillis();

    /** {@return random numbers} */
    RandomGenerator random();

    /** Something happened that must not. */
    void failed(Throwable bug);
}
