/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.consistent.internal.group.StorageGossip.Found;
import io.gossip.consistent.internal.member.RestartRule.Refusal;
import io.gossip.consistent.internal.member.RestartRule.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartRuleTest {
    private static final String SELF = "a/1@host";
    private static final String PEER = "b/1@host";
    private static final long LEASE_MILLIS = 10_000;

    /** The independent facts, each with its alternatives. The empty word is the one that needs no mention. */
    private static final List<List<String>> DIMENSIONS = List.of(
            List.of("", "left", "lite", "withdrawn"),
            List.of("", "votes"),
            List.of("", "leads", "follows", "silentLeader"),
            List.of("", "peerVotes"),
            List.of("", "idleRival", "workingRival"),
            List.of("", "ownLog"),
            List.of("", "earlierLog", "laterLog"),
            List.of("", "reading", "peerWithdrawn"),
            List.of("", "5s", "10s"));

    private record Case(Request request, Set<String> words) {
        boolean has(String word) {
            return words.contains(word);
        }

        boolean works() {
            return (has("leads") || has("follows")) && !has("workingRival");
        }

        boolean isRestart() {
            return request != Request.RESTORE;
        }

        RestartRule.Facts facts() {
            List<String> voters = new ArrayList<>(has("votes") ? List.of(SELF) : List.of());
            voters.addAll(has("peerVotes") ? List.of(PEER) : List.of());
            Map<String, Found> found = new HashMap<>();
            if (has("ownLog")) {
                found.put(SELF, new Found("g", 2, 50, List.of()));
            }
            if (has("earlierLog") || has("laterLog")) {
                found.put(PEER, new Found("g", has("laterLog") ? 3 : 1, has("laterLog") ? 40 : 60, List.of()));
            }
            return new RestartRule.Facts(
                    SELF,
                    has("left"),
                    has("lite"),
                    has("withdrawn") ? "its disk is full" : null,
                    new LocalRaftGroupView(
                            "g",
                            has("leads") ? SELF : has("follows") || has("silentLeader") ? PEER : null,
                            voters,
                            has("votes"),
                            has("workingRival") ? "h" : null,
                            0,
                            works() ? null : "trouble"),
                    has("idleRival") || has("workingRival") ? List.of("c/1@host") : null,
                    new StoredLogs(SELF, found, voters),
                    has("reading"),
                    has("peerWithdrawn") ? List.of("d/1@host") : List.of(),
                    has("10s") ? LEASE_MILLIS : has("5s") ? LEASE_MILLIS - 1 : RestartRule.MIN_OUTAGE_MILLIS - 1,
                    LEASE_MILLIS);
        }

        String verdict() {
            return RestartRule.decide(request, facts()).map(Refusal::name).orElse("allowed");
        }
    }

    private static final Map<String, List<Case>> BY_VERDICT = enumerate();

    private static Map<String, List<Case>> enumerate() {
        Stream<String> sentences = Stream.of("");
        for (List<String> dimension : DIMENSIONS) {
            sentences = sentences.flatMap(start -> dimension.stream().map(word -> start + " " + word));
        }
        return sentences
                .map(RestartRuleTest::words)
                .flatMap(words -> Stream.of(Request.values()).map(request -> new Case(request, words)))
                .collect(Collectors.groupingBy(Case::verdict));
    }

    private static Set<String> words(String sentence) {
        return Stream.of(sentence.split(" ", -1)).collect(Collectors.toSet());
    }

    private static void assertNeverAllowed(Predicate<Case> situation) {
        assertThat(BY_VERDICT.values().stream().flatMap(List::stream).anyMatch(situation))
                .as("whether the situation occurs")
                .isTrue();
        assertThat(BY_VERDICT.getOrDefault("allowed", List.of()).stream()
                        .filter(situation)
                        .findFirst())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            RESTART,       votes leads,                           AVAILABLE
            RESTART,       votes leads idleRival,                 allowed
            RESTART,       votes follows peerVotes idleRival,     NOT_LEADER
            RESTART,       votes workingRival,                    allowed
            RESTART,       votes,                                 SHORT_OUTAGE
            RESTART,       votes 5s,                              allowed
            RESTART,       votes ownLog laterLog 5s,              LATER_LOG
            # A voter that has had a leader in this process announces no log, and cannot be compared.
            RESTART,       votes laterLog 5s,                     allowed
            RESTART,       votes ownLog earlierLog peerVotes 5s,  allowed
            RESTART,       ownLog earlierLog peerVotes 5s,        LEASES
            RESTART,       ownLog earlierLog peerVotes 10s,       allowed
            RESTART,       ownLog peerVotes 10s,                  NOT_VOTER
            RESTART,       10s,                                   NO_DATA
            EMPTY_RESTART, 10s,                                   allowed
            EMPTY_RESTART, 5s,                                    LEASES
            EMPTY_RESTART, idleRival 10s,                         NOT_VOTER
            EMPTY_RESTART, earlierLog 10s,                        LATER_LOG
            EMPTY_RESTART, reading 10s,                           READING
            EMPTY_RESTART, peerWithdrawn 10s,                     HIDDEN_LOG
            RESTORE,       votes leads,                           allowed
            RESTORE,       votes follows peerVotes,               NOT_LEADER
            RESTORE,       votes ownLog laterLog,                 allowed
            RESTORE,       peerVotes 10s,                         NOT_VOTER
            RESTORE,       5s,                                    LEASES
            RESTORE,       10s,                                   allowed
            """)
    void decides(Request request, String facts, String expected) {
        assertThat(new Case(request, words(facts)).verdict()).isEqualTo(expected);
    }

    @Test
    void aMemberThatCannotRunAReplicaNeverProceeds() {
        assertNeverAllowed(it -> it.has("left") || it.has("lite") || it.has("withdrawn"));
    }

    @Test
    void aNonVoterNeverProceedsWithinALease() {
        assertNeverAllowed(it -> !it.has("votes") && !it.has("10s"));
    }

    @Test
    void aRestartNeverPassesOverAComparableLaterLog() {
        assertNeverAllowed(
                it -> it.isRestart() && !it.works() && it.has("laterLog") && (it.has("ownLog") || !it.has("votes")));
    }

    @Test
    void aNonVoterNeverRestartsBesideALogThatItCannotCompare() {
        assertNeverAllowed(it -> it.isRestart()
                && !it.works()
                && !it.has("votes")
                && (it.has("reading") || it.has("peerWithdrawn") || (it.has("peerVotes") && !it.has("earlierLog"))));
    }

    @Test
    void onlyAnEmptyRestartBeginsWithoutData() {
        assertNeverAllowed(it -> it.request == Request.RESTART && !it.works() && !it.has("votes") && !it.has("ownLog"));
    }

    @Test
    void aWorkingGroupIsReplacedOnlyAtItsLeaderAndRestartedOnlyBesideARival() {
        assertNeverAllowed(it -> it.works() && (!it.has("leads") || (it.isRestart() && !it.has("idleRival"))));
    }

    @Test
    void anElectionIsNoReasonForARestart() {
        assertNeverAllowed(
                it -> it.isRestart() && !it.works() && !it.has("workingRival") && !it.has("5s") && !it.has("10s"));
    }

    @Test
    void everyRefusalOccursAndThrows() {
        for (Refusal refusal : Refusal.values()) {
            Case first = BY_VERDICT.getOrDefault(refusal.name(), List.of()).get(0);

            assertThatThrownBy(() -> RestartRule.require(first.request, first.facts()))
                    .isInstanceOf(IllegalStateException.class);
        }
    }
}
