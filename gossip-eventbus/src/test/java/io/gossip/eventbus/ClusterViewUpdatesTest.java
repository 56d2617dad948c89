/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static io.gossip.eventbus.Samples.A;
import static io.gossip.eventbus.Samples.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterSnapshot;
import io.gossip.eventbus.internal.inprocess.InProcessSnapshotPublisher;
import io.gossip.testkit.RandomSeed;
import io.gossip.testkit.Waiting;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how a view follows scripted publications. */
class ClusterViewUpdatesTest {
    private final ScriptedNode node = new ScriptedNode();

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void allViewsShareOneSnapshotObject() {
        ClusterView one = node.follow();
        ClusterView other = node.follow();

        node.publish(Samples.joined(1, B));
        node.assertCatchesUp(one);
        node.assertCatchesUp(other);

        assertThat(one.current()).isSameAs(other.current());
    }

    @Test
    void reportsEachPublicationInOrder() {
        ClusterView view = node.follow();
        List<Long> sequences = Collections.synchronizedList(new ArrayList<>());
        view.onPublication(publication -> sequences.add(publication.sequence()));

        node.publish(Samples.joined(1, B));
        node.publish(Samples.keys(2, B, Samples.set("x", "1", 1)));
        node.publish(Samples.removed(3, B));
        node.publish(Samples.keys(4, A, Samples.set("y", "2", 2)));

        node.assertCatchesUp(view);
        assertThat(sequences).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void resetsWhenPublicationIsMissed() {
        ClusterView view = node.follow();
        Promise<ClusterPicture> reset = Promise.promise();
        view.onReset(reset::tryComplete);

        node.publish(Samples.joined(1, B));
        node.miss(Samples.keys(2, B, Samples.set("x", "1", 1)));
        node.publish(Samples.keys(3, B, Samples.set("z", "2", 2)));

        node.assertCatchesUp(view);
        assertThat(Waiting.result(reset.future())).isSameAs(node.actual);
        node.publish(Samples.removed(4, B));
        node.assertCatchesUp(view);
    }

    @Test
    void followsReplacementMember() {
        ClusterView view = node.follow();
        node.publish(Samples.joined(1, B));
        node.publish(Samples.keys(2, B, Samples.set("x", "1", 1)));
        node.assertCatchesUp(view);

        node.restart(ClusterPicture.of(1, new ClusterSnapshot("c", B, List.of(), List.of())));

        node.assertCatchesUp(view);
        assertThat(view.current().self()).isEqualTo(B);
    }

    @Test
    void reportsALiveMemberAsDeadIfTheViewSkippedItsEnd() {
        ClusterView view = node.follow();
        node.publish(Samples.joined(1, B));
        node.assertCatchesUp(view);
        Promise<MembersPublication> reported = Promise.promise();
        view.onMembers(reported::tryComplete);

        node.miss(Samples.removed(2, B));
        node.publish(Samples.keys(3, A, Samples.set("x", "1", 2)));

        MembersPublication change = Waiting.result(reported.future());
        assertThat(change.dead()).containsExactly(B);
        assertThat(change.removed()).containsExactly(B);
    }

    @Test
    void ignoresLateUpdatesOfAReplacedMember() {
        ClusterView view = node.follow();
        List<Long> sequences = Collections.synchronizedList(new ArrayList<>());
        view.onChange(picture -> sequences.add(picture.sequence()));
        InProcessSnapshotPublisher replaced = node.publisher();
        node.restart(Samples.alone(10));

        replaced.apply(Samples.joined(1, B));
        node.publish(Samples.keys(11, A, Samples.set("x", "1", 2)));

        node.assertCatchesUp(view);
        assertThat(sequences).containsExactly(10L, 11L);
    }

    @Test
    void stopsUpdatingWhenClosed() {
        ClusterView view = node.follow();
        ClusterPicture last = view.current();
        Waiting.result(view.close());
        Waiting.result(view.close());
        node.publish(Samples.joined(1, B));
        Promise<Void> delivered = Promise.promise();
        node.vertx.eventBus().localConsumer("after", message -> delivered.complete());
        node.vertx.eventBus().publish("after", "");
        Waiting.result(delivered.future());
        assertThat(view.current()).isSameAs(last);
    }

    @Test
    void mayBeClosedAfterItsVertx() {
        ClusterView view = node.follow();
        Waiting.result(node.vertx.close());
        Waiting.result(view.close());
    }

    @Test
    @Timeout(120)
    void convergesDespiteMissedPublications() {
        long randomSeed = RandomSeed.get();
        ClusterView view = node.follow();
        node.publishAtRandom(new Random(randomSeed), 500);
        Views.until(view, picture -> picture.sequence() == node.actual.sequence());
        assertThat(Samples.describe(view.current()))
                .as("random seed %d", randomSeed)
                .isEqualTo(Samples.describe(node.actual));
    }
}
