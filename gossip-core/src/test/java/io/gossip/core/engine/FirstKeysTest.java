/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.internal.table.Copies;
import io.gossip.core.internal.table.Copy;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The first transfer of keys that need many datagrams. */
class FirstKeysTest {
    private static final int KEYS = 200;

    private final VirtualCluster cluster = new VirtualCluster(3);

    private VirtualCluster.Node start(int port, int keyCount, ProtocolChoice protocol, Integer... seeds) {
        Random random = new Random(port);
        Map<String, String> keys = new TreeMap<>();
        byte[] value = new byte[200];
        for (int i = 0; i < keyCount; i++) {
            random.nextBytes(value);
            keys.put("key" + i, HexFormat.of().formatHex(value));
        }
        return cluster.start(
                "m" + port,
                1,
                port,
                keys,
                b -> b.quickStart(true).protocolVersion(protocol).maxDatagramBytes(1_232),
                seeds);
    }

    private static long copied(VirtualCluster.Node reader, VirtualCluster.Node owner) {
        return reader.with(access -> access.node(owner.identity())).stream()
                .flatMap(copy -> copy.entries().stream())
                .filter(entry -> entry.key().startsWith("key"))
                .count();
    }

    private void stepUntil(BooleanSupplier condition) {
        cluster.runUntil(condition, Duration.ofMinutes(10), Duration.ofMillis(1));
    }

    @ParameterizedTest
    @EnumSource(names = {"V0", "V2"})
    void keysAreInTransitUntilTheLastOneEvenIfTheFirstDigestWasBehind(ProtocolChoice protocol) {
        VirtualCluster.Node owner = start(1, KEYS, protocol);
        VirtualCluster.Node relay = start(2, 0, protocol, 1);
        stepUntil(() -> copied(relay, owner) > KEYS / 4);
        cluster.links((from, to) -> !from.equals(owner.address));
        VirtualCluster.Node reader = start(3, 0, protocol, 2);
        stepUntil(() -> copied(reader, owner) > 0);
        assertThat(copied(relay, owner)).isLessThan(KEYS / 2);
        Copies copies = reader.with(Copies::of);
        assertThat(copies.copy(owner.identity())).isEqualTo(Copy.FILLING);

        cluster.links((from, to) -> !from.equals(relay.address));
        stepUntil(() -> copies.copy(owner.identity()) != Copy.FILLING);

        assertThat(copied(reader, owner)).isEqualTo(KEYS);
    }
}
