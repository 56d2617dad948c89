/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import java.time.Duration;
import java.util.Optional;

/**
 * Parses the lines of one event stream into server-sent events, as a browser does.
 *
 * <p>An id takes effect only at the blank line that ends its event. If the connection breaks in the middle of an event,
 * that event is therefore requested again.
 *
 * <p><b>Source:</b> HTML standard, §9.2.6, <i>Interpreting an event stream</i>.
 */
public final class ServerSentEventParser {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private String lastId;
    private String id;
    private String type = "";
    private final StringBuilder data = new StringBuilder();
    private Optional<Duration> reconnectionTime = Optional.empty();
    private boolean started;

    /** Creates a parser for a stream that resumes after the given event id, which is empty for a new stream. */
    public ServerSentEventParser(String lastId) {
        this.lastId = lastId;
        this.id = lastId;
    }

    /**
     * A server-sent event.
     *
     * @param type the event type
     * @param id the position in the member's event history
     * @param data the payload, one line of JSON
     */
    public record Event(String type, String id, String data) {}

    /** Consumes one line without its terminator, and returns the event that it completes, if any. */
    public Optional<Event> line(String text) {
        String line = !started && text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        started = true;
        if (line.isEmpty()) {
            return dispatch();
        }
        int colon = line.indexOf(':');
        String value = colon < 0 ? "" : line.substring(colon + 1);
        field(colon < 0 ? line : line.substring(0, colon), value.startsWith(" ") ? value.substring(1) : value);
        return Optional.empty();
    }

    /** Returns the id after which a new connection should resume. */
    public String lastId() {
        return lastId;
    }

    /** Returns the reconnection delay, if the server has set one. */
    public Optional<Duration> reconnectionTime() {
        return reconnectionTime;
    }

    private void field(String name, String value) {
        switch (name) {
            case "event" -> type = value;
            case "data" -> data.append(value).append('\n');
            case "id" -> id = value.indexOf('\0') < 0 ? value : id;
            case "retry" -> {
                if (value.matches("[0-9]{1,9}")) {
                    reconnectionTime = Optional.of(Duration.ofMillis(Long.parseLong(value)));
                }
            }
            default -> {} // includes comments, whose field name is empty
        }
    }

    private Optional<Event> dispatch() {
        lastId = id;
        Optional<Event> event = data.isEmpty()
                ? Optional.empty()
                : Optional.of(new Event(type.isEmpty() ? "message" : type, id, data.substring(0, data.length() - 1)));
        type = "";
        data.setLength(0);
        return event;
    }
}
