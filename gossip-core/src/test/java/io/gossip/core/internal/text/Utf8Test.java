/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class Utf8Test {
    @Test
    void truncationNeverSplitsASurrogatePair() {
        assertThat(Utf8.start("ab\ud83d\ude00c", 2)).isEqualTo("ab");
        assertThat(Utf8.start("ab\ud83d\ude00c", 3)).isEqualTo("ab");
        assertThat(Utf8.start("ab\ud83d\ude00c", 4)).isEqualTo("ab\ud83d\ude00");
        assertThat(Utf8.start("ab\ud83d\ude00", 9)).isEqualTo("ab\ud83d\ude00");
        assertThat(Utf8.start("\ud83d\ude00", 1)).isEmpty();
        assertThat(Utf8.start("a", 0)).isEmpty();
    }
}
