/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.sse;

import java.util.Optional;

/**
 * The id of an event, such as {@code 1700000000000-42}.
 *
 * @param generation the unsigned generation of the publishing node
 * @param sequence the unsigned sequence number of the publication
 */
record EventId(long generation, long sequence) {
    /** An id that matches no event. */
    static final EventId UNKNOWN = new EventId(0, -1);

    /**
     * Parses an id.
     *
     * @param text the id that the client sent, if any
     * @return the id, {@link #UNKNOWN} if it is malformed, or empty if it is absent or blank
     */
    static Optional<EventId> parse(Optional<String> text) {
        return text.map(String::trim).filter(given -> !given.isEmpty()).map(EventId::parse);
    }

    private static EventId parse(String text) {
        int dash = text.indexOf('-');
        try {
            return dash < 0
                    ? UNKNOWN
                    : new EventId(
                            Long.parseUnsignedLong(text.substring(0, dash)),
                            Long.parseUnsignedLong(text.substring(dash + 1)));
        } catch (NumberFormatException notAnId) {
            return UNKNOWN;
        }
    }
}
