/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.discovery;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.discovery.SecretMismatches.Reaction;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SecretMismatchesTest {
    private static final GossipAddress SEED = GossipAddress.parse("192.0.2.1:7280");

    private final SecretMismatches mismatches = new SecretMismatches(0);

    @BeforeEach
    void listTheSeed() {
        mismatches.setSeeds(Set.of(SEED));
    }

    @Test
    void aSeedNodeIsContactedOnceInFiveSeconds() {
        assertThat(IntStream.range(0, 12)
                        .filter(second -> mismatches.received(SEED, SECONDS.toNanos(second)) == Reaction.CONTACT))
                .containsExactly(0, 5, 10);
    }

    @Test
    void strangersCountAsNoSeedsAreNotContactedAndShareOneLookupInTenSeconds() {
        assertThat(IntStream.rangeClosed(1, 20)
                        .mapToObj(i -> mismatches.received(GossipAddress.parse("192.0.2.2:" + i), SECONDS.toNanos(i)))
                        .filter(reaction -> reaction != Reaction.NONE))
                .containsExactly(Reaction.LOOK_UP, Reaction.LOOK_UP);
        assertThat(mismatches.recent(SECONDS.toNanos(20))).isEmpty();
    }

    @Test
    void eightStrangersAreRecordedAtATime() {
        GossipAddress late = GossipAddress.parse("192.0.2.3:7280");

        IntStream.rangeClosed(1, 20).forEach(i -> mismatches.received(GossipAddress.parse("192.0.2.2:" + i), 0));
        assertThat(mismatches.strangers(0)).hasSize(8);

        mismatches.received(late, SECONDS.toNanos(60));
        assertThat(mismatches.strangers(SECONDS.toNanos(60))).containsExactly(late);
    }

    @Test
    void aMismatchIsForgottenAfterAMinute() {
        mismatches.received(SEED, 0);

        assertThat(mismatches.recent(SECONDS.toNanos(59))).containsExactly(SEED);
        assertThat(mismatches.recent(SECONDS.toNanos(60))).isEmpty();
    }

    @Test
    void aMismatchIsForgottenWithItsSeedAddress() {
        mismatches.received(SEED, 0);
        mismatches.setSeeds(Set.of());

        assertThat(mismatches.recent(0)).isEmpty();
    }
}
