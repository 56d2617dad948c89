/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.environment;

import static io.netty.util.NetUtil.createInetAddressFromIpAddressString;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemRoutingTableTest {
    @ParameterizedTest
    @CsvSource({
        "192.168.1.255, 192.168.0.7, 23, true",
        "192.168.1.0, 192.168.0.7, 24, false",
        "10.0.0.6, 10.0.0.7, 32, false",
        "fd00::8, fd00::7, 64, true",
        "fd00:0:0:1::8, fd00::7, 64, false",
        "::1, 0.0.0.1, 8, false"
    })
    void comparesThePrefixesOfOneIpVersion(String target, String own, int prefixBits, boolean expected) {
        InetAddress one = createInetAddressFromIpAddressString(target);
        InetAddress other = createInetAddressFromIpAddressString(own);

        assertThat(SystemRoutingTable.isInSubnet(one, other, prefixBits)).isEqualTo(expected);
    }

    @Test
    void theLoopbackIsOnLink() {
        InetAddress loopback = createInetAddressFromIpAddressString("127.0.0.1");

        assertThat(new SystemRoutingTable().isOnLink(loopback)).isTrue();
    }
}
