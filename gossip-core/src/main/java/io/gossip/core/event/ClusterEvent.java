/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.event;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import java.util.List;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/** A change in the membership or the state of the cluster, as reported by the protocol engine. */
public sealed interface ClusterEvent {
    /** {@return the member that the event is about} */
    NodeIdentity identity();

    /**
     * A member was added to the member list, for the first time or after it had been removed. It starts as dead and
     * without keys. Later events report its liveness and its keys.
     */
    record MemberJoined(NodeIdentity identity) implements ClusterEvent {}

    /** A member became live, for the first time or again. */
    record MemberAlive(NodeIdentity identity) implements ClusterEvent {}

    /**
     * A live member was declared dead, or was superseded by a live member with the same node id. Two such events are
     * equal if they are about the same member.
     *
     * @param identity the member
     * @param phi the suspicion level at that time, which need not exceed the threshold if the member was superseded;
     *     empty if it was not computed, as when the life line has detected a crash or a lost machine
     */
    record MemberDead(NodeIdentity identity, OptionalDouble phi) implements ClusterEvent {
        /** Creates an event without a suspicion level. */
        public MemberDead(NodeIdentity identity) {
            this(identity, OptionalDouble.empty());
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof MemberDead dead && identity.equals(dead.identity);
        }

        @Override
        public int hashCode() {
            return identity.hashCode();
        }
    }

    /** A member announced its graceful leave. */
    record MemberLeft(NodeIdentity identity) implements ClusterEvent {}

    /** A member and its keys were removed from the member list. */
    record MemberRemoved(NodeIdentity identity) implements ClusterEvent {}

    /**
     * All changes that one engine step made to the state of one member.
     *
     * <p>When the keys of a member that is not live are evicted at the state limit, the event is a reset without
     * changes. Both versions are then 0, unless signatures are required, in which case they keep their values. While
     * this node lacks capacity for the data of a live member, changes may have versions above {@code maxVersion}.
     *
     * @param identity the member
     * @param reset whether all keys of the member must be dropped before the changes are applied
     * @param maxVersion the max version after the step, unsigned
     * @param lastGcVersion the last GC version after the step, unsigned
     * @param changes the changes in version order; empty if only the versions changed
     */
    record KeysChanged(
            NodeIdentity identity, boolean reset, long maxVersion, long lastGcVersion, List<KeyChange> changes)
            implements ClusterEvent {
        public KeysChanged {
            changes = List.copyOf(changes);
        }
    }
}
