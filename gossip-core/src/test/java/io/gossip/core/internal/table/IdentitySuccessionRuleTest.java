/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdentitySuccessionRuleTest {
    private static final NodeIdentity PREDECESSOR = new NodeIdentity("a", 5, GossipAddress.parse("10.0.0.1:1"));

    @ParameterizedTest
    @CsvSource({
        "a,  6, 1, true,  true,  true",
        "a, -1, 1, true,  true,  true",
        "a,  6, 2, true,  false, false",
        "b,  6, 1, false, true,  true",
        "b,  6, 2, false, false, false",
        "b,  5, 1, false, false, true",
        "a,  4, 1, false, false, true",
        "a,  5, 1, false, false, false"
    })
    void comparesNodeIdAddressAndUnsignedGeneration(
            String nodeId, long generation, int port, boolean tookNodeId, boolean tookAddress, boolean sharesAddress) {
        NodeIdentity other = new NodeIdentity(nodeId, generation, GossipAddress.parse("10.0.0.1:" + port));

        assertThat(IdentitySuccessionRule.hasTakenNodeId(other, PREDECESSOR)).isEqualTo(tookNodeId);
        assertThat(IdentitySuccessionRule.hasTakenAddress(other, PREDECESSOR)).isEqualTo(tookAddress);
        assertThat(IdentitySuccessionRule.mayHaveTakenAddress(other, PREDECESSOR))
                .isEqualTo(sharesAddress);
    }
}
