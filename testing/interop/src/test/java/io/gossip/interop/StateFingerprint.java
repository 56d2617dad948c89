/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/**
 * A summary of a member's state that is equal for equal visible keys and values.
 *
 * @param keys the number of visible keys
 * @param hash the 64-bit FNV-1a hash in 16 hex digits, as described in the README of chitchat-peer
 */
record StateFingerprint(long keys, String hash) {
    /** The fingerprint of an unknown member. */
    static final StateFingerprint NONE = new StateFingerprint(0, "unknown");

    private static final long START = 0xcbf29ce484222325L;
    private static final long PRIME = 0x100000001b3L;

    static StateFingerprint of(NodeSnapshot node) {
        List<KeyMutation> visible = node.entries().stream()
                .filter(entry -> entry.status() != EntryStatus.TOMBSTONE)
                .toList();
        long hash = visible.stream()
                .flatMap(entry -> Stream.of(entry.key(), entry.value()))
                .reduce(START, StateFingerprint::add, (left, right) -> {
                    throw new AssertionError("sequential");
                });
        return new StateFingerprint(visible.size(), String.format("%016x", hash));
    }

    private static long add(long hash, String text) {
        long sum = hash;
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            sum = (sum ^ (b & 0xff)) * PRIME;
        }
        return (sum ^ 0xff) * PRIME;
    }
}
