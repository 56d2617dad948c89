/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import io.gossip.common.internal.keys.RaftGroupMembershipAnnouncement;
import io.gossip.common.internal.status.Durability;
import io.gossip.consistent.internal.server.RaftReplicaServer;
import io.gossip.consistent.internal.storage.StoredReplica;
import org.jspecify.annotations.Nullable;

/** The condition of a member's replica. Only {@link LocalReplica} changes it. */
sealed interface ReplicaState {
    /** The member has had no replica, or has stopped. */
    record None() implements ReplicaState {}

    /**
     * The replica comes from the disk, and has not had a leader since.
     *
     * @param isAsking whether its member still looks for other groups
     */
    record Resuming(RaftReplicaServer server, boolean isAsking, long waitedMillis) implements ReplicaState {}

    /**
     * The replica waits for an operator's choice between its group and a rival.
     *
     * @param rival its own group if its log is an older copy. That is stored like a rival
     */
    record Parked(RaftReplicaServer server, String rival) implements ReplicaState {}

    /** The replica is an ordinary voter or learner. */
    record Running(RaftReplicaServer server) implements ReplicaState {}

    /** The last replica never votes again. Its log stays on the disk, and the member may get a new one. */
    record Retired() implements ReplicaState {}

    /**
     * The member cannot use its directory, and so runs no replica.
     *
     * @param former the state before. Its replica has stopped, and keeps its data for an export
     * @param retired the retired log that was in memory
     * @param log what the member had stored until then
     */
    record Withdrawn(ReplicaState former, @Nullable StoredReplica retired, Durability.@Nullable Log log)
            implements ReplicaState {}

    /** {@return the replica, or null if none exists that may vote now or later} */
    default @Nullable RaftReplicaServer server() {
        return null;
    }

    /** {@return the group beside which the replica is parked, or null if it is not} */
    default @Nullable String rival() {
        return null;
    }

    /** {@return whether the replica is parked because its log has been proven to be an older copy} */
    default boolean isOlderCopy() {
        return this instanceof Parked parked && parked.rival.equals(parked.server.group());
    }

    /** {@return whether the replica must neither send nor receive} */
    default boolean isPaused() {
        return this instanceof Parked || (this instanceof Resuming resuming && resuming.isAsking);
    }

    /** {@return the suffix of the member's announcement, which is empty unless it votes} */
    default String role(String self) {
        RaftReplicaServer server = server();
        if (server == null || !server.votes() || isOlderCopy()) {
            return "";
        }
        return self.equals(server.leader())
                ? RaftGroupMembershipAnnouncement.LEADER
                : RaftGroupMembershipAnnouncement.VOTER;
    }

    default Durability.Use use() {
        return server() == null
                ? Durability.Use.RETIRED
                : this instanceof Parked ? Durability.Use.PARKED : Durability.Use.ACTIVE;
    }
}
