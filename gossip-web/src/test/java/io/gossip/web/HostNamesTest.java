/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.web.internal.api.HostNames;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HostNamesTest {
    @Test
    void prefersThePodToTheHostAndSkipsInvalidNames() {
        assertThat(HostNames.own(Map.of("POD_NAME", "shop-7d9f-x2", "HOSTNAME", "machine")))
                .contains("shop-7d9f-x2");
        assertThat(HostNames.own(Map.of("POD_NAME", "$(POD_NAME)", "HOSTNAME", "machine")))
                .contains("machine");
    }
}
