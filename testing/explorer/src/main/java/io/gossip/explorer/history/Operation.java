/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One call of a client at one member. Its outcome is unknown unless it has {@linkplain #hasSucceeded succeeded}. */
public final class Operation {
    /** The method that was called. */
    public enum Kind {
        SESSION_PUT,
        SESSION_GET,
        SESSION_REMOVE,
        KEYED_REQUEST,
        MAP_GET,
        MAP_PUT,
        MAP_PUT_IF_ABSENT,
        MAP_REPLACE,
        MAP_REMOVE,
        MAP_REPLACE_IF,
        MAP_REMOVE_IF,
        COUNTER_GET,
        COUNTER_INCREMENT,
        COUNTER_SET_IF,
        /** A request for a lock. Finding it held by another counts as a success. */
        LOCK;

        public boolean isOnSession() {
            return this == SESSION_PUT || this == SESSION_GET || this == SESSION_REMOVE;
        }

        public boolean isOnMapOrCounter() {
            return this != KEYED_REQUEST && this != LOCK;
        }

        /** {@return whether it goes through the Raft group} */
        public boolean isConsistent() {
            return !isOnSession() && this != KEYED_REQUEST;
        }
    }

    public final Kind kind;
    public final Life life;
    public final String key;

    /** The value to write or to send, which no other operation has; null for the other kinds. */
    public final @Nullable String argument;

    /** The value that a conditional write expects; null for the other kinds. */
    public @Nullable String expected;

    /** For a keyed request: the node id of the member that it was sent to; null if there was none. */
    public @Nullable String owner;

    public final double invoked;

    /** When the application made the call. That is after the invocation if it was frozen. */
    public double begun = History.NEVER;

    public double returned = History.NEVER;
    public @Nullable String result;
    public @Nullable String failure;

    /** The Raft group that its member belonged to throughout; null if that is not certain. */
    public @Nullable String group;

    /** For a write to a session: the value that its member had at the invocation. */
    public @Nullable String replaced;

    /** For such a write: the members that lacked it at the acknowledgement, or at the end of their start if that was later. */
    public final List<Life> missedBy = new ArrayList<>();

    /** For such a write: the members that the writer reported as lagging, or not as live, at the acknowledgement. */
    public final List<Life> lagging = new ArrayList<>();

    public Operation(Kind kind, Life life, String key, @Nullable String argument, double invoked) {
        this.kind = kind;
        this.life = life;
        this.key = key;
        this.argument = argument;
        this.invoked = invoked;
    }

    public boolean hasSucceeded() {
        return returned != History.NEVER && failure == null;
    }

    @Override
    public String toString() {
        String outcome = returned == History.NEVER
                ? "never returned"
                : (failure == null ? "returned " + result : "failed with " + failure) + " at "
                        + History.format(returned);
        return kind + "(" + key + (expected == null ? "" : ", " + expected) + (argument == null ? "" : ", " + argument)
                + ") at " + life + ", invoked at " + History.format(invoked) + ", " + outcome;
    }
}
