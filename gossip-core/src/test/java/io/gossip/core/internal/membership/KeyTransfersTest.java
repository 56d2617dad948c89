/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.effects.EngineCounters;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyTransfersTest {
    private static final int LIMIT = 1 << 20;

    private final MemberLifecycleRegistry members = new MemberLifecycleRegistry(
            GossipConfig.builder(identity(1), "c").maxStateBytes(LIMIT).build(),
            new EffectBuffer(new EngineCounters()));
    private final KeyTransfers transfers = members.transfers;
    private TrackedMember member = admit();

    private static NodeIdentity identity(int port) {
        return new NodeIdentity("n" + port, 1, GossipAddress.parse("192.0.2.1:" + port));
    }

    private TrackedMember admit() {
        return members.admit(identity(2), TrackedMember.Origin.VERIFIED, 1, 0);
    }

    private void apply(long lastGcVersion, KeyMutation entry) {
        NodeDelta delta = new NodeDelta(member.identity(), lastGcVersion, 0, List.of(entry), entry.version());
        List<KeyMutation> atRisk = transfers.consumersAtRisk(member, delta);
        transfers.applied(member, member.node.apply(delta, 0), atRisk);
    }

    /** Each reset brings one new address, which takes a little more than a 40th of the limit. */
    private void reset(int times) {
        for (int i = 1; i <= times; i++) {
            apply(2L * i, new KeyMutation("gossip:bus/" + i, "1".repeat(LIMIT / 40), 2L * i + 1, EntryStatus.SET));
        }
    }

    private List<KeyMutation> former() {
        return transfers.formerConsumers(member.identity());
    }

    @Test
    void endlessResetsKeepAQuarterOfTheLimitWhichARemovalFrees() {
        reset(30);
        assertThat(former()).hasSize(9);

        members.remove(member, 0);
        assertThat(transfers.hasRefills()).isFalse();
        member = admit();
        reset(30);
        assertThat(former()).hasSize(9);
    }

    @Test
    void aTombstoneDropsAFormerConsumerAtOnce() {
        reset(3);
        apply(6, new KeyMutation("gossip:bus/1", "", 8, EntryStatus.TOMBSTONE));

        assertThat(former()).extracting(KeyMutation::key).containsExactly("gossip:bus/2");
    }

    @Test
    void anEvictionDropsTheFormerConsumersAndARevivalBeginsARefill() {
        reset(3);
        members.evicted.evict(member);
        assertThat(transfers.copy(member.identity())).isEqualTo(Copy.EVICTED);
        assertThat(transfers.isRefilling(member.identity())).isFalse();

        members.becomeLive(member, 0);
        assertThat(transfers.copy(member.identity())).isEqualTo(Copy.REFILLING);
        assertThat(former()).isEmpty();
    }
}
