/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.metrics;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** What is counted, each with the meter that shows it. */
public enum Count {
    DATA_SENT("gossip.messages", "direction", "sent", "Messages taken for sending, once for each receiver"),
    DATA_RECEIVED("gossip.messages", "direction", "received", "Messages that came, repetitions not counted"),
    ACKS_SENT("gossip.acks", "direction", "sent", "Messages acknowledged to their senders"),
    ACKS_RECEIVED("gossip.acks", "direction", "received", "Own messages acknowledged"),
    REPEATED("gossip.messages.repeated", "direction", "received", "Messages that came once more"),
    RESENT("gossip.messages.repeated", "direction", "sent", "Messages sent once more"),
    REFUSED("gossip.messages.lost", "reason", "refused", "Messages not taken: full queue, or too large"),
    GIVEN_UP("gossip.messages.lost", "reason", "given up", "Messages no longer waited for"),

    FORWARDED("gossip.proxy.frames", "outcome", "forwarded", "Frames passed on"),
    DROPPED("gossip.proxy.frames", "outcome", "dropped", "Frames not passed on"),
    CONNECTIONS_CUT(
            "gossip.proxy.connections.cut",
            "reason",
            "slow reader",
            "Connections closed because too much waited there");

    /** What a member counts that talks. */
    public static final Set<Count> OF_NODE = Collections.unmodifiableSet(EnumSet.range(DATA_SENT, GIVEN_UP));

    /** What a proxy counts. */
    public static final Set<Count> OF_PROXY = Collections.unmodifiableSet(EnumSet.range(FORWARDED, CONNECTIONS_CUT));

    final String meter;
    final String tag;
    final String value;
    final String description;

    Count(String meter, String tag, String value, String description) {
        this.meter = meter;
        this.tag = tag;
        this.value = value;
        this.description = description;
    }
}
