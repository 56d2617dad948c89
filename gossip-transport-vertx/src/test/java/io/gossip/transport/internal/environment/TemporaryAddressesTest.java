/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import static io.netty.util.NetUtil.createInetAddressFromIpAddressString;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TemporaryAddressesTest {
    private static final List<String> TABLE = List.of(
            "fd00000900000000000000000000aaaa 02 40 00 01     eth0",
            "fd00000800000000000000000000bbbb 02 40 00 01     eth0",
            "fd000009000000000000000000000001 02 40 00 20     eth0",
            "fd000009000000000000000000000002 03 40 00 80     eth1",
            "fd000007000000000000000000000003 02 40 00 80     eth0",
            "fd000009000000000000000000000004 02 40 00 00     eth0");

    @Test
    void findsTheLastingAddressInTheSameNetwork() {
        assertThat(replacement("fd00:9::aaaa")).contains(createInetAddressFromIpAddressString("fd00:9::4"));
    }

    @Test
    void keepsAnAddressThatLastsOrHasNoAlternative() {
        assertThat(replacement("fd00:9::4")).isEmpty();
        assertThat(replacement("fd00:8::bbbb")).isEmpty();
    }

    private static Optional<InetAddress> replacement(String address) {
        return TemporaryAddresses.replacement(createInetAddressFromIpAddressString(address), TABLE);
    }
}
