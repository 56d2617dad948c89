/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import io.gossip.cli.client.MemberSecretsAnnouncement;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.web.internal.diagnosis.Facts.ListedMember;
import io.gossip.web.internal.diagnosis.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the members that anyone on the network can join. It reads only what members announce, so it also works where the
 * examined member has no such finding of its own.
 */
public final class OpenClusterCheck {
    /** Each member costs a request. */
    private static final int MAX_MEMBERS = 32;

    private OpenClusterCheck() {}

    /**
     * Returns a note if a live member accepts unencrypted traffic beyond the loopback.
     *
     * @param announcements fetches the secrets that the examined member has of a node id
     */
    public static Optional<Finding> examine(
            NodeIdentity self, List<ListedMember> members, Function<String, MemberSecretsAnnouncement> announcements) {
        // A member that refuses plain traffic hears no member without a secret, so a missing announcement is merely
        // late.
        boolean hearsPlain = announcements.apply(self.nodeId()).acceptsPlain();
        List<String> open = members.stream()
                .filter(ListedMember::isLive)
                .map(ListedMember::identity)
                .filter(member -> !member.gossipAddress().isLoopback())
                .sorted(Comparator.comparing(member -> !member.equals(self)))
                .limit(MAX_MEMBERS)
                .map(NodeIdentity::nodeId)
                .filter(nodeId -> {
                    MemberSecretsAnnouncement secrets = announcements.apply(nodeId);
                    return secrets.acceptsPlain()
                            && (hearsPlain || !secrets.names().isEmpty());
                })
                .toList();
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        "cluster_open",
                        Finding.Level.NOTE,
                        "the cluster is open: anyone who can reach it can join, and read and change its data, because these"
                                + " members accept unencrypted traffic beyond the loopback: "
                                + Finding.abbreviate(open),
                        "unless Rust members must join, give all members a secret and end with plain=refuse, by the steps in"
                                + " docs/operations/encryption.md. Until then, let a firewall admit only the members"));
    }
}
