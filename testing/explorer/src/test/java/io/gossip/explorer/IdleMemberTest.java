/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How often three members with a secret and the default settings wake up while nothing happens, and that they still notice a change. */
@Tag("slow")
class IdleMemberTest {
    private static final String SECRET = "0123456789abcdef".repeat(4) + "\n";

    @TempDir
    Path directory = Path.of("unset");

    @Test
    void aNodeWakesForLittleBesideItsRounds() {
        assertThat(wakeUpsPerSecond(Host::startNode)).isBetween(1.0, 8.0);
    }

    @Test
    void aClusterManagerAddsOnlyTheTicksAndHeartbeatsOfItsMaps() {
        assertThat(wakeUpsPerSecond(Host::start)).isBetween(1.0, 12.0);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS) // it does not show a rename
    void aRenamedSecretFileAppliesWithinFiveSeconds() {
        Simulation.run(1, simulation -> {
            start(simulation, Host::startNode);
            replaceSecrets(SECRET + "fedcba9876543210".repeat(4) + "\n");
            simulation.sleep(ofSeconds(5));

            assertThat(simulation.timeline().toString().lines())
                    .filteredOn(line -> line.contains("also decrypts"))
                    .hasSize(3);
        });
    }

    /** Counts the moments at which a member runs. */
    private double wakeUpsPerSecond(BiFunction<Host, GossipNodeOptions, Member> starter) {
        return Simulation.call(1, simulation -> {
            Set<Long> moments = new HashSet<>();
            start(simulation, starter).getLast().afterEachTurn(() -> moments.add(simulation.nowNanos()));
            simulation.sleep(ofSeconds(60));
            return moments.size() / 60.0;
        });
    }

    private List<Member> start(Simulation simulation, BiFunction<Host, GossipNodeOptions, Member> starter) {
        String file = replaceSecrets(SECRET).toString();
        List<Host> hosts = Stream.of("a", "b", "c").map(simulation::addHost).toList();
        List<Member> members = hosts.stream()
                .map(host -> starter.apply(
                        host,
                        new GossipNodeOptions()
                                .setSecretFile(file)
                                .addSeedNode(hosts.getFirst().gossipAddress())))
                .toList();
        members.forEach(member -> simulation.await(member.ready()));
        simulation.sleep(ofSeconds(30));
        return members;
    }

    private Path replaceSecrets(String secrets) {
        try {
            Path next = Files.writeString(directory.resolve("next"), secrets);
            return Files.move(next, directory.resolve("secret"), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
