/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.status;

import io.gossip.common.internal.status.Explanation;
import io.gossip.core.identity.NodeIdentity;
import java.util.Collection;
import java.util.stream.Collectors;

/** Abbreviates a list of members for a message to the first few names and the number of the others. */
public final class MemberNamesAbbreviator {
    /** The maximum number of members that one message names. */
    public static final int MAX_LISTED = 5;

    private MemberNamesAbbreviator() {}

    /** {@return for example "member a" or "members a, b, c, d, e and 3 more"} */
    public static String of(Collection<NodeIdentity> members) {
        return ofNames(members.stream().map(NodeIdentity::nodeId).toList());
    }

    static String ofNames(Collection<String> members) {
        String listed = members.stream().sorted().limit(MAX_LISTED).collect(Collectors.joining(", "));
        int more = members.size() - MAX_LISTED;
        return (members.size() == 1 ? "member " : "members ")
                + Explanation.name(listed)
                + (more > 0 ? " and " + more + " more" : "");
    }
}
