/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.gossip.transport.bus.GroupKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What gossip says of the other members.
 *
 * @param live those who live and take part, and what each has published
 * @param gone those who are certainly gone, and not only silent
 */
record Census(Map<String, String> live, Set<String> gone) {
    /** {@return the groups that they belong to} */
    List<String> groups() {
        return live.values().stream()
                .map(GroupKey::groupOf)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** {@return a group beside this one that will not give way to it; null if there is none} */
    @Nullable
    String rivalOf(String group) {
        return groups().stream()
                .filter(name -> !name.equals(group) && GroupName.restarts(name) >= GroupName.restarts(group))
                .findFirst()
                .orElse(null);
    }

    /** {@return who says that it votes in a group} */
    List<String> voters(@Nullable String group) {
        return saying(group, " ");
    }

    /** {@return who says that it leads a group; null if nobody does} */
    @Nullable
    String leader(@Nullable String group) {
        return saying(group, GroupKey.LEADER).stream().findFirst().orElse(null);
    }

    private List<String> saying(@Nullable String group, String role) {
        return live.entrySet().stream()
                .filter(member -> group != null && member.getValue().startsWith(group + role))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
