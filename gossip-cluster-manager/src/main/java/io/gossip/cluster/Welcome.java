/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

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
record Welcome(int members, List<String> joiningHashes) {
    static final Welcome NONE = new Welcome(0, List.of());

    static Welcome of(int members, List<String> nodeIds) {
        return new Welcome(members, nodeIds.stream().map(Welcome::hash).toList());
    }

    private static String hash(String nodeId) {
        return Integer.toHexString(nodeId.hashCode());
    }

    boolean includes(String nodeId) {
        return joiningHashes.contains(hash(nodeId));
    }

    String write() {
        return members + " " + String.join(" ", joiningHashes);
    }

    /** {@return the parsed value; {@link #NONE} if the text is malformed} */
    static Welcome read(String text) {
        List<String> fields = List.of(text.split(" ", -1));
        return fields.get(0).matches("[0-9]{1,9}")
                ? new Welcome(Integer.parseInt(fields.get(0)), fields.subList(1, fields.size()))
                : NONE;
    }
}
