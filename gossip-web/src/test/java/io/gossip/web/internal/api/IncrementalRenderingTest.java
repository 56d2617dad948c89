/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.api;

import static io.gossip.web.FakeNode.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.eventbus.internal.snapshot.ImmutableMemberEntryTable;
import io.gossip.testkit.RandomSeed;
import io.gossip.web.FakeNode;
import io.gossip.web.internal.cluster.HeartbeatSnapshot;
import io.gossip.web.internal.rendering.EntityTag;
import io.gossip.web.internal.rendering.RenderedJsonDocument;
import io.gossip.web.internal.rendering.SharedResponseChunks;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IncrementalRenderingTest {
    private static final List<String> PREFIXES = List.of("", "a", "a1", "go", "gossip:x", "z\"é", "z\"é2");

    private final Random random = new Random(RandomSeed.get());
    private final ChitchatStateRenderer states = new ChitchatStateRenderer();
    private final MemberSummaryRenderer lists = new MemberSummaryRenderer();
    private final Map<String, Function<SnapshotUpdate, RenderedJsonDocument>> tables = new HashMap<>();
    private ClusterPicture picture = pictureOf(List.of());
    private long version;

    @Test
    void theDataTagOfTheMemberListChangesWhenAPausedMemberLosesItsKeys() {
        JsonObject snapshot = pictureOf(List.of()).toJson();
        JsonObject member = snapshot.getJsonArray("members").getJsonObject(0);
        MemberSummaryRenderer renderer = new MemberSummaryRenderer();
        var all = new MemberSummaryRenderer.Filter(
                MemberSummaryRenderer.State.ALL, Optional.empty(), Optional.empty(), Optional.empty());

        var running = renderer.dataTag(all, update(ClusterPicture.fromJson(snapshot)));
        member.put("paused", true);
        var paused = renderer.dataTag(all, update(ClusterPicture.fromJson(snapshot)));
        member.put("overdue", true);
        var overdue = renderer.dataTag(all, update(ClusterPicture.fromJson(snapshot)));

        assertThat(List.of(running, paused, overdue)).doesNotHaveDuplicates();
    }

    private SnapshotUpdate update(ClusterPicture shown) {
        return new SnapshotUpdate(this, shown, null, Set.of(), Map.of());
    }

    private static ClusterPicture pictureOf(List<KeyMutation> entries) {
        MemberSnapshot self = FakeNode.member(SELF, MemberState.LIVE, 1, entries.toArray(KeyMutation[]::new));
        return ClusterPicture.of(0, new ClusterSnapshot("c", SELF, List.of(self), List.of()));
    }

    @Test
    void bodiesAndTagsAgreeWithAScanOfAllEntries() {
        for (int round = 0; round < 30; round++) {
            KeyChange.Kind[] kinds = KeyChange.Kind.values();
            change(round % 10 == 1 ? 1_000 : round, () -> kinds[random.nextInt(kinds.length)]);

            JsonObject expected = new JsonObject();
            for (KeyMutation entry : self().entries()) {
                JsonObject json = JsonFieldCodec.entry(entry);
                expected.put((String) json.remove("key"), json);
            }
            assertThat(text(state())).contains("\"key_values\":" + expected.encode() + ",\"max_version\"");
            for (String prefix : PREFIXES) {
                checkValues(prefix);
                Optional<String> after = Optional.of(randomKey()).filter(key -> random.nextInt(3) == 0);
                check(new KeyQuery(
                        prefix,
                        random.nextBoolean(),
                        after,
                        random.nextBoolean() ? KeyQuery.ALL : 1 + random.nextInt(600)));
            }
        }
    }

    @Test
    void aQueryIsSmallOnlyIfItsRangeHasFewAndShortEntries() {
        change(2_000, () -> KeyChange.Kind.SET);
        List<KeyChange> changes = List.of(
                new KeyChange("brief", "v", version + 1, KeyChange.Kind.SET),
                new KeyChange("long", "v".repeat(5_000), version + 2, KeyChange.Kind.SET));
        picture = picture.after(new KeysPublication(picture.sequence() + 1, "c", SELF, false, version + 2, 0, changes));

        assertThat(List.of("", "a", "brief", "gossip:", "long", "missing"))
                .filteredOn(prefix -> new KeyQuery(prefix, false, Optional.empty(), 1).isSmallIn(self()))
                .containsExactly("brief", "missing");
    }

    private void checkValues(String prefix) {
        MemberSummaryRenderer.Filter filter = withKeys(prefix);
        List<KeyMutation> matching = self().entries(prefix).stream()
                .filter(entry -> ImmutableMemberEntryTable.isVisible(entry, prefix.startsWith("gossip:")))
                .map(entry -> FakeNode.entry(entry.key(), entry.value(), 1))
                .toList();
        JsonObject expected = new JsonObject();
        matching.forEach(entry -> expected.put(entry.key(), entry.value()));

        RenderedJsonDocument document = table(prefix);

        assertThat(text(document)).as(prefix).endsWith(",\"values\":" + expected.encode() + "}]}");
        assertThat(document.tag())
                .as("the tag at a member with another history, other versions, and without the other entries")
                .isEqualTo(new MemberSummaryRenderer().dataTag(filter, update(pictureOf(matching))));
    }

    private static MemberSummaryRenderer.Filter withKeys(String prefix) {
        return new MemberSummaryRenderer.Filter(
                MemberSummaryRenderer.State.READY, Optional.empty(), Optional.empty(), Optional.of(prefix));
    }

    private RenderedJsonDocument table(String prefix) {
        return tables.computeIfAbsent(prefix, first -> lists.list(withKeys(prefix), true))
                .apply(update(picture));
    }

    @Test
    void aTableEncodesOnlyTheChunkOfAChangeAndNotThoseThatItsPrefixCuts() {
        int chunk = ImmutableMemberEntryTable.MAX_CHUNK / 2;
        picture = pictureOf(IntStream.range(0, 3 * chunk)
                .mapToObj(i -> FakeNode.entry(
                        (i == 0 ? "a" : i == 3 * chunk - 1 ? "z" : "k") + (1_000 + i), "v".repeat(400), ++version))
                .toList());
        Set<Buffer> known = Collections.newSetFromMap(new IdentityHashMap<>());
        known.addAll(table("k").body().buffers());

        KeyChange middle = new KeyChange("k" + (1_001 + chunk), "new", ++version, KeyChange.Kind.SET);
        picture = picture.after(new KeysPublication(1, "c", SELF, false, version, 0, List.of(middle)));

        SharedResponseChunks body = table("k").body();
        assertThat(body.buffers().stream()
                        .filter(known::contains)
                        .mapToLong(Buffer::length)
                        .sum())
                .isGreaterThan(body.length() / 2);
    }

    private void check(KeyQuery query) {
        List<KeyMutation> matching = self().entries(query.prefix()).stream()
                .filter(entry -> ImmutableMemberEntryTable.isVisible(entry, query.reserved()))
                .filter(entry -> Utf8.compare(entry.key(), query.after().orElse("")) > 0)
                .toList();
        JsonObject expected = new JsonObject()
                .put("node", JsonFieldCodec.identity(SELF))
                .put("state", "live")
                .put(
                        "keys",
                        new JsonArray(matching.stream()
                                .limit(query.limit())
                                .map(JsonFieldCodec::entry)
                                .toList()))
                .put("more", matching.size() > query.limit());

        RenderedJsonDocument document = keys(query);

        assertThat(text(document)).as("%s", query).isEqualTo(expected.encode());
        assertThat(document.tag())
                .as("the tag at a member with other chunks, and without the other entries")
                .isEqualTo(MemberKeyValuesRenderer.dataTag(
                        query, pictureOf(matching).members().get(0)));
    }

    @Test
    void oneChangedKeyLeavesNineTenthsOfABodyShared() {
        change(20_000, () -> KeyChange.Kind.SET);
        KeyQuery all = new KeyQuery("", true, Optional.empty(), KeyQuery.ALL);
        for (Supplier<RenderedJsonDocument> render :
                List.<Supplier<RenderedJsonDocument>>of(this::state, () -> keys(all))) {
            RenderedJsonDocument before = render.get();
            Set<Buffer> known = Collections.newSetFromMap(new IdentityHashMap<>());
            known.addAll(before.body().buffers());

            change(1, () -> KeyChange.Kind.SET);

            RenderedJsonDocument after = render.get();
            assertThat(after.tag()).isNotEqualTo(before.tag());
            assertThat(after.body().buffers().stream()
                            .filter(known::contains)
                            .mapToLong(Buffer::length)
                            .sum())
                    .isGreaterThan(after.body().length() * 9 / 10);
        }
    }

    private void change(int count, Supplier<KeyChange.Kind> kinds) {
        List<KeyChange> changes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            KeyChange.Kind kind = kinds.get();
            version++;
            changes.add(
                    new KeyChange(randomKey(), kind == KeyChange.Kind.SET ? "value " + version : "", version, kind));
        }
        picture = picture.after(new KeysPublication(picture.sequence() + 1, "c", SELF, false, version, 0, changes));
    }

    private String randomKey() {
        return PREFIXES.get(random.nextInt(PREFIXES.size())) + random.nextInt(5_000);
    }

    private MemberPicture self() {
        return picture.members().get(0);
    }

    private RenderedJsonDocument state() {
        return states.render(new ChitchatStateRenderer.Source(picture, List.of(), new HeartbeatSnapshot(picture)))
                .fullIds();
    }

    private RenderedJsonDocument keys(KeyQuery query) {
        return new MemberKeyValuesRenderer(query, true)
                .apply(new MemberKeyValuesRenderer.Source(EntityTag.of(picture, "keys"), self()));
    }

    private static String text(RenderedJsonDocument document) {
        Buffer joined = Buffer.buffer();
        document.body().buffers().forEach(joined::appendBuffer);
        return joined.toString();
    }
}
