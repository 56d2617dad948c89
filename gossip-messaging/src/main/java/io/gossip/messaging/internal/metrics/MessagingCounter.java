/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.metrics;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** The messaging counters, each with the name, tag and description of its meter. */
public enum MessagingCounter {
    DATA_SENT("gossip.messages", "direction", "sent", "Messages accepted for sending, counted once per receiver"),
    DATA_RECEIVED("gossip.messages", "direction", "received", "Messages received, excluding duplicates"),
    ACKS_SENT("gossip.acks", "direction", "sent", "Messages acknowledged to their senders"),
    ACKS_RECEIVED("gossip.acks", "direction", "received", "Sent messages that were acknowledged"),
    REPEATED("gossip.messages.repeated", "direction", "received", "Duplicate messages received"),
    RESENT("gossip.messages.repeated", "direction", "sent", "Messages retransmitted"),
    REFUSED("gossip.messages.lost", "reason", "refused", "Messages rejected as too large or by a full queue"),
    GIVEN_UP("gossip.messages.lost", "reason", "given up", "Messages that failed without an acknowledgement"),

    FORWARDED("gossip.proxy.frames", "outcome", "forwarded", "Frames forwarded"),
    DROPPED("gossip.proxy.frames", "outcome", "dropped", "Frames dropped"),
    CONNECTIONS_CUT(
            "gossip.proxy.connections.cut",
            "reason",
            "slow reader",
            "Connections closed because too much data was queued");

    /** The counters of a message node. */
    public static final Set<MessagingCounter> OF_NODE = Collections.unmodifiableSet(EnumSet.range(DATA_SENT, GIVEN_UP));

    /** The counters of a proxy. */
    public static final Set<MessagingCounter> OF_PROXY =
            Collections.unmodifiableSet(EnumSet.range(FORWARDED, CONNECTIONS_CUT));

    final String meter;
    final String tag;
    final String value;
    final String description;

    MessagingCounter(String meter, String tag, String value, String description) {
        this.meter = meter;
        this.tag = tag;
        this.value = value;
        this.description = description;
    }
}
