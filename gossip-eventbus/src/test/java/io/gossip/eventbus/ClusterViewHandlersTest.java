/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static io.gossip.eventbus.Samples.A;
import static io.gossip.eventbus.Samples.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.testkit.RandomSeed;
import io.gossip.testkit.Waiting;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the events that a view passes to its handlers. */
class ClusterViewHandlersTest {
    private static final KeyChange WITH_TTL = new KeyChange("ttl", "", 1, KeyChange.Kind.DELETE_AFTER_TTL);
    private static final KeyChange DELETION = new KeyChange("deleted", "", 2, KeyChange.Kind.DELETED);

    private final ScriptedNode node = new ScriptedNode();

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void reportsMatchingKeysWithoutPrefix() throws Exception {
        ClusterView view = node.follow();
        List<KeyEvent> zones = Collections.synchronizedList(new ArrayList<>());
        List<KeyEvent> zonesAgain = Collections.synchronizedList(new ArrayList<>());
        List<KeyEvent> all = Collections.synchronizedList(new ArrayList<>());
        List<KeyEvent> reserved = Collections.synchronizedList(new ArrayList<>());
        view.onKeys("zone:", zones::add);
        view.onKeys("zone:", zonesAgain::add);
        view.onKeys("", all::add);
        view.onKeys("gossip:", reserved::add);

        node.publish(Samples.joined(1, B));
        node.publish(Samples.keys(
                2,
                B,
                Samples.set("zone:eu", "1", 1),
                Samples.set("zone:", "", 2),
                Samples.set("zone", "x", 3),
                Samples.set("gossip:http", "h", 4)));
        node.publish(Samples.keys(3, A, new KeyChange("zone:eu", "", 5, KeyChange.Kind.DELETED)));
        node.assertCatchesUp(view);

        assertThat(zones)
                .containsExactly(
                        new KeyEvent(B, "eu", "1", 1, KeyChange.Kind.SET),
                        new KeyEvent(B, "", "", 2, KeyChange.Kind.SET),
                        new KeyEvent(A, "eu", "", 5, KeyChange.Kind.DELETED));
        assertThat(zones).extracting(KeyEvent::isSet).containsExactly(true, true, false);
        assertThat(zonesAgain).isEqualTo(zones);
        assertThat(all).extracting(KeyEvent::key).containsExactly("zone:eu", "zone:", "zone", "zone:eu");
        assertThat(reserved).containsExactly(new KeyEvent(B, "http", "h", 4, KeyChange.Kind.SET));
    }

    @Test
    void reportsKeysDroppedByResetAsExpired() throws Exception {
        ClusterView view = node.follow();
        node.publish(Samples.joined(1, B));
        node.publish(Samples.keys(2, B, Samples.set("gone", "1", 1), Samples.set("kept", "2", 2)));
        node.assertCatchesUp(view);
        List<KeyEvent> reported = Collections.synchronizedList(new ArrayList<>());
        view.onKeys("", reported::add);

        node.publish(new KeysPublication(
                3, "c", B, true, 9, 1, List.of(Samples.set("kept", "2", 2), Samples.set("new", "3", 9))));
        node.assertCatchesUp(view);

        assertThat(reported)
                .containsExactly(
                        new KeyEvent(B, "gone", "1", 1, KeyChange.Kind.EXPIRED),
                        new KeyEvent(B, "new", "3", 9, KeyChange.Kind.SET));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void reportsTheExpiryOfAValueButNotOfATombstone(boolean isReset, boolean isSkipped) {
        List<KeyEvent> reported = new CopyOnWriteArrayList<>();
        ClusterView view = watchAfterADeletion(reported);
        List<KeyChange> expired = List.of(
                new KeyChange("ttl", "", 1, KeyChange.Kind.EXPIRED),
                new KeyChange("deleted", "", 2, KeyChange.Kind.EXPIRED));
        KeysPublication collection = new KeysPublication(3, "c", B, isReset, 2, 2, isReset ? List.of() : expired);

        if (isSkipped) {
            node.miss(collection);
        } else {
            node.publish(collection);
        }
        node.publish(Samples.keys(4, A, Samples.set("last", "", 1)));
        node.assertCatchesUp(view);

        assertThat(reported)
                .extracting(event -> event.key() + " " + event.kind())
                .containsExactlyInAnyOrder("ttl EXPIRED", "last SET");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void doesNotRepeatADeletionAfterANewTransfer(boolean tombstoneReturns) {
        List<KeyEvent> reported = new CopyOnWriteArrayList<>();
        ClusterView view = watchAfterADeletion(reported);
        KeyChange last = Samples.set("last", "", 3);

        node.miss(Samples.removed(3, B));
        node.miss(Samples.joined(4, B));
        node.publish(Samples.keys(5, B, WITH_TTL));
        node.assertCatchesUp(view);
        node.publish(tombstoneReturns ? Samples.keys(6, B, DELETION, last) : Samples.keys(6, B, last));
        node.assertCatchesUp(view);

        assertThat(reported).extracting(KeyEvent::key).containsExactly("last");
    }

    private ClusterView watchAfterADeletion(List<KeyEvent> reported) {
        ClusterView view = node.follow();
        node.publish(Samples.joined(1, B));
        node.publish(Samples.keys(2, B, WITH_TTL, DELETION));
        node.assertCatchesUp(view);
        view.onKeys("", reported::add);
        return view;
    }

    @Test
    void reportsNoDeletionIfItSkipsIntoTheTransferOfARejoinedMember() {
        ClusterView view = node.follow();
        node.publish(Samples.joined(1, B));
        node.publish(Samples.keys(2, B, Samples.set("x", "1", 1), Samples.set("y", "2", 2)));
        node.assertCatchesUp(view);
        List<KeyEvent> reported = Collections.synchronizedList(new ArrayList<>());
        view.onKeys("", reported::add);

        node.miss(Samples.removed(3, B));
        node.miss(Samples.joined(4, B));
        node.publish(Samples.keys(5, B, Samples.set("x", "1", 1)));
        node.assertCatchesUp(view);
        List<KeyEvent> reportedLate = Collections.synchronizedList(new ArrayList<>());
        view.onKeys("", reportedLate::add);
        node.publish(Samples.keys(6, B, Samples.set("y", "2", 2), Samples.set("z", "3", 3)));
        node.assertCatchesUp(view);

        assertThat(reported).extracting(KeyEvent::key).containsExactly("z");
        assertThat(reportedLate).extracting(KeyEvent::key).containsExactly("y", "z");
    }

    @Test
    @Timeout(120)
    void handlersConvergeDespiteMissedPublications() throws Exception {
        long randomSeed = RandomSeed.get();
        ClusterView view = node.follow();
        EventReplica reported = new EventReplica(view.current());
        view.onMembers(reported::members);
        view.onKeys("", reported::key);

        node.publishAtRandom(new Random(randomSeed), 500);
        node.assertCatchesUp(view);

        EventReplica expected = new EventReplica(node.actual);
        assertThat(reported.states).as("random seed %d", randomSeed).isEqualTo(expected.states);
        assertThat(reported.values).as("random seed %d", randomSeed).isEqualTo(expected.values);
    }

    /** A replica of the cluster state that is built only from handler events. */
    private static final class EventReplica {
        private final Map<NodeIdentity, MemberState> states = new TreeMap<>();
        private final Map<NodeIdentity, Map<String, String>> values = new TreeMap<>();

        private EventReplica(ClusterPicture start) {
            for (MemberPicture member : start.members()) {
                states.put(member.identity(), member.state());
                Map<String, String> visible = new TreeMap<>();
                values.put(member.identity(), visible);
                member.entries().stream()
                        .filter(entry -> entry.status() != EntryStatus.TOMBSTONE)
                        .forEach(entry -> visible.put(entry.key(), entry.value()));
            }
        }

        private void members(MembersPublication change) {
            for (NodeIdentity joined : change.joined()) {
                if (states.putIfAbsent(joined, MemberState.DEAD) == null) {
                    values.put(joined, new TreeMap<>());
                }
            }
            change.alive().forEach(member -> states.replace(member, MemberState.LIVE));
            change.dead().forEach(member -> states.replace(member, MemberState.DEAD));
            change.left().forEach(member -> states.replace(member, MemberState.LEFT));
            states.keySet().removeAll(change.removed());
            values.keySet().removeAll(change.removed());
        }

        private void key(KeyEvent event) {
            Map<String, String> keys = values.get(event.member());
            if (keys == null) {
                return; // the snapshot also ignores keys of unknown members
            }
            if (event.isSet()) {
                keys.put(event.key(), event.value());
            } else {
                keys.remove(event.key());
            }
        }
    }

    @Test
    void continuesWhenHandlersThrow() throws Exception {
        ClusterView view = node.follow();
        LinkedBlockingQueue<Throwable> thrown = new LinkedBlockingQueue<>();
        node.vertx.exceptionHandler(thrown::add);
        List<Object> reported = Collections.synchronizedList(new ArrayList<>());
        view.onPublication(publication -> {
            throw new IllegalStateException("publication");
        });
        view.onPublication(reported::add);
        view.onKeys("", event -> {
            throw new AssertionError("key");
        });
        view.await(
                        picture -> {
                            throw new IllegalStateException("condition");
                        },
                        Duration.ofSeconds(Waiting.TIMEOUT_SECONDS))
                .onFailure(reported::add);
        view.await(picture -> picture.sequence() == 1, Duration.ofSeconds(Waiting.TIMEOUT_SECONDS))
                .onSuccess(picture -> {
                    throw new IllegalStateException("waiter");
                });
        node.publish(Samples.keys(1, A, Samples.set("x", "1", 1), Samples.set("y", "2", 2)));
        node.assertCatchesUp(view);

        List<String> messages = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            messages.add(String.valueOf(thrown.poll(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS)));
        }
        assertThat(messages)
                .containsExactlyInAnyOrder(
                        "java.lang.IllegalStateException: publication",
                        "java.lang.AssertionError: key",
                        "java.lang.AssertionError: key",
                        "java.lang.IllegalStateException: waiter");
        assertThat(reported).hasSize(2);
    }

    @Test
    void doesNotCallRemovedHandlers() throws Exception {
        ClusterView view = node.follow();
        List<Object> reported = Collections.synchronizedList(new ArrayList<>());
        List<Registration> registrations = List.of(
                view.onPublication(reported::add),
                view.onReset(reported::add),
                view.onMembers(reported::add),
                view.onKeys("", reported::add),
                view.onChange(reported::add));
        registrations.forEach(Registration::close);
        registrations.forEach(Registration::close);
        node.publish(Samples.joined(1, B));
        node.miss(Samples.removed(2, B));
        node.publish(Samples.joined(3, B));
        node.assertCatchesUp(view);
        assertThat(reported).isEmpty();
    }

    @Test
    void handlerCanRemoveItselfWithinPublication() throws Exception {
        ClusterView view = node.follow();
        List<KeyEvent> reported = Collections.synchronizedList(new ArrayList<>());
        Registration[] own = new Registration[1];
        own[0] = view.onKeys("", event -> {
            reported.add(event);
            own[0].close();
        });
        node.publish(Samples.keys(1, A, Samples.set("x", "1", 1), Samples.set("y", "2", 2)));
        node.assertCatchesUp(view);
        assertThat(reported).hasSize(1);
    }

    @Test
    void aHandlerThatBlocksDelaysNoOtherView() throws Exception {
        ClusterView quick = node.follow();
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch blocked = new CountDownLatch(1);
        List<Long> seen = Collections.synchronizedList(new ArrayList<>());
        BlockingViewer viewer = new BlockingViewer(entered, blocked, seen);
        Future<String> deployed =
                node.vertx.deployVerticle(viewer, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER));
        Waiting.result(deployed);

        node.publish(Samples.joined(1, B));
        assertThat(entered.await(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        node.publish(Samples.removed(2, B));
        node.publish(Samples.joined(3, B));
        node.assertCatchesUp(quick);
        assertThat(seen).containsExactly(1L);

        blocked.countDown();
        node.assertCatchesUp(Waiting.result(viewer.view.future()));
        assertThat(seen).containsExactly(1L, 2L, 3L);
    }

    @ParameterizedTest
    @CsvSource({"WORKER, 40000, 1", "EVENT_LOOP, 40000, 1", "WORKER, 700, 60000"})
    void aBlockedViewSkipsToTheLatestSnapshot(ThreadingModel model, long last, int valueLength) throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch blocked = new CountDownLatch(1);
        List<Long> seen = Collections.synchronizedList(new ArrayList<>());
        BlockingViewer viewer = new BlockingViewer(entered, blocked, seen);
        Waiting.result(node.vertx.deployVerticle(viewer, new DeploymentOptions().setThreadingModel(model)));
        ClusterView view = Waiting.result(viewer.view.future());
        List<KeyEvent> reported = Collections.synchronizedList(new ArrayList<>());
        view.onKeys("", reported::add);
        node.publish(Samples.joined(1, B));
        assertThat(entered.await(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();

        String value = "v".repeat(valueLength);
        for (long sequence = 2; sequence <= last; sequence++) {
            node.publish(Samples.keys(sequence, B, Samples.set("k", value, sequence)));
        }
        blocked.countDown();

        node.assertCatchesUp(view);
        assertThat(seen).containsExactly(1L, last);
        assertThat(reported).extracting(KeyEvent::version).containsExactly(last);
    }

    @Test
    void aSlowViewSkipsAThousandSmallChanges() throws Exception {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch blocked = new CountDownLatch(1);
        List<Long> seen = Collections.synchronizedList(new ArrayList<>());
        BlockingViewer viewer = new BlockingViewer(entered, blocked, seen);
        Waiting.result(
                node.vertx.deployVerticle(viewer, new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
        ClusterView view = Waiting.result(viewer.view.future());
        node.publish(Samples.joined(1, B));
        assertThat(entered.await(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();

        for (long sequence = 2; sequence <= 1_001; sequence++) {
            node.publish(Samples.keys(sequence, B, Samples.set("k", "v", sequence)));
        }
        node.vertx.setTimer(1_100, slow -> blocked.countDown());

        node.assertCatchesUp(view);
        assertThat(seen).containsExactly(1L, 1_001L);
    }

    /** A verticle that blocks when it receives its first snapshot. */
    private static final class BlockingViewer extends VerticleBase {
        private final Promise<ClusterView> view = Promise.promise();
        private final CountDownLatch entered;
        private final CountDownLatch blocked;
        private final List<Long> seen;

        private BlockingViewer(CountDownLatch entered, CountDownLatch blocked, List<Long> seen) {
            this.entered = entered;
            this.blocked = blocked;
            this.seen = seen;
        }

        @Override
        public Future<?> start() {
            return ClusterView.follow(vertx, "gossip").onSuccess(followed -> {
                followed.onChange(this::look);
                view.complete(followed);
            });
        }

        private void look(ClusterPicture picture) {
            seen.add(picture.sequence());
            entered.countDown();
            try {
                assertThat(blocked.await(Waiting.TIMEOUT_SECONDS, TimeUnit.SECONDS))
                        .isTrue();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Test
    void callsHandlersOnTheContextOnWhichTheViewWasCreated() throws Exception {
        Context context = node.vertx.getOrCreateContext();
        Promise<ClusterView> created = Promise.promise();
        context.runOnContext(nothing -> ClusterView.follow(node.vertx, "gossip").onComplete(created));
        ClusterView view = Waiting.result(created.future());
        Promise<Thread> handler = Promise.promise();
        Promise<Thread> waiter = Promise.promise();
        Promise<Thread> expected = Promise.promise();
        view.onKeys("x", event -> handler.complete(Thread.currentThread()));
        view.await(picture -> picture.sequence() == 1, Duration.ofSeconds(Waiting.TIMEOUT_SECONDS))
                .onSuccess(picture -> waiter.complete(Thread.currentThread()));
        context.runOnContext(nothing -> expected.complete(Thread.currentThread()));
        node.publish(Samples.keys(1, A, Samples.set("x", "1", 1)));
        assertThat(Waiting.result(handler.future())).isSameAs(Waiting.result(expected.future()));
        assertThat(Waiting.result(waiter.future())).isSameAs(Waiting.result(expected.future()));
    }
}
