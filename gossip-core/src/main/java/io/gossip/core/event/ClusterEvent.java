/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.event;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyChange;
import java.util.List;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/** One change of the cluster, as the engine reports it. */
public sealed interface ClusterEvent {
    /** {@return the member it is about} */
    NodeIdentity identity();

    /**
     * A member is listed for the first time (or again after it was removed), as dead and without keys; what it has
     * follows in later events.
     */
    record MemberJoined(NodeIdentity identity) implements ClusterEvent {}

    /** A member became live, for the first time or again. */
    record MemberAlive(NodeIdentity identity) implements ClusterEvent {}

    /**
     * A live member fell silent, or was retired by a live successor. Events are equal if they are about the same member.
     *
     * @param identity the member
     * @param phi how suspicious its silence was, unitless; not above the threshold if a successor retired it; empty if that
     *     was not asked
     */
    record MemberDead(NodeIdentity identity, OptionalDouble phi) implements ClusterEvent {
        /** One whose suspicion nobody asked for. */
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

    /** A member said goodbye. */
    record MemberLeft(NodeIdentity identity) implements ClusterEvent {}

    /** A member is no longer listed, and its keys with it. */
    record MemberRemoved(NodeIdentity identity) implements ClusterEvent {}

    /**
     * All that one step changed in one member's state.
     *
     * <p>When the keys of a member that is not live are evicted at the state limit, the event is a reset without changes, and
     * both versions are 0 (they stay where signatures are required). While this node lacks capacity for a live member's data,
     * changes may have versions above {@code maxVersion}.
     *
     * @param identity the member
     * @param reset whether all its keys are to be forgotten before the changes are applied
     * @param maxVersion max version after the step, unsigned
     * @param lastGcVersion last GC version after the step, unsigned
     * @param changes in version order; empty when only the versions moved
     */
    record KeysChanged(
            NodeIdentity identity, boolean reset, long maxVersion, long lastGcVersion, List<KeyChange> changes)
            implements ClusterEvent {
        public KeysChanged {
            changes = List.copyOf(changes);
        }
    }
}
