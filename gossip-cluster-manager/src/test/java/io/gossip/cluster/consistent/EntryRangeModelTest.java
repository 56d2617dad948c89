/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class EntryRangeModelTest {
    private final EntryRangeModel block = new EntryRangeModel(new MemberHandle.Keys(0, 2));

    @Test
    void findsAMissingOrOutdatedEntry() {
        block.acknowledge(block.beginWrite());
        block.acknowledge(block.beginWrite());

        block.check(List.of(2, 2));
        assertThatThrownBy(() -> block.check(List.of(2, 1))).isInstanceOf(AssertionError.class);
        assertThatThrownBy(() -> block.check(List.of(0, 2))).isInstanceOf(AssertionError.class);
    }

    @Test
    void acceptsAnIndeterminateWriteButNoInventedOne() {
        block.acknowledge(block.beginWrite());
        int indeterminate = block.beginWrite();

        block.check(List.of(1, indeterminate));
        assertThatThrownBy(() -> block.check(List.of(1, indeterminate + 1))).isInstanceOf(AssertionError.class);
    }
}
