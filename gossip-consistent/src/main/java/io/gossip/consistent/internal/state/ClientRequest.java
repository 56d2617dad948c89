/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

/**
 * A command with the session and sequence number that deduplicate its retries.
 *
 * @param session the id of the client's session, or 0 for none
 * @param number the sequence number, which the client uses only once
 * @param settledBelow the client no longer needs the responses to requests below this number
 * @param command the command
 */
public record ClientRequest(long session, long number, long settledBelow, StateMachineOperation<?> command) {
    /** The number of the probes with which a client looks for the leader. No other request of a client has it. */
    public static final long PROBE_NUMBER = 0;

    /** Omits names, keys and values, because MicroRaft logs operations at level DEBUG. */
    @Override
    public String toString() {
        return "Request " + number + " of session " + session + ": " + command.verb() + " (" + command.length()
                + " characters)";
    }
}
