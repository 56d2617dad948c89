/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import java.util.List;

/**
 * What a member writes when it sees others join. Its keys arrive in the order of their versions, so a newcomer that finds itself
 * named has all consumers and entries that the member had, however many, and is waited for by its later writes.
 *
 * @param members how many the writer sees on the bus, itself and the newcomers included
 * @param newcomers hashes of their names, which keep it short when hundreds start together
 */
record Welcome(int members, List<String> newcomers) {
    static final Welcome NONE = new Welcome(0, List.of());

    static Welcome of(int members, List<String> nodeIds) {
        return new Welcome(members, nodeIds.stream().map(Welcome::hash).toList());
    }

    private static String hash(String nodeId) {
        return Integer.toHexString(nodeId.hashCode());
    }

    boolean names(String nodeId) {
        return newcomers.contains(hash(nodeId));
    }

    String write() {
        return members + " " + String.join(" ", newcomers);
    }

    /** {@return {@link #NONE} if the text is none} */
    static Welcome read(String text) {
        List<String> words = List.of(text.split(" ", -1));
        return words.get(0).matches("[0-9]{1,9}")
                ? new Welcome(Integer.parseInt(words.get(0)), words.subList(1, words.size()))
                : NONE;
    }
}
