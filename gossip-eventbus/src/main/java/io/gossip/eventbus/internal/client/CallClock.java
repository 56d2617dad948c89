/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.client;

import io.vertx.core.Context;

/** The time by which a client judges its providers. */
interface CallClock {
    /** The time of the machine. */
    CallClock PLAIN = nanoTime -> nanoTime;

    /** Converts the present time of the machine. */
    long at(long nanoTime);

    /** Takes note of a call that begins on a context. */
    default void callBegins(Context context, long nanoTime) {}
}
