/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import io.gossip.core.identity.Utf8;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.table.KeyTable;
import java.util.List;
import java.util.Optional;

/**
 * Which of a member's keys.
 *
 * @param prefix what they begin with; may be empty
 * @param reserved whether reserved ones too
 * @param after only those behind this one in UTF-8 order; empty for all
 * @param limit at most so many
 */
record KeyQuery(String prefix, boolean reserved, Optional<String> after, int limit) {
    /** No limit. */
    static final int ALL = Integer.MAX_VALUE;

    /**
     * What was found.
     *
     * @param entries in UTF-8 order of the keys
     * @param more whether the limit left some out
     */
    record Result(List<KeyMutation> entries, boolean more) {}

    /** The visible keys of a member that are asked for. */
    Result in(MemberPicture member) {
        List<KeyMutation> found = member.entries(prefix).stream()
                .filter(entry -> KeyTable.isVisible(entry, reserved))
                .filter(entry -> after.isEmpty() || Utf8.compare(entry.key(), after.get()) > 0)
                .limit(limit + 1L)
                .toList();
        boolean more = found.size() > limit;
        return new Result(more ? found.subList(0, limit) : found, more);
    }
}
