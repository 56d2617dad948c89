/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.common.internal.keys.RaftGroupKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The other members, as gossip reports them.
 *
 * @param live the live members that take part in consistent data, and the text that each has published
 * @param gone the members that are certainly gone, and not only silent
 */
record Peers(Map<String, String> live, Set<String> gone) {
    /** {@return the groups that they belong to} */
    List<String> groups() {
        return live.values().stream()
                .map(RaftGroupKey::groupOf)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** {@return another group that will not give way to this one; null if there is none} */
    @Nullable
    String rivalOf(String group) {
        return groups().stream()
                .filter(name -> !name.equals(group) && GroupName.restarts(name) >= GroupName.restarts(group))
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    /** {@return the members that announce that they vote in a group} */
    List<String> voters(@Nullable String group) {
        return announcing(group, " ");
    }

    /** {@return a member that announces that it leads a group; null if none does} */
    @Nullable
    String leader(@Nullable String group) {
        return announcing(group, RaftGroupKey.LEADER).stream().findFirst().orElse(null);
    }

    private List<String> announcing(@Nullable String group, String role) {
        String prefix = group + role;
        return live.entrySet().stream()
                .filter(member -> group != null && member.getValue().startsWith(prefix))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
