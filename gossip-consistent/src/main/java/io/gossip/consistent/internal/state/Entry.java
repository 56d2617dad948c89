/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

/**
 * One entry of the log.
 *
 * @param timeMillis the time of the leader that took the request in
 * @param request what to do
 */
public record Entry(long timeMillis, Request request) {
    /** {@return an entry of the group's own, of no session} */
    public static Entry own(long timeMillis, Command command) {
        return new Entry(timeMillis, new Request(0, 0, 0, command));
    }
}
