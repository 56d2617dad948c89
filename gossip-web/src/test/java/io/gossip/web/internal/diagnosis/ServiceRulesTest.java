/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.index.OfferState;
import io.gossip.web.internal.diagnosis.Facts.ListedMember;
import io.gossip.web.internal.diagnosis.Facts.Offer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the findings about offers. Each offer has a member of its own. */
class ServiceRulesTest {
    /** Reads {@code STATE} or {@code STATE/SHARD/SHARD...}. A state with an exclamation mark is a fault. */
    private static Offer offer(String service, String text) {
        String[] parts = text.replace("!", "").split("/", -1);
        return new Offer(
                service,
                Stream.of(parts).skip(1).map(Long::valueOf).toList(),
                OfferState.valueOf(parts[0].toUpperCase(Locale.ROOT)),
                "why " + parts[0],
                text.contains("!"),
                false);
    }

    private static List<Finding> findings(String states) {
        return findings(Stream.of(states.split(" ", -1))
                .map(state -> offer("orders", state))
                .toArray(Offer[]::new));
    }

    private static List<Finding> findings(Offer... offers) {
        List<ListedMember> members = IntStream.range(0, offers.length)
                .mapToObj(i -> new ListedMember(
                        new NodeIdentity("m" + i, 1, GossipAddress.parse("10.0.0." + i + ":7280")),
                        offers[i].reason().equals("why dead") ? "dead" : "live",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(offers[i]),
                        Optional.empty()))
                .toList();
        Facts facts = new Facts(
                members.get(0).identity(),
                new Facts.Health("open", Optional.empty(), true, "", true, false, 0, Optional.empty()),
                "v2",
                new Facts.DigestSize(0, 65_507, 0),
                members,
                Map.of(),
                Map.of(),
                Map.of(),
                Facts.Data.NONE);
        return Diagnosis.of(List.of(), Optional.of(facts), "http://here").findings().stream()
                .filter(finding -> !finding.kind().equals("dead_members"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "ready paused, ''",
        "ready dead!, ''",
        "ready failing!, note offers_unlisted",
        "paused failing!, note offers_unlisted",
        "ready starting!, note offers_unlisted",
        "starting, note offers_unlisted",
        "expired, note offers_unlisted",
        "drained, note offers_unlisted",
        "failing!, warning service_unserved",
        "starting!, warning service_unserved",
        "dead!, warning service_unserved",
        "drained dead!, warning service_unserved",
        "ready/1 failing!/2, warning service_unserved",
        "ready/1 failing!/1/2/3, 'warning service_unserved, note offers_unlisted'",
        "ready/1/2 dead!/2, ''",
        "ready/1 dead!/2, warning service_unserved",
        "ready/1 ready/2 failing!/2, note offers_unlisted"
    })
    void warnsOnlyIfAFaultLeavesAServiceOrShardWithoutAProvider(String states, String expected) {
        assertThat(findings(states).stream()
                        .map(finding -> finding.level().label() + " " + finding.kind())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }

    @Test
    void namesTheMembersWithTheirReasonsAndACommand() {
        Finding finding = findings("failing!/2 expired/2 failing!/2").get(0);

        assertThat(finding.text())
                .isEqualTo("the service orders/2 has no provider. It is expired at m1 (why expired), and failing at m0,"
                        + " m2 (why failing)");
        assertThat(finding.advice()).contains("'gossip services orders --url http://here'");
    }

    @Test
    void advisesToStartAProviderOnlyIfNoneIsMerelyPaused() {
        Offer overdue = new Offer("orders", List.of(), OfferState.DEAD, "paused for too long", true, false);

        assertThat(findings(offer("orders", "dead!"), overdue, offer("jobs", "dead!")))
                .map(Finding::text)
                .containsExactly("no live member provides jobs", "only paused members provide orders: m1");
        assertThat(findings(offer("orders", "ready"), overdue)).isEmpty();
    }

    @Test
    void keepsAnUnsafeNameOutOfItsCommand() {
        assertThat(findings(offer("a;b", "starting")).get(0).advice()).contains("'gossip services NAME --url");
    }

    @Test
    void notesAnOfferThatSharesItsNameWithTheDefaultService() {
        Offer real = offer("api_gateway", "ready");
        Offer sidecar = new Offer("api_gateway", List.of(), OfferState.READY, "", false, true);

        assertThat(findings(real, real)).isEmpty();
        assertThat(findings(sidecar, sidecar)).isEmpty();
        assertThat(findings(real, sidecar)).singleElement().satisfies(finding -> {
            assertThat(finding.level()).isEqualTo(Finding.Level.NOTE);
            assertThat(finding.text()).contains("registered service of m1");
        });
    }
}
