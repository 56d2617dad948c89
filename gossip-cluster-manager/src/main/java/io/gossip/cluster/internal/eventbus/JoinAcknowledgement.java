/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.eventbus;

import java.util.List;

/**
 * The value that a member publishes when it sees other members join.
 *
 * <p>A member's keys arrive in version order. A joining member that finds itself named here therefore has all consumers
 * and entries that the writer had published, however many there are. It also knows that the writer's later writes wait
 * for it.
 *
 * @param members the number of members that the writer sees on the bus, including itself and the joining members
 * @param joiningHashes hashes of the joining members' node ids, which keep the value short when hundreds start together
 */
public record JoinAcknowledgement(int members, List<String> joiningHashes) {
    static final JoinAcknowledgement NONE = new JoinAcknowledgement(0, List.of());

    public static JoinAcknowledgement of(int members, List<String> nodeIds) {
        return new JoinAcknowledgement(
                members, nodeIds.stream().map(JoinAcknowledgement::hash).toList());
    }

    private static String hash(String nodeId) {
        return Integer.toHexString(nodeId.hashCode());
    }

    boolean includes(String nodeId) {
        return joiningHashes.contains(hash(nodeId));
    }

    public String write() {
        return members + " " + String.join(" ", joiningHashes);
    }

    /** {@return the parsed value; {@link #NONE} if the text is malformed} */
    static JoinAcknowledgement read(String text) {
        List<String> fields = List.of(text.split(" ", -1));
        return fields.get(0).matches("[0-9]{1,9}")
                ? new JoinAcknowledgement(Integer.parseInt(fields.get(0)), fields.subList(1, fields.size()))
                : NONE;
    }
}
