/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.web.FakeNode;
import io.gossip.web.WebFixture;
import io.gossip.web.internal.rendering.EntityTag;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DataTagsTest {
    private static final EntityTag LOOP = new EntityTag("loop");
    private static final EntityTag WORKER = new EntityTag("worker");

    private final Vertx vertx = Vertx.vertx();
    private final DataTags tags = new DataTags(vertx);
    private final ClusterPicture picture = ClusterPicture.of(
            0,
            new ClusterSnapshot(
                    "c", FakeNode.SELF, List.of(FakeNode.member(FakeNode.SELF, MemberState.LIVE, 1)), List.of()));

    @AfterEach
    void close() {
        WebFixture.await(vertx.close());
    }

    @Test
    void leavesLargeSelectionsToWorkers() {
        assertThat(threadsOf(2, false)).containsOnly(WORKER);
    }

    @Test
    void computesOnlyAFewSmallSelectionsOfASnapshotOnTheEventLoop() {
        List<EntityTag> threads = threadsOf(100, true);

        assertThat(threads).startsWith(LOOP);
        assertThat(threads.subList(10, 100)).containsOnly(WORKER);
    }

    private List<EntityTag> threadsOf(int selections, boolean small) {
        Promise<List<EntityTag>> threads = Promise.promise();
        vertx.runOnContext(nothing -> {
            List<Future<EntityTag>> asked = IntStream.range(0, selections)
                    .mapToObj(id -> tags.of(picture, selection(id, small)))
                    .toList();
            Future.all(asked).map(all -> all.<EntityTag>list()).onComplete(threads);
        });
        return WebFixture.await(threads.future());
    }

    private static DataSelection selection(int id, boolean small) {
        return new DataSelection(
                List.of(id),
                () -> Context.isOnEventLoopThread() ? LOOP : WORKER,
                () -> Future.failedFuture("not rendered"),
                () -> small);
    }
}
