/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class QualifiedMapKeyTest {
    /** Both sides of the end of Latin-1, a lone surrogate and its usual replacement, and texts with equal hashes. */
    private static final List<String> TEXTS =
            List.of("", "\0", "ÿ", "Ā", "aĀ", "ÿÿ", "鍵", "😀", "\ud83d", "?", "Aa", "BB", "鍵Aa", "鍵BB");

    @Test
    void keepsEveryTextAndTheHashOfTheProtocol() {
        for (String text : TEXTS) {
            QualifiedMapKey key = new QualifiedMapKey("map", text).copy("map");

            assertThat(key.key()).isEqualTo(text);
            assertThat(key.length()).isEqualTo(3 + text.length());
            assertThat(key.hashCode()).isEqualTo(31 * "map".hashCode() + text.hashCode());
        }
    }

    @Test
    void comparesAsItsTextsDo() {
        for (String left : TEXTS) {
            for (String right : TEXTS) {
                assertOrder(new QualifiedMapKey("m", left), new QualifiedMapKey("m", right), left.compareTo(right));
                assertOrder(new QualifiedMapKey(left, "k"), new QualifiedMapKey(right, "k"), left.compareTo(right));
            }
        }
    }

    private static void assertOrder(QualifiedMapKey left, QualifiedMapKey right, int order) {
        assertThat(Integer.signum(left.compareTo(right))).isEqualTo(Integer.signum(order));
        assertThat(left.equals(right)).isEqualTo(order == 0);
    }
}
