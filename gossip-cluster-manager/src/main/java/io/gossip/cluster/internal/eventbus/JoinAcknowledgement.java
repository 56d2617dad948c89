/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import io.gossip.cluster.internal.status.ServingMembers;
import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.identity.NodeIdentity;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value that a member publishes when it sees other members join.
 *
 * <p>A member's keys arrive in version order. A joining member that finds itself named here therefore has all consumers
 * and entries that the writer had published, however many there are. It also knows that the writer's later writes wait
 * for it.
 *
 * @param members the number of data members that the writer sees on the bus, including itself and the joining members
 * @param liteMembers the same for lite members
 * @param joiningHashes hashes of the joining members' node ids, which keep the value short when hundreds start together
 */
public record JoinAcknowledgement(int members, int liteMembers, List<String> joiningHashes) {
    private static final String LITE = "lite=";
    private static final Pattern COUNT = Pattern.compile("([0-9]{1,9})");
    private static final Pattern LITE_COUNT = Pattern.compile(LITE + COUNT.pattern());

    static final JoinAcknowledgement NONE = new JoinAcknowledgement(0, 0, List.of());

    public static JoinAcknowledgement of(int members, int liteMembers, List<String> nodeIds) {
        return new JoinAcknowledgement(
                members,
                liteMembers,
                nodeIds.stream().map(JoinAcknowledgement::hash).toList());
    }

    private static String hash(String nodeId) {
        return Integer.toHexString(nodeId.hashCode());
    }

    boolean includes(String nodeId) {
        return joiningHashes.contains(hash(nodeId));
    }

    /** {@return what this value says about the members that its writer sees} */
    ServingMembers.Witness by(NodeIdentity writer) {
        Set<String> named = Set.copyOf(joiningHashes);
        return new ServingMembers.Witness(
                writer,
                member -> named.contains(hash(EventBusReservedKeys.nodeId(member))),
                members + liteMembers - joiningHashes.size(),
                liteMembers > 0);
    }

    public String write() {
        return members + " " + String.join(" ", joiningHashes) + (liteMembers == 0 ? "" : " " + LITE + liteMembers);
    }

    /** {@return the parsed value; {@link #NONE} if the text is malformed} */
    static JoinAcknowledgement read(String text) {
        List<String> fields = List.of(text.split(" ", -1));
        if (!COUNT.matcher(fields.get(0)).matches()) {
            return NONE;
        }
        Matcher lite = LITE_COUNT.matcher(fields.getLast());
        boolean hasLite = lite.matches();
        return new JoinAcknowledgement(
                Integer.parseInt(fields.get(0)),
                hasLite ? Integer.parseInt(lite.group(1)) : 0,
                fields.subList(1, fields.size() - (hasLite ? 1 : 0)));
    }
}
