/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.transport.internal.environment.ProcessSettings;
import io.gossip.transport.internal.option.ApplicationSettings;
import io.gossip.transport.internal.option.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsistentDataOptionsTest {
    @Test
    void hasSafeDefaults() {
        GossipNodeOptions options = new GossipNodeOptions();

        assertThat(options.getZone()).isNull();
        assertThat(options.getLockLease()).hasSeconds(5);
        assertThat(options.getBootstrapTimeout()).isEqualTo(GossipNodeOptions.NEVER);
        assertThat(options.getQuorumRecovery()).isEqualTo(QuorumRecovery.SAFE);
        assertThat(options.getQuorumRecoveryTimeout()).hasSeconds(15);
        assertThat(options.getMaxConsistentBytes()).isEqualTo(64L << 20);
    }

    @Test
    void readsTheSettingsFromAFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("gossip.json"), """
                {"zone": "eu-west-1a", "lock-lease": "10m", "bootstrap-timeout": "never", "quorum-recovery": "available",
                 "quorum-recovery-timeout": "5s", "max-consistent-bytes": "1MiB"}
                """);

        assertThat(ofVariable("GOSSIP_CONFIG", file.toString()))
                .isEqualTo(new GossipNodeOptions()
                        .setZone("eu-west-1a")
                        .setLockLease(Duration.ofMinutes(10))
                        .setBootstrapTimeout(GossipNodeOptions.NEVER)
                        .setQuorumRecovery(QuorumRecovery.AVAILABLE)
                        .setQuorumRecoveryTimeout(Duration.ofSeconds(5))
                        .setMaxConsistentBytes(1 << 20));
    }

    @Test
    void readsABootstrapTimeoutOrNever() {
        assertThat(ofVariable("GOSSIP_BOOTSTRAP_TIMEOUT", "2m").getBootstrapTimeout())
                .hasMinutes(2);
        Duration never = ofVariable("GOSSIP_BOOTSTRAP_TIMEOUT", "Never").getBootstrapTimeout();
        assertThat(never).isEqualTo(GossipNodeOptions.NEVER);
        assertThat(never.toNanos()).isLessThan(Long.MAX_VALUE / 2);
    }

    @Test
    void aDirectoryNeedsExpectedMembersAndSafeRecovery() {
        GossipNodeOptions options = ofVariable("GOSSIP_CONSISTENT_DATA_DIR", "data");

        assertThatIllegalArgumentException()
                .isThrownBy(NodeSettings.of(options)::checkDurability)
                .withMessageContaining("expected-members");
        NodeSettings.of(options.setExpectedMembers(3)).checkDurability();
        options.setQuorumRecovery(QuorumRecovery.AVAILABLE);
        assertThatIllegalArgumentException()
                .isThrownBy(NodeSettings.of(options)::checkDurability)
                .withMessageContaining("quorum-recovery");
    }

    @Test
    void anEmptyZoneIsUnset() {
        assertThat(ofVariable("GOSSIP_ZONE", "").getZone()).isNull();
        assertThat(new GossipNodeOptions().setZone("a").setZone("").getZone()).isNull();
    }

    @Test
    void aZoneHasAtMost63Characters() {
        assertThat(new GossipNodeOptions().setZone("z".repeat(63)).getZone()).hasSize(63);
        assertThatIllegalArgumentException().isThrownBy(() -> new GossipNodeOptions().setZone("z".repeat(64)));
    }

    @ParameterizedTest
    @CsvSource({
        "GOSSIP_ZONE, eu west",
        "GOSSIP_ZONE, -a",
        "GOSSIP_ZONE, a.",
        "GOSSIP_ZONE, z\u00fcrich",
        "GOSSIP_LOCK_LEASE, 2999ms",
        "GOSSIP_LOCK_LEASE, 601s",
        "GOSSIP_LOCK_LEASE, never",
        "GOSSIP_BOOTSTRAP_TIMEOUT, forever",
        "GOSSIP_BOOTSTRAP_TIMEOUT, 366d",
        "GOSSIP_QUORUM_RECOVERY, fast",
        "GOSSIP_QUORUM_RECOVERY_TIMEOUT, 4999ms",
        "GOSSIP_MAX_CONSISTENT_BYTES, 1048575"
    })
    void rejectsAnInvalidValueAndNamesItsVariable(String variable, String value) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ofVariable(variable, value))
                .withMessageContaining(variable);
    }

    @Test
    void rejectsADurationThatOverflowsMilliseconds() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new GossipNodeOptions().setLockLease(Duration.ofSeconds(Long.MAX_VALUE)))
                .withMessageContaining("lockLease");
    }

    private static GossipNodeOptions ofVariable(String variable, String value) {
        return new GossipNodeOptions(
                ApplicationSettings.of(new ProcessSettings(Map.of(variable, value), Properties::new))
                        .node());
    }
}
