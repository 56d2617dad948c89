/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.state;

/**
 * A request as it is stored in the Raft log.
 *
 * @param timeMillis the leader's time when it appended the request
 * @param request the request
 */
public record RaftLogRequest(long timeMillis, ClientRequest request) {
    /** {@return an entry that the leader creates itself, outside any session} */
    public static RaftLogRequest byLeader(long timeMillis, StateMachineOperation<?> command) {
        return new RaftLogRequest(timeMillis, new ClientRequest(0, 0, 0, command));
    }

    /** {@return whether no client has requested this entry} */
    boolean isByLeader() {
        return request.number() == 0;
    }
}
