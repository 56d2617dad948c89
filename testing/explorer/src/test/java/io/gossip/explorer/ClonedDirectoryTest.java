/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static io.gossip.explorer.DurableCluster.DIRECTORY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.HostDisk;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Production runs on the hosts 0 to 2, and copies of its directories on the hosts 3 to 5. */
class ClonedDirectoryTest {
    private static final String MEMBER_LOG = DIRECTORY + "/member.log";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void copiesLeaveProductionAloneAtTheirFirstAndSecondStart(boolean lacksOwnAddress) {
        DurableCluster.run(cluster -> {
            copyAtFiveAndCountToHundred(cluster);
            if (lacksOwnAddress) {
                removeOwnAddress(cluster, 3, 4, 5);
            }

            for (int start = 1; start <= 2; start++) {
                startCopies(cluster, 2); // their stored voters then mix both clusters
                cluster.sleep(8);
                assertThat(cluster.add(0, 1)).isEqualTo(100 + start);
                cluster.powerOff(3, 4);
            }
        });
    }

    @Test
    void powerCutsDuringTheStartOfACopyChangeNothing() {
        DurableCluster.run(cluster -> {
            copyAtFiveAndCountToHundred(cluster);
            removeOwnAddress(cluster, 3);
            cluster.host(3).disk().slow(ofMillis(10));

            for (int millis = 10; millis <= 200; millis += 10) {
                startCopies(cluster, 1);
                cluster.simulation.sleep(ofMillis(millis));
                cluster.powerOff(3);
            }
            startCopies(cluster, 3);
            cluster.sleep(8);

            assertThat(cluster.counter(0)).isEqualTo(100);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void membersAtFixedAddressesResumeWithADeadSeed(boolean lacksOwnAddress) {
        DurableCluster.runWithBothDefaults(cluster -> {
            cluster.form(3);
            cluster.sleep(2);
            cluster.simulation.nameServer().put("members.test", () -> List.of(cluster.host(5)));

            for (int round = 1; round <= 2; round++) { // the second follows a rollback
                if (round == 1) {
                    cluster.powerOff(0, 1, 2);
                } else {
                    cluster.stop(0, 1, 2);
                }
                if (lacksOwnAddress) {
                    removeOwnAddress(cluster, 0, 1, 2);
                }
                cluster.start(0, 1, 2);
                cluster.awaitVoters(0, 3);
                assertThat(cluster.add(0, 1)).isEqualTo(5 + round);
                cluster.sleep(2);
            }
        });
    }

    @Test
    void aMemberWithoutSeedsFindsItsPeersFromANewAddress() {
        DurableCluster.run(cluster -> {
            cluster.form(3);
            cluster.sleep(2);
            cluster.powerOff(0);
            cluster.host(0).disk().moveTo(cluster.host(3));

            Member moved = cluster.host(3)
                    .start(new GossipNodeOptions(cluster.options)
                            .setSeedNodes(List.of())
                            .setListenAddress(cluster.host(3).address() + ":7280"));
            cluster.simulation.await(moved.ready());
            cluster.sleep(5);
            cluster.powerOff(1);
            cluster.sleep(5);

            assertThat(cluster.counter(2)).isEqualTo(5);
        });
    }

    @Test
    void aCopyWithAnotherClusterIdIsNotAdvisedToAdoptTheStoredOne() {
        DurableCluster.run(cluster -> {
            copyAtFiveAndCountToHundred(cluster);

            Member copy = cluster.host(3).start(new GossipNodeOptions(cluster.options).setClusterId("staging"));
            cluster.await(() -> copy.ready().failed());

            assertThat(copy.ready().cause()).hasMessageContaining("restore a backup");
        });
    }

    @Test
    void productionRecoversFromItsDisplacedLogs() {
        DurableCluster.run(cluster -> {
            copyAtFiveAndCountToHundred(cluster);
            // No member can detect copies that keep the seed nodes of production.
            IntStream.of(3, 4, 5).forEach(host -> cluster.host(host).start(new GossipNodeOptions(cluster.options)));
            cluster.sleep(8);
            cluster.powerOff(3, 4, 5);
            cluster.stop(0, 1, 2);
            cluster.start(0, 1, 2);
            cluster.sleep(15);
            assertThat(cluster.status(0).trouble()).contains("raft.log.retired-displaced-");

            String file = cluster.host(0).disk().files().stream()
                    .filter(name -> name.contains("displaced"))
                    .findFirst()
                    .orElseThrow();
            cluster.call(0, data -> data.restore(Path.of(file)));

            assertThat(cluster.counter(1)).isEqualTo(100);
        });
    }

    private static void copyAtFiveAndCountToHundred(DurableCluster cluster) {
        cluster.form(3);
        cluster.sleep(2);
        cluster.simulation
                .nameServer()
                .put(
                        "staging.test",
                        () -> IntStream.of(3, 4, 5).mapToObj(cluster::host).toList());
        IntStream.of(0, 1, 2).forEach(host -> cluster.host(host).disk().copyTo(cluster.host(host + 3)));
        cluster.add(0, 95);
    }

    private static void startCopies(DurableCluster cluster, int count) {
        GossipNodeOptions staging = new GossipNodeOptions(cluster.options).setSeedNodes(List.of("staging.test:7280"));
        IntStream.range(3, 3 + count).forEach(host -> cluster.host(host).start(new GossipNodeOptions(staging)));
    }

    /** Leaves the peers as they are in a directory that 0.5.0 wrote. */
    private static void removeOwnAddress(DurableCluster cluster, int... hosts) {
        for (int host : hosts) {
            HostDisk disk = cluster.host(host).disk();
            String log = new String(disk.read(MEMBER_LOG), UTF_8);
            String last = log.lines()
                    .filter(line -> line.contains("{\"peers\""))
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
            JsonObject record = new JsonObject(last.substring(last.indexOf('{')));
            JsonArray peers = record.getJsonArray("peers");
            assertThat(peers.getJsonObject(peers.size() - 1).getString("node")).isEqualTo("m" + host % 3);
            peers.remove(peers.size() - 1);
            assertThat(peers).hasSize(2);
            CRC32C crc = new CRC32C();
            crc.update(record.encode().getBytes(UTF_8));
            disk.write(MEMBER_LOG, (log + "%08x %s\n".formatted(crc.getValue(), record.encode())).getBytes(UTF_8));
        }
    }
}
