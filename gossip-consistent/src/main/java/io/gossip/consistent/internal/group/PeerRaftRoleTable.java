/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

import io.gossip.common.internal.keys.RaftGroupMembershipAnnouncement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The groups and roles that the other members announce through gossip.
 *
 * @param live the live data members that use consistent data, each with its announcement
 * @param clients the same for lite members. They only bear witness that their group exists, so that data members that have all
 *     restarted do not bootstrap another, which would grant the clients' locks again
 * @param gone the members that are known to be gone, rather than just unreachable
 */
public record PeerRaftRoleTable(Map<String, String> live, Map<String, String> clients, Set<String> gone) {
    public PeerRaftRoleTable(Map<String, String> live, Set<String> gone) {
        this(live, Map.of(), gone);
    }

    /** {@return the members that were voters of a group when last heard, are not live, and may still be running} */
    public static List<String> unreachableVoters(RaftMemberEnvironment environment, @Nullable String group) {
        return new PeerRaftRoleTable(environment.unreachableMembers(), Set.of()).voters(group);
    }

    /** {@return the groups that the live members belong to} */
    List<String> groups() {
        return Stream.concat(live.values().stream(), clients.values().stream())
                .map(RaftGroupMembershipAnnouncement::groupOf)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** {@return the live members that belong to none of these groups} */
    public List<String> outside(List<String> groups) {
        return live.entrySet().stream()
                .filter(member -> !groups.contains(RaftGroupMembershipAnnouncement.groupOf(member.getValue())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** {@return the members that announce that they vote in a group} */
    public List<String> voters(@Nullable String group) {
        return announcing(group, RaftGroupMembershipAnnouncement::votes);
    }

    /** {@return a member that announces that it leads a group, or null if none does} */
    public @Nullable String leader(@Nullable String group) {
        return announcing(group, RaftGroupMembershipAnnouncement::leads).stream()
                .findFirst()
                .orElse(null);
    }

    private List<String> announcing(@Nullable String group, Predicate<RaftGroupMembershipAnnouncement> hasRole) {
        return live.entrySet().stream()
                .filter(member -> {
                    RaftGroupMembershipAnnouncement said = new RaftGroupMembershipAnnouncement(0, member.getValue());
                    return hasRole.test(said) && said.group().equals(group);
                })
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
