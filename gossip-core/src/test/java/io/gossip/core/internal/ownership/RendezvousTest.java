/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RendezvousTest {
    private static final int KEYS = 100_000;

    private static Rendezvous<String> members(String pattern, IntStream numbers) {
        return Rendezvous.of(
                numbers.mapToObj(i -> String.format(Locale.ROOT, pattern, i)).toList(), name -> name);
    }

    /** The values come from the Python program in docs/internals/protocol.md. They must never change. */
    @ParameterizedTest
    @CsvSource({
        "'', f52a15e9a9b5e89b, 9da22eededa8bb44, 4 3 1 5 2",
        "'a', 02c0bdbf481420f8, a3e3c00ee21b6118, 2 1 4 3 5",
        "'customer-42', e02a92178bccfd76, be24bfbfa3cd4ca7, 1 3 2 5 4",
        "'order-17', a2b13ff1a62e905e, 461ac7a54e70864b, 2 5 3 1 4",
        "'node-1', 13950d4ef307e655, cae407e0d4af9471, 2 1 4 3 5",
        "'Zürich', c65e9341af283a5d, a711198dc28dff64, 4 2 1 5 3",
        "'顧客', bed3cc0278917393, 8e4b208dca953b6d, 3 5 4 1 2",
        "'😀', bdbddaf83dff6570, ab85238b12d1e196, 3 5 1 2 4"
    })
    void matchesTheTestVectors(String key, String hash, String score, String ranking) {
        Rendezvous<String> members = members("node-%d", IntStream.of(4, 2, 5, 1, 3));
        long keyHash = Rendezvous.hash(key);

        assertThat(keyHash).isEqualTo(Long.parseUnsignedLong(hash, 16));
        assertThat(Rendezvous.score(keyHash, Rendezvous.hash("node-1"))).isEqualTo(Long.parseUnsignedLong(score, 16));
        assertThat(String.join(" ", members.owners(keyHash, 5, name -> Optional.empty()))
                        .replace("node-", ""))
                .isEqualTo(ranking);
        assertThat(members.owner(keyHash)).isEqualTo("node-" + ranking.charAt(0));
    }

    @ParameterizedTest
    @CsvSource({"node-%d, ''", "shop-%d, customer-", "10.0.0.%d:7280, order/2026/", "%d, ''", "node-%d, node-"})
    void noneOfTenMembersOwnsMoreThanFivePercentAboveItsShare(String names, String keyPrefix) {
        Rendezvous<String> members = members(names, IntStream.range(0, 10));
        Map<String, Integer> owned = new HashMap<>();
        for (int i = 0; i < KEYS; i++) {
            owned.merge(members.owner(Rendezvous.hash(keyPrefix + i)), 1, Integer::sum);
        }

        assertThat(owned.values())
                .hasSize(10)
                .allSatisfy(count -> assertThat(count).isBetween(9_500, 10_500));
    }

    /** In reverse, this also covers the join of each member. */
    @Test
    void aLeaveMovesOnlyTheKeysOfThatMemberAndSpreadsThem() {
        Rendezvous<String> all = members("node-%d", IntStream.range(0, 10));
        IntStream.range(0, 10).forEach(leaving -> {
            Rendezvous<String> rest = members("node-%d", IntStream.range(0, 10).filter(i -> i != leaving));
            Map<String, Integer> lost = new HashMap<>();
            Map<String, Integer> gained = new HashMap<>();
            for (int i = 0; i < KEYS; i++) {
                long key = Rendezvous.hash("key-" + i);
                if (!all.owner(key).equals(rest.owner(key))) {
                    lost.merge(all.owner(key), 1, Integer::sum);
                    gained.merge(rest.owner(key), 1, Integer::sum);
                }
            }
            assertThat(lost).containsOnlyKeys("node-" + leaving);
            assertThat(gained.values())
                    .hasSize(9)
                    .allSatisfy(count -> assertThat(count).isBetween(950, 1_300));
        });
    }

    @Test
    void ownersUseEveryZoneBeforeAnyZoneTwice() {
        Rendezvous<String> members = Rendezvous.of(List.of("a1", "a2", "a3", "a4", "b1", "b2", "c1"), name -> name);
        Function<String, Optional<String>> zone = name -> Optional.of(name.substring(0, 1));
        for (int i = 0; i < 1_000; i++) {
            long key = Rendezvous.hash("key-" + i);
            List<String> all = members.owners(key, 99, zone);
            List<String> zones = all.stream().map(name -> name.substring(0, 1)).toList();

            assertThat(all).hasSize(7).doesNotHaveDuplicates().startsWith(members.owner(key));
            assertThat(zones.subList(0, 3)).containsExactlyInAnyOrder("a", "b", "c");
            assertThat(zones.subList(3, 5)).containsExactlyInAnyOrder("a", "b");
            assertThat(members.owners(key, 2, zone)).isEqualTo(all.subList(0, 2));
        }
    }

    @Test
    void rejectsLookupsThatHaveNoResult() {
        Rendezvous<String> none = members("%d", IntStream.empty());

        assertThat(none.owners(1, 1, name -> Optional.empty())).isEmpty();
        assertThatIllegalStateException().isThrownBy(() -> none.owner(1));
        assertThatIllegalArgumentException().isThrownBy(() -> none.owners(1, 0, name -> Optional.empty()));
    }
}
