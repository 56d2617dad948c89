/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.discovery.HostResolver;
import io.gossip.transport.internal.discovery.RetryingHostResolver;
import io.gossip.transport.internal.logging.RecordingLogger;
import io.gossip.transport.internal.timer.ManualTimers;
import io.vertx.core.Future;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostResolverTest {
    private static final byte[] IPV4 = GossipAddress.parse("127.0.0.1:0").ip();
    private static final byte[] IPV6 = GossipAddress.parse("[::1]:0").ip();

    private final RecordingLogger logger = new RecordingLogger();
    private final ManualTimers timers = new ManualTimers();

    @ParameterizedTest
    @CsvSource({"127.0.0.1:1, 4", "0.0.0.0:1, 4", "[::1]:1, 16", "[::]:1, 16 4"})
    void omitsAddressesThatTheSocketCannotReach(String local, String lengths) {
        HostResolver localhost = host -> Future.succeededFuture(List.of(IPV6, IPV4));

        List<byte[]> reachable = localhost
                .reachableFrom(GossipAddress.parse(local))
                .resolve("localhost")
                .result();

        assertThat(reachable.stream().map(ip -> String.valueOf(ip.length))).containsExactly(lengths.split(" "));
    }

    @Test
    void failsIfNoAddressIsReachable() {
        HostResolver six = host -> Future.succeededFuture(List.of(IPV6));

        assertThat(six.reachableFrom(GossipAddress.parse("127.0.0.1:1"))
                        .resolve("six")
                        .cause())
                .isInstanceOf(UnknownHostException.class)
                .hasMessage("six has only IPv6 addresses, which cannot be reached from 127.0.0.1:1;"
                        + " use a host name with an IPv4 address, or set listenAddress (GOSSIP_GOSSIP_ADDR) to [::]:1");
    }

    @Test
    void prefersTheIpVersionOfTheSocket() {
        HostResolver both = host -> Future.succeededFuture(List.of(IPV6, IPV4));
        HostResolver six = host -> Future.succeededFuture(List.of(IPV6));
        GossipAddress local = GossipAddress.parse("0.0.0.0:1");

        assertThat(both.preferring(local).resolve("both").result()).containsExactly(IPV4, IPV6);
        assertThat(six.preferring(local).resolve("six").result()).containsExactly(IPV6);
    }

    @Test
    void waitsForANameThatIsRegisteredLate() {
        Deque<Future<List<byte[]>>> results = new ArrayDeque<>(Arrays.asList(
                unknown("late"), unknown("late"), unknown("late"), Future.succeededFuture(List.of(IPV4))));

        Future<List<byte[]>> found = retrying(host -> results.remove()).resolve("late");

        assertThat(logger.lines)
                .containsExactly(
                        "WARNING cannot resolve advertiseAddress late, the node will start once it resolves: late. If this lasts, check the name and DNS");
        timers.fire();
        timers.fire();
        assertThat(found.isComplete()).isFalse();
        assertThat(timers.delays()).containsExactly(4_000L);
        timers.fire();
        assertThat(found.result()).containsExactly(IPV4);
        assertThat(timers.delays()).isEmpty();
        assertThat(logger.lines).hasSize(1);
    }

    private HostResolver retrying(HostResolver resolver) {
        return new RetryingHostResolver(resolver, "advertiseAddress", timers, logger);
    }

    private static Future<List<byte[]>> unknown(String host) {
        return Future.failedFuture(new UnknownHostException(host));
    }
}
