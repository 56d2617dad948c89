/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Port;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.PlainDatagrams;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A platform replaces a data member by one with a mistake, and would go on once that is ready. Each test shows that
 * {@code expected-members} stalls the update, and that the old members keep the data.
 */
@Tag("slow")
class FaultyUpdateTest {
    private static final String NO_PARTNER = "does not serve alone";
    private static final String OTHER_SECRET = "another secret or cluster id";

    @TempDir
    Path directory;

    @Test
    void aWrongSeedPortStallsTheUpdate() {
        run(3, fleet -> {}, fleet -> {
            GossipNodeOptions wrong =
                    new GossipNodeOptions(fleet.options).setSeedNodes(List.of(Fleet.SEED_NAME + ":7820"));

            assertStalls(fleet, 0, fleet.newHost("new"), wrong, NO_PARTNER);
        });
    }

    @Test
    void aFirewallThatRejectsDatagramsStallsTheUpdate() {
        run(3, fleet -> {}, fleet -> {
            Host host = fleet.newHost("new");
            for (Member old : fleet.data) {
                old.host().reject(host, Port.GOSSIP);
                host.reject(old.host(), Port.GOSSIP);
            }

            assertStalls(fleet, 0, host, fleet.options, NO_PARTNER);
        });
    }

    @Test
    void aWrongSecretAtThePodThatIsTheOnlySeedStallsTheUpdate() {
        run(3, FaultyUpdateTest::listOnlyTheFirst, fleet -> {
            Host pod = fleet.data.getFirst().host().setVariable("KUBERNETES_SERVICE_HOST", "192.0.2.250");

            assertStalls(fleet, 0, pod, withOtherSecret(fleet), OTHER_SECRET);
        });
    }

    @Test
    void aWrongClusterIdAtTheOnlySeedOfAnOpenClusterStallsTheUpdate() {
        run(3, fleet -> listOnlyTheFirst(fleet).setSecretFile(null), fleet -> {
            GossipNodeOptions wrong = new GossipNodeOptions(fleet.options).setClusterId("other");

            assertStalls(fleet, 0, fleet.data.getFirst().host(), wrong, OTHER_SECRET);
        });
    }

    @Test
    void aWrongSecretAtMembersThatAcceptPlainDatagramsStallsTheUpdate() {
        run(
                3,
                fleet -> listOnlyTheFirst(fleet).setPlain(PlainDatagrams.ACCEPT),
                fleet -> assertStalls(fleet, 2, fleet.newHost("new"), withOtherSecret(fleet), NO_PARTNER));
    }

    @Test
    void aPartitionStallsTheUpdateOfAPair() {
        run(2, fleet -> {}, fleet -> {
            Host host = fleet.newHost("new");
            fleet.simulation.network().partition(List.of(host));

            assertStalls(fleet, 0, host, fleet.options, NO_PARTNER);
        });
    }

    /** Forms a cluster with a session and a counter before the update. */
    private void run(int size, Consumer<Fleet> settings, Consumer<Fleet> update) {
        Fleet.run(1, fleet -> {
            fleet.options.setExpectedMembers(size).setSecretFile(secret("a"));
            settings.accept(fleet);
            fleet.start(size, 0);
            fleet.put(fleet.data.getFirst(), Fleet.SESSIONS, "session");
            assertThat(fleet.increment(fleet.data.getFirst())).isEqualTo(1);
            update.accept(fleet);
        });
    }

    private static GossipNodeOptions listOnlyTheFirst(Fleet fleet) {
        fleet.simulation
                .nameServer()
                .put(Fleet.SEED_NAME, () -> List.of(fleet.data.getFirst().host()));
        return fleet.options;
    }

    /** The wait outlasts the 30 s of a first start, and the minute for which a member remembers a sender. */
    private static void assertStalls(Fleet fleet, int index, Host host, GossipNodeOptions options, String reason) {
        fleet.simulation.await(fleet.data.get(index).stop());
        Member added = host.start(new GossipNodeOptions(options));
        fleet.data.set(index, added);
        fleet.simulation.sleep(ofSeconds(100));

        assertThat(added.ready().isComplete()).as("the start has ended").isFalse();
        assertThat(Health.holdReason(Objects.requireNonNull(added.node())).orElseThrow())
                .contains(reason, "start-hold=off");
        Member old = fleet.data.get(1);
        assertThat(fleet.size(old, Fleet.SESSIONS)).isEqualTo(1);
        assertThat(fleet.increment(old)).isEqualTo(2);
    }

    private GossipNodeOptions withOtherSecret(Fleet fleet) {
        return new GossipNodeOptions(fleet.options).setSecretFile(secret("b"));
    }

    private String secret(String digit) {
        try {
            return Files.writeString(directory.resolve(digit), (digit + "123456789abcdef").repeat(4))
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
