/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.identity.Utf8;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.snapshot.ImmutableMemberEntryTable;
import java.util.List;
import java.util.Optional;

/**
 * A filter and a page over the keys of a member.
 *
 * @param prefix the required prefix, which may be empty
 * @param reserved whether reserved keys are included
 * @param after the key after which the page starts, in UTF-8 order; empty for the first page
 * @param limit the maximum number of entries
 */
record KeyQuery(String prefix, boolean reserved, Optional<String> after, int limit) {
    /** The limit that selects all entries. */
    static final int ALL = Integer.MAX_VALUE;

    /**
     * A page of entries.
     *
     * @param entries the entries, in UTF-8 order of their keys
     * @param more whether further entries match
     */
    record Result(List<KeyMutation> entries, boolean more) {}

    /** Returns the visible entries of a member that match this query. */
    Result in(MemberPicture member) {
        List<KeyMutation> found = member.entries(prefix).stream()
                .filter(entry -> ImmutableMemberEntryTable.isVisible(entry, reserved))
                .filter(entry -> after.isEmpty() || Utf8.compare(entry.key(), after.get()) > 0)
                .limit(limit + 1L)
                .toList();
        boolean more = found.size() > limit;
        return new Result(more ? found.subList(0, limit) : found, more);
    }
}
