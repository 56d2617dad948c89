/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import io.gossip.core.state.KeyChange;
import java.util.List;
import java.util.stream.Stream;

/** A change that the {@link MemberTable} has applied. The member already has its state at the end of the engine's step. */
public sealed interface MemberEvent {
    Member member();

    /** {@return whether the member's state or one of these announcements may have changed} */
    default boolean concerns(String... keys) {
        return !(this instanceof KeysChanged changed)
                || (!changed.announcements.isEmpty() && Stream.of(keys).anyMatch(changed.announcements::contains));
    }

    /**
     * The member was listed, became live, was declared dead, left, or changed its {@link Pause}.
     *
     * @param before its status just before
     * @param wasEverLive whether it had been live at any time before
     */
    record StateChanged(Member member, Status before, boolean wasEverLive) implements MemberEvent {
        public boolean becameLive() {
            return !before.isLive() && member.isLive();
        }

        public boolean ceasedToBeLive() {
            return before.isLive() && !member.isLive();
        }
    }

    /** The member is no longer listed. If it is listed again, it gets a new {@link Member}. */
    record Removed(Member member) implements MemberEvent {}

    /**
     * Keys of the member changed.
     *
     * @param reset whether an index of the member's keys must be emptied first
     * @param announcements the names of the announcements that were set or dropped
     */
    record KeysChanged(Member member, boolean reset, List<KeyChange> changes, List<String> announcements)
            implements MemberEvent {}

    /** The keys have arrived again after a reset, so the {@linkplain Member#formerConsumers former consumers} no longer count. */
    record Refilled(Member member) implements MemberEvent {
        @Override
        public boolean concerns(String... keys) {
            return false;
        }
    }

    /**
     * The member's signer is no longer trusted, so none of its keys count. The engine reports the same when it evicts
     * the signed keys of a member that is not live.
     */
    record SignerRevoked(Member member) implements MemberEvent {}
}
