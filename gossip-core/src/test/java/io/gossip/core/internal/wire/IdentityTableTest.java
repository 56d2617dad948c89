/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityTableTest {
    private static final GossipAddress ADDRESS = GossipAddress.parse("127.0.0.1:7280");

    private final IdentityTable table = new IdentityTable();

    @Test
    void startsEmpty() {
        assertThat(find(identity("a"))).isNull();
    }

    @Test
    void findsTheSameObjectsInAnyOrder() {
        List<NodeIdentity> sorted = new ArrayList<>();
        for (int i = 1000; i < 2000; i++) {
            sorted.add(identity("node-" + i));
        }
        table.replaceAll(sorted);
        for (int i = 0; i < 1000; i++) {
            assertThat(find(identity("node-" + (1000 + i)))).isSameAs(sorted.get(i));
        }
        for (int i = 0; i < 1000; i++) {
            int jumping = i * 7 % 1000;
            assertThat(find(identity("node-" + (1000 + jumping)))).isSameAs(sorted.get(jumping));
        }
        assertThat(find(identity("node-2000"))).isNull();
        assertThat(find(new NodeIdentity("node-1000", 2, ADDRESS))).isNull();
    }

    @ParameterizedTest(name = "among {0}")
    @ValueSource(ints = {1, 1_000})
    void matchesTheSuccessorOnlyIfItIsComplete(int size) {
        List<NodeIdentity> sorted = IntStream.range(0, size)
                .mapToObj(i -> identity("node-" + (1000 + i)))
                .toList();
        NodeIdentity wanted = sorted.get(0);
        table.replaceAll(sorted);
        byte[] bytes = new byte[wanted.wireLength() + 7];
        wanted.writeTo(bytes, 3);
        int end = 3 + wanted.wireLength();
        assertThat(table.findNext(bytes, 3, end - 1)).isZero();
        assertThat(table.findNext(bytes, 2, end)).isZero();
        assertThat(table.findNext(bytes, end, end)).isZero();
        assertThat(table.findNext(bytes, 3, end)).isEqualTo(wanted.wireLength());
        assertThat(table.found()).isSameAs(wanted);
    }

    @ParameterizedTest(name = "among {0}")
    @ValueSource(ints = {3, 1_000})
    void matchesSortedIdentitiesWithoutTheIndex(int size) {
        List<NodeIdentity> sorted = IntStream.range(0, size)
                .mapToObj(i -> identity("node-" + (1000 + i) + "x".repeat(i % 7)))
                .toList();
        table.replaceAll(sorted);
        for (NodeIdentity wanted : sorted) {
            byte[] bytes = new byte[wanted.wireLength()];
            wanted.writeTo(bytes, 0);
            assertThat(table.findNext(bytes, 0, bytes.length)).isEqualTo(bytes.length);
            assertThat(table.found()).isSameAs(wanted);
        }
    }

    @Test
    void dropsReplacedIdentities() {
        table.replaceAll(List.of(identity("a"), identity("b")));
        table.replaceAll(List.of(identity("b")));
        assertThat(find(identity("a"))).isNull();
        assertThat(find(identity("b"))).isEqualTo(identity("b"));
        assertThat(table.size()).isEqualTo(1);
    }

    @Test
    void staysCorrectWhenHashesCollide() {
        // "Aa" and "BB" have the same polynomial hash, and so have all strings put together from them.
        List<NodeIdentity> colliding = new ArrayList<>();
        for (int bits = 0; bits < 1024; bits++) {
            StringBuilder name = new StringBuilder();
            for (int i = 9; i >= 0; i--) {
                name.append((bits >> i & 1) == 0 ? "Aa" : "BB");
            }
            colliding.add(identity(name.toString()));
        }
        assertThat(colliding.stream().map(NodeIdentity::hashCode).distinct()).hasSize(1);
        table.replaceAll(colliding);
        for (NodeIdentity identity : colliding) {
            assertThat(find(identity)).isSameAs(identity); // in order, so the index is not needed
        }
        assertThat(find(colliding.get(500)))
                .isIn(null, colliding.get(500)); // may be missed, but is never confused with another
    }

    private @Nullable NodeIdentity find(NodeIdentity wanted) {
        byte[] bytes = new byte[wanted.wireLength() + 7];
        wanted.writeTo(bytes, 3);
        return table.findNext(bytes, 3, bytes.length) > 0
                ? table.found()
                : table.find(bytes, 3, 3 + wanted.wireLength());
    }

    private static NodeIdentity identity(String nodeId) {
        return new NodeIdentity(nodeId, 1, ADDRESS);
    }
}
