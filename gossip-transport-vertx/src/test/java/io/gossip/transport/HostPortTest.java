/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    @ParameterizedTest
    @ValueSource(strings = {"app.web.1:7280", "my_app:7280", "_sip.example:1", "db.example.:7280", "7up:1", "1a.2:1"})
    void acceptsNamesOfContainerPlatforms(String text) {
        HostPort address = HostPort.parse("x", text);

        assertThat(address).hasToString(text);
        assertThat(address.literal()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "b\u00fccher.example:1, xn--bcher-kva.example",
        "B\u00dcCHER.example:1, xn--bcher-kva.example",
        "' 192.0.2.7:1 ', 192.0.2.7",
        "[2001:DB8::7]:1, 2001:db8::7"
    })
    void normalizesHosts(String text, String host) {
        assertThat(HostPort.parse("x", text)).isEqualTo(new HostPort(host, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "Gossip.Example., gossip.example",
        "my_gossip, my_gossip",
        "B\u00dcCHER.example, xn--bcher-kva.example",
        "0:0::1, ::1",
        "[2001:DB8::7], 2001:db8::7",
        "127.0.0.1, 127.0.0.1"
    })
    void canonicalizesHosts(String host, String canonical) {
        assertThat(HostPort.canonicalHost(host)).hasValue(canonical);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "a..b", "a b", "a:80", "[::1]:80", "127.1", "2130706433", "a/b", "*", "-a"})
    void hasNoCanonicalFormForMalformedHost(String host) {
        assertThat(HostPort.canonicalHost(host)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "[fe80::1%eth0]:7280, without a zone",
        "2001:db8::7:7280, in brackets",
        "name, with a port after the host",
        ":7280, with a host before the port",
        "[::1], with a port after the host",
        "name:70000, with a port from 0 to 65535",
        "http://name:7280, without a scheme",
        "10.0.0.010:7280, without leading zeros",
        "stra\u00dfe.example:7280, write it in Punycode",
        "'a:1,b:2', or a name",
        "300.1.1.1:7280, an IPv4 address"
    })
    void explainsHowToCorrectMalformedAddress(String text, String advice) {
        assertThatThrownBy(() -> HostPort.parse("seedNodes", text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("seedNodes must be HOST:PORT")
                .hasMessageContaining(advice)
                .hasMessageEndingWith(", was '" + text + "'");
    }
}
