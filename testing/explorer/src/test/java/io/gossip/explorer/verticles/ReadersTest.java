/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.history.Life;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Makes each checker of a reader fail. */
class ReadersTest {
    private static final NodeIdentity MEMBER = JsonFieldCodec.identity(
            JsonObject.of("node_id", "m", "generation_id", 7, "gossip_advertise_addr", "192.0.2.1:7280"));

    private final Poller poller =
            new Poller(new Route("/", json -> json.fieldNames().stream(), truth -> Stream.empty()));

    private static MembersPublication joined(long sequence) {
        return new MembersPublication(
                sequence, "c", List.of(MEMBER), List.of(), List.of(), List.of(), List.of(), List.of());
    }

    private static Mirror mirror(long... sequences) {
        Mirror mirror = new Mirror().fromStart();
        LongStream.of(sequences).forEach(sequence -> mirror.next(joined(sequence)));
        return mirror;
    }

    private static EventReader stream(long... sequences) {
        EventReader reader = new EventReader();
        reader.load("7-0", JsonObject.of("members", JsonArray.of()), JsonObject.of("node_states", JsonArray.of()));
        LongStream.of(sequences)
                .forEach(sequence -> reader.take(
                        "event: members\nid: 7-" + sequence + "\ndata: "
                                + joined(sequence).toJson(),
                        false));
        return reader;
    }

    @Test
    void onlyALastingDifferenceIsAViolation() {
        Findings findings = new Findings(() -> 0);
        Comparison comparison = new Comparison(new Life(1, "m", "address", 0), findings);
        for (int look = 1; look <= Comparison.LOOKS; look++) {
            comparison.add(Checker.SUBSCRIBERS, "wrong", "differs");
            comparison.add(Checker.LONG_POLLS, "late", look < Comparison.LOOKS ? "differs" : null);
            assertThat(comparison.finish()).isEqualTo(look == Comparison.LOOKS);
        }
        assertThat(findings.verdicts().values())
                .extracting(verdict -> verdict.violations().size())
                .containsExactly(1, 0);
    }

    @Test
    void aSubscriberNeedsEachPublicationOnce() {
        assertThat(mirror(1).difference(mirror(1), Set.of())).isNull();
        assertThat(List.of(mirror(), mirror(1, 1), mirror(1, 3)))
                .allMatch(wrong -> wrong.difference(mirror(1), Set.of()) != null);
    }

    private static JsonObject ready(String list, NodeIdentity member, String key, NodeIdentity... all) {
        JsonObject json = JsonObject.of("added", JsonArray.of(), "updated", JsonArray.of(), "removed", JsonArray.of());
        JsonObject row = JsonObject.of(
                "id", JsonFieldCodec.identity(member), "paused", false, "values", JsonObject.of(key, "v"));
        return json.put(list, JsonArray.of(row)).put("members", JsonFieldCodec.identities(List.of(all)));
    }

    /** {@return whether the publications are valid, and leave only the member, with one key} */
    private static boolean leadTo(String key, JsonObject... publications) {
        ReadyTable table = new ReadyTable();
        Stream.of(publications).forEach(table::take);
        return table.difference(Map.of(MEMBER, new ReadyTable.Row(false, Map.of(key, "v")))) == null;
    }

    @Test
    void aTableOfReadyMembersNeedsTheLatestKeys() {
        JsonObject added = ready("added", MEMBER, "old", MEMBER);
        assertThat(leadTo("new", added, ready("updated", MEMBER, "new", MEMBER)))
                .isTrue();
        assertThat(leadTo("new", added)).isFalse();
        assertThat(leadTo("new")).isFalse();
    }

    @Test
    void eachPublicationOfReadyMembersMustBeADifference() {
        JsonObject added = ready("added", MEMBER, "k", MEMBER);
        assertThat(leadTo("k", added, ready("removed", MEMBER, "k"), added)).isTrue();
        assertThat(leadTo("k", added, added)).isFalse();
        assertThat(leadTo("k", added, ready("updated", MEMBER, "k", MEMBER))).isFalse();
        assertThat(leadTo("k", ready("removed", MEMBER, "k"), added)).isFalse();
        assertThat(leadTo("k", added, ready("nobody", MEMBER, "k", MEMBER))).isFalse();
        assertThat(leadTo("k", ready("added", MEMBER, "k"))).isFalse();
    }

    @Test
    void aRestartMustRemoveTheOldGenerationFirst() {
        NodeIdentity old = new NodeIdentity("m", 6, MEMBER.gossipAddress());
        JsonObject first = ready("added", old, "k", old);
        assertThat(leadTo("k", first, ready("removed", old, "k"), ready("added", MEMBER, "k", MEMBER)))
                .isTrue();
        assertThat(leadTo("k", first, ready("added", MEMBER, "k", old, MEMBER), ready("removed", old, "k", MEMBER)))
                .isFalse();
    }

    @Test
    void aReadyMemberNeedsAllInitialKeys() {
        assertThat(leadTo("k", ready("added", MEMBER, "initial:0", MEMBER), ready("updated", MEMBER, "k", MEMBER)))
                .isFalse();
    }

    @Test
    void aStreamNeedsEachEventOnce() {
        assertThat(stream(1).difference(mirror(1))).isNull();
        assertThat(List.of(stream(), stream(1, 1), stream(1, 3)))
                .allMatch(wrong -> wrong.difference(mirror(1)) != null);
    }

    @Test
    void aResetNeedsACause() {
        EventReader reader = stream();
        reader.take("event: reset", true);
        assertThat(reader.difference(mirror())).isNull();
        reader.take("event: reset", false);
        assertThat(reader.difference(mirror())).isNotNull();
    }

    @Test
    void aPollerMustHaveTheLatestData() {
        poller.take(new Api.Response(200, "tag", "{\"old\":1}"), false);
        assertThat(poller.difference(Stream.of("old"))).isNull();
        assertThat(poller.difference(Stream.of("new"))).isNotNull();
        poller.take(new Api.Response(503, "", ""), false);
        assertThat(poller.difference(Stream.of("old"))).isNotNull();
    }

    /** {@return whether responses that each show the member with one key are valid, and leave it with the key "k"} */
    private static boolean pollsAreRight(String... keys) {
        Poller ready = new Poller(Route.ready("", "on=data&"));
        for (String key : keys) {
            JsonObject member = JsonObject.of("id", JsonFieldCodec.identity(MEMBER), "values", JsonObject.of(key, "v"));
            ready.take(
                    new Api.Response(
                            200,
                            key,
                            JsonObject.of("members", JsonArray.of(member)).encode()),
                    false);
        }
        return ready.difference(Stream.of(Map.entry(MEMBER, new ReadyTable.Row(false, Map.of("k", "v"))))) == null;
    }

    @Test
    void aPollerOfReadyMembersNeedsTheLatestKeysAndNeverSeesOnlySomeInitialOnes() {
        assertThat(pollsAreRight("old", "k")).isTrue();
        assertThat(pollsAreRight("old")).isFalse();
        assertThat(pollsAreRight()).isFalse();
        assertThat(pollsAreRight("initial:0", "k")).isFalse();
    }

    @Test
    void aPollMustBeHeld() {
        IntStream.range(0, 9).forEach(poll -> poller.take(new Api.Response(304, "", ""), true));
        assertThat(poller.difference(Stream.empty())).isNull();
        IntStream.range(0, 9).forEach(poll -> poller.take(new Api.Response(304, "", ""), false));
        assertThat(poller.difference(Stream.empty())).isNotNull();
    }
}
