/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static io.gossip.eventbus.Samples.A;
import static io.gossip.eventbus.Samples.B;
import static io.gossip.eventbus.Samples.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Copy;
import io.gossip.core.internal.table.Pause;
import io.gossip.core.state.KeyChange;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.InProcessSnapshotPublisher;
import io.gossip.eventbus.internal.inprocess.ReadyTracker;
import io.gossip.eventbus.internal.inprocess.SnapshotUpdate;
import io.gossip.eventbus.internal.publication.ReadyPublisher;
import io.gossip.testkit.Allocation;
import io.gossip.testkit.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Feeds the snapshots of a scripted node to the readers of the ready members. */
class ReadyPublicationTest {
    private static final List<NodeIdentity> NONE = List.of();

    private final Vertx vertx = Vertx.vertx();
    private final Map<NodeIdentity, Copy> copies = new HashMap<>();
    private final Map<NodeIdentity, Pause> pauses = new HashMap<>();
    private final List<ReadyPublication> received = new ArrayList<>();
    private InProcessSnapshotPublisher snapshots = newPublisher();
    private long sequence;

    private InProcessSnapshotPublisher newPublisher() {
        return new InProcessSnapshotPublisher(
                vertx,
                new GossipAddresses("gossip"),
                member -> copies.getOrDefault(member, Copy.WHOLE),
                picture -> picture.withPauses(member -> pauses.getOrDefault(member.identity(), Pause.NONE)),
                update -> {});
    }

    @BeforeEach
    void start() {
        snapshots.reset(Samples.alone(sequence));
    }

    @AfterEach
    void closeVertx() {
        Waiting.result(vertx.close());
    }

    @Test
    void aMemberIsAddedOnceWithTheKeysOfTheStepThatMadeItLive() {
        follow("");

        step(Samples.joined(++sequence, B), Samples.keys(++sequence, B, set("shard", "1", 1)));

        assertThat(take()).containsExactly("+b{shard=1}");
    }

    @Test
    void aMemberIsNotAddedBeforeItsFirstKeysHaveArrived() {
        follow("");
        copies.put(B, Copy.FILLING);
        step(Samples.joined(++sequence, B));
        write(B, "first", "1");
        write(B, "last", "2");
        assertThat(take()).isEmpty();

        copies.remove(B);
        step();

        assertThat(take()).containsExactly("+b{first=1, last=2}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReaderThatSkipsOnlyTheEndOfATransferStillAddsTheMember(boolean isReset) {
        NodeIdentity other = new NodeIdentity("c", 1, B.gossipAddress());
        copies.put(B, Copy.FILLING);
        copies.put(other, Copy.FILLING);
        step(Samples.joined(++sequence, B), Samples.joined(++sequence, other));
        SnapshotUpdate seen = latest();
        ReadyTracker tracker = new ReadyTracker("");
        tracker.advance(seen);

        copies.remove(B);
        step();
        step(new KeysPublication(++sequence, "c", other, isReset, 1, 0, List.of(set("k", "v", 1))));
        tracker.advance(latest()).ifPresent(received::add);

        assertThat(take()).containsExactly("+b{}");
        assertThat(latest().tellsAllSince(seen))
                .as("a view reports the skip as a reset, which also ends the polls")
                .isEqualTo(isReset);
    }

    @Test
    void onlyNewValuesOfOwnKeysAndOffersAreUpdates() {
        follow("");

        write(A, "k", "v");
        write(A, ReservedKeys.GONE, "x");
        step(Samples.keys(++sequence, A, new KeyChange("k", "v", sequence, KeyChange.Kind.DELETE_AFTER_TTL)));
        assertThat(take()).isEmpty();

        write(A, "k", "w");
        write(A, ReservedKeys.OFFERS + "search/80", "{}");
        step(Samples.keys(++sequence, A, new KeyChange("k", "", sequence, KeyChange.Kind.DELETED)));
        step(Samples.keys(++sequence, A, new KeyChange("k", "", sequence, KeyChange.Kind.EXPIRED)));
        assertThat(take()).containsExactly("~a{k=w}", "~a{k=w}", "~a{}");
    }

    @Test
    void aPrefixHidesTheChangesOfOtherKeysButNotOfOffers() {
        follow("shard:");

        write(A, "load", "1");
        write(A, "shard:7", "x");
        write(A, ServiceInfo.KEY, "s");

        assertThat(take()).containsExactly("~a{k=v, load=1, shard:7=x}", "~a{k=v, load=1, service=s, shard:7=x}");
    }

    @Test
    void aPauseNamesItsMember() {
        step(Samples.joined(++sequence, B));
        follow("");

        Stream.of(Pause.SHORT, Pause.NONE, Pause.SHORT, Pause.LONG, Pause.NONE).forEach(this::pause);

        assertThat(take()).containsExactly("~b{} paused", "~b{}", "~b{} paused", "-b{} paused", "+b{}");
    }

    @Test
    void aMemberKeepsItsLastKeysWhileTheyAreFetchedAgain() {
        step(Samples.joined(++sequence, B), Samples.keys(++sequence, B, set("gone", "1", 1), set("kept", "2", 2)));
        follow("");

        reset(set("new", "3", 3));
        pause(Pause.SHORT);
        write(B, "kept", "2");
        copies.remove(B);
        step();

        assertThat(take()).containsExactly("~b{gone=1, kept=2} paused", "~b{kept=2, new=3} paused");
    }

    @Test
    void aMemberThatIsRemovedDuringARefillReturnsOnlyAfterIt() {
        step(Samples.joined(++sequence, B), Samples.keys(++sequence, B, set("old", "1", 1)));
        follow("");

        reset(set("new", "3", 3));
        pause(Pause.LONG);
        pause(Pause.NONE);
        assertThat(take()).containsExactly("-b{old=1}");

        copies.remove(B);
        step();
        assertThat(take()).containsExactly("+b{new=3}");
    }

    @Test
    void aRestartRemovesTheOldGenerationFirstEvenIfItIsStillLive() {
        NodeIdentity old = new NodeIdentity("b", 1, B.gossipAddress());
        step(Samples.joined(++sequence, old), Samples.keys(++sequence, old, set("run", "1", 1)));
        follow("");

        step(Samples.joined(++sequence, B), Samples.keys(++sequence, B, set("run", "2", 1)));
        step(new MembersPublication(++sequence, "c", NONE, NONE, List.of(old), NONE, NONE, List.of(A, B)));

        assertThat(take()).containsExactly("-b{run=1}", "+b{run=2}");
    }

    @Test
    void aReaderThatSkipsUpdatesEndsWithTheSameTable() {
        Random random = new Random(1);
        ReadyTracker tracker = new ReadyTracker("");
        Map<String, Map<String, String>> table = new TreeMap<>();
        int compared = 0;
        for (int i = 0; i < 2_000; i++) {
            step(Samples.random(++sequence, random));
            if (random.nextInt(3) > 0) {
                tracker.advance(latest()).ifPresent(change -> {
                    change.removed()
                            .forEach(old -> assertThat(table.remove(name(old))).isNotNull());
                    change.added()
                            .forEach(it -> assertThat(table.put(name(it), it.values("")))
                                    .isNull());
                    change.updated()
                            .forEach(it -> assertThat(table.put(name(it), it.values("")))
                                    .isNotNull()
                                    .isNotEqualTo(it.values("")));
                });
                assertThat(table)
                        .isEqualTo(latest().picture().readyMembers().stream()
                                .collect(Collectors.toMap(ReadyPublicationTest::name, member -> member.values(""))));
                compared += table.size() - 1;
            }
        }
        assertThat(compared).isGreaterThan(100);
    }

    @Test
    void aLateConsumerGetsTheNextChangeWithAllMembers() {
        publishToBus();
        step(Samples.joined(++sequence, B));
        subscribe();

        write(B, "k", "w");

        assertThat(received)
                .singleElement()
                .satisfies(change -> assertThat(change.members()).hasSize(2));
        assertThat(take()).containsExactly("~b{k=w}");
    }

    @Test
    void aRedeployedVerticleReplacesTheMembersThatAConsumerKnows() {
        subscribe();
        publishToBus();
        step(Samples.joined(++sequence, B));
        received.clear();

        snapshots = newPublisher();
        publishToBus();
        snapshots.reset(Samples.alone(1));

        assertThat(take()).containsExactly("-a{k=v} -b{} +a{k=v}");
    }

    @Test
    void theJsonFormHasTheValuesOfChangedMembersAndTheIdsOfAll() {
        step(Samples.joined(++sequence, B));
        write(A, ReservedKeys.GONE, "x");
        step(Samples.keys(++sequence, A, new KeyChange("k", "", sequence, KeyChange.Kind.DELETED)));
        follow("");

        step(Samples.keys(++sequence, A, set("shard", "7", 8), set(ReservedKeys.OFFERS + "s/1", "{}", 9)));

        JsonObject json = new JsonObject(received.getFirst().toJson().encode());
        assertThat(json.fieldNames()).containsExactly("cluster_id", "added", "updated", "removed", "members");
        JsonObject updated = json.getJsonArray("updated").getJsonObject(0);
        assertThat(updated.getJsonObject("values")).isEqualTo(JsonObject.of("shard", "7", "gossip:service/s/1", "{}"));
        assertThat(updated.getBoolean("paused")).isFalse();
        assertThat(json.getJsonArray("members")).hasSize(2).contains(updated.getJsonObject("id"));
    }

    @Test
    void aChangeCostsAtMostTwiceAsMuchAmongAHundredTimesAsManyKeys() {
        long small = bytesOfEvent(10);
        long large = bytesOfEvent(1_000);

        System.out.println("ReadyPublicationTest: " + small + " and " + large + " bytes");
        assertThat(large).isLessThan(2 * small);
    }

    private long bytesOfEvent(int keysPerMember) {
        List<SnapshotUpdate> updates = writesInLargeCluster(keysPerMember);
        ReadyTracker tracker = new ReadyTracker("");
        tracker.advance(updates.removeFirst());
        return Allocation.perStep(
                20, step -> assertThat(tracker.advance(updates.removeFirst())).isPresent());
    }

    @Test
    void withoutAConsumerAChangeAllocatesNothing() {
        List<SnapshotUpdate> updates = writesInLargeCluster(10);
        Consumer<SnapshotUpdate> publisher = publisher();

        publisher.accept(updates.removeFirst());

        assertThat(Allocation.perStep(200, step -> publisher.accept(updates.removeFirst())))
                .isLessThan(16); // the smallest object
    }

    private List<SnapshotUpdate> writesInLargeCluster(int keysPerMember) {
        for (int i = 0; i < 100; i++) {
            step(Samples.joined(++sequence, LargeCluster.member(i)));
            KeyChange[] keys = IntStream.range(0, keysPerMember)
                    .mapToObj(key -> set("k" + key, "v", key + 1))
                    .toArray(KeyChange[]::new);
            step(Samples.keys(++sequence, LargeCluster.member(i), keys));
        }
        List<SnapshotUpdate> updates = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            write(LargeCluster.member(i % 100), "k5", "v" + i);
            updates.add(latest());
        }
        return updates;
    }

    private void follow(String prefix) {
        ReadyTracker tracker = new ReadyTracker(prefix);
        tracker.advance(latest());
        snapshots.addReader(update -> tracker.advance(update).ifPresent(received::add));
    }

    private Consumer<SnapshotUpdate> publisher() {
        return new ReadyPublisher(vertx, "gossip.ready", Runnable::run, change -> {
            received.add(change);
            return "";
        });
    }

    private void publishToBus() {
        snapshots.addReader(publisher());
    }

    private void subscribe() {
        Waiting.result(
                vertx.eventBus().localConsumer("gossip.ready", message -> {}).completion());
    }

    private SnapshotUpdate latest() {
        return snapshots.currentUpdate().orElseThrow();
    }

    private void step(ClusterPublication... publications) {
        Stream.of(publications).forEach(snapshots::apply);
        snapshots.checkTransfers();
    }

    private void write(NodeIdentity member, String key, String value) {
        step(Samples.keys(++sequence, member, set(key, value, sequence + 1)));
    }

    private void reset(KeyChange first) {
        copies.put(B, Copy.REFILLING);
        step(new KeysPublication(++sequence, "c", B, true, first.version(), 2, List.of(first)));
    }

    private void pause(Pause pause) {
        pauses.put(B, pause);
        step(new MembersPublication(++sequence, "c", NONE, NONE, NONE, NONE, NONE, List.of(A, B)));
    }

    private List<String> take() {
        List<String> all = received.stream()
                .map(change -> Stream.of(
                                describe("-", change.removed()),
                                describe("+", change.added()),
                                describe("~", change.updated()))
                        .flatMap(members -> members)
                        .collect(Collectors.joining(" ")))
                .toList();
        received.clear();
        return all;
    }

    private static Stream<String> describe(String sign, List<MemberPicture> members) {
        return members.stream()
                .map(member -> sign + name(member) + member.values("") + (member.isPaused() ? " paused" : ""));
    }

    private static String name(MemberPicture member) {
        return member.identity().nodeId();
    }
}
