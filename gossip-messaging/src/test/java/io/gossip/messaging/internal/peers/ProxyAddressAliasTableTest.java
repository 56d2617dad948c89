/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.messaging.frame.PeerId;
import io.gossip.transport.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProxyAddressAliasTableTest {
    private static final HostPort NUMBER = HostPort.parse("address", "10.0.0.1:1");
    private static final HostPort NAME = HostPort.parse("address", "proxy.example:1");
    private static final HostPort OTHER = HostPort.parse("address", "10.0.0.2:1");
    private static final PeerId PROXY = new PeerId("proxy", 1, 0);

    private final ProxyAddressAliasTable aliases = new ProxyAddressAliasTable();

    @Test
    void unknownAddressResolvesToItself() {
        assertThat(aliases.preferred(NAME)).isEqualTo(NAME);
        assertThat(aliases.isOpen(NAME)).isFalse();
        assertThat(aliases.failed(NAME)).isFalse();
    }

    @Test
    void aliasesResolveToSurvivingConnection() {
        assertThat(aliases.opened(NUMBER, PROXY)).isTrue();
        assertThat(aliases.opened(NAME, PROXY)).isTrue();
        assertThat(aliases.preferred(NUMBER))
                .as("not known yet which of the two ends")
                .isEqualTo(NUMBER);

        assertThat(aliases.failed(NUMBER)).isTrue();

        assertThat(aliases.preferred(List.of(NUMBER, NAME, OTHER))).containsExactly(NAME, OTHER);
    }

    @Test
    void handlesCloseBeforeSecondHello() {
        aliases.opened(NUMBER, PROXY);
        aliases.failed(NUMBER);
        assertThat(aliases.preferred(NUMBER)).isEqualTo(NUMBER);

        aliases.opened(NAME, PROXY);

        assertThat(aliases.preferred(NUMBER)).isEqualTo(NAME);
    }

    @Test
    void bothAreTriedAgainWhenTheOneInUseFails() {
        aliases.opened(NUMBER, PROXY);
        aliases.opened(NAME, PROXY);
        aliases.failed(NUMBER);

        aliases.failed(NAME);

        assertThat(aliases.preferred(List.of(NUMBER, NAME))).containsExactly(NUMBER, NAME);
    }

    @Test
    void addressOfAnotherPeerIsNoLongerAlias() {
        aliases.opened(NUMBER, PROXY);
        aliases.answered(NAME, PROXY);
        assertThat(aliases.preferred(NAME)).isEqualTo(NUMBER);

        aliases.opened(NAME, new PeerId("proxy", 2, 0));

        assertThat(aliases.preferred(List.of(NAME, NUMBER))).containsExactly(NAME, NUMBER);
        assertThat(aliases.opened(NAME, new PeerId("proxy", 2, 0)))
                .as("nothing new")
                .isFalse();
    }

    @Test
    void forgetsUnadvertisedAddresses() {
        aliases.opened(NUMBER, PROXY);
        aliases.answered(NAME, PROXY);

        aliases.retain(OTHER::equals);

        assertThat(aliases.preferred(NAME)).isEqualTo(NAME);
        assertThat(aliases.isOpen(NUMBER)).as("in use").isTrue();
    }
}
