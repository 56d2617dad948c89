/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.testkit.RandomSeed;
import io.gossip.testkit.Waiting;
import io.gossip.transport.GossipNode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests views under churn. Members write, crash, leave and rejoin, and the observed member also restarts. At each
 * sequence number at which the node is queried, every view must have had the same snapshot. Its membership events must
 * add up to its live members. Both hold whatever the failure detector decides, and however the threads are scheduled.
 *
 * <p>The default is 600 rounds of 20 ms, which equals ten minutes at the default gossip interval. Set
 * {@code -Dgossip.followSeconds=600} to run for ten minutes of real time.
 */
@Tag("slow")
class ClusterViewChurnTest {
    private static final int MEMBERS = 5;
    private static final long FOLLOW_SECONDS = Long.getLong("gossip.followSeconds", 12);
    private static final int FOLLOWED_PORT = 7_100;

    private final long randomSeed = RandomSeed.get();
    private final Random random = new Random(randomSeed);
    private final InMemoryCluster cluster = new InMemoryCluster(randomSeed);
    private final Map<Integer, GossipNode> running = new HashMap<>();
    private final Counts counts = new Counts();
    private @Nullable ClusterPicture last;
    private long generation;

    /** Counts the operations, so that the output shows what the run covered. */
    private static final class Counts {
        private int operations;
        private int kills;
        private int leaves;
        private int starts;
        private int restartsOfTheFollowed;
        private int checks;
        private long sequences;
        private boolean late;
        private final AtomicInteger resets = new AtomicInteger();

        /** Returns whether the run covered enough. On a busy machine, the time can be up before that. */
        private boolean areEnough() {
            return kills > 0 && leaves > 0 && restartsOfTheFollowed > 0 && checks >= 100;
        }

        /** Returns whether a rare event must be forced, because the time is up and it has not occurred. */
        private boolean isMissing(int count) {
            return late && count == 0;
        }

        @Override
        public String toString() {
            return operations + " operations, " + kills + " kills, " + leaves + " leaves, " + starts + " starts, "
                    + restartsOfTheFollowed + " restarts of the followed member, " + sequences + " publications, "
                    + resets + " resets, " + checks + " snapshots compared";
        }
    }

    /** Records the snapshots of one view by generation and sequence number until they are compared. */
    private static final class Recorder {
        private record At(long generation, long sequence) implements Comparable<At> {
            @Override
            public int compareTo(At other) {
                int order = Long.compare(generation, other.generation);
                return order != 0 ? order : Long.compare(sequence, other.sequence);
            }
        }

        private final ClusterView view;
        private final Set<NodeIdentity> live;
        private final ConcurrentSkipListMap<At, ClusterPicture> snapshots = new ConcurrentSkipListMap<>();

        private Recorder(ClusterView view, Counts counts) {
            this.view = view;
            live = Views.liveByEvents(view);
            view.onChange(this::record);
            view.onReset(picture -> counts.resets.incrementAndGet());
            record(view.current());
        }

        private void record(ClusterPicture picture) {
            snapshots.put(at(picture), picture);
        }

        private ClusterPicture at(ClusterPicture actual, long seed) {
            At at = at(actual);
            Views.until(view, picture -> {
                assertThat(picture.liveMembers())
                        .as("random seed %d: live members by snapshot and by events", seed)
                        .extracting(MemberPicture::identity)
                        .containsExactlyInAnyOrderElementsOf(live);
                return at(picture).compareTo(at) >= 0;
            });
            ClusterPicture then = snapshots.get(at);
            if (then == null) {
                throw new AssertionError("random seed " + seed + ": the view never was at " + at + ", but at "
                        + snapshots.lowerKey(at) + " and " + snapshots.higherKey(at));
            }
            snapshots.headMap(at).clear();
            return then;
        }

        private static At at(ClusterPicture picture) {
            return new At(picture.self().generation(), picture.sequence());
        }
    }

    @Test
    @Timeout(900)
    void everyViewEqualsTheNodeAtEverySequence() {
        System.out.println("ClusterViewChurnTest: random seed " + randomSeed + ", " + FOLLOW_SECONDS + " s");
        cluster.network.loss(0.05).reordering(0.1);
        String followed = cluster.deploy(followedOptions());
        List<Recorder> recorders = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            recorders.add(new Recorder(cluster.view("followed"), counts));
        }
        long end = System.nanoTime() + Duration.ofSeconds(FOLLOW_SECONDS).toNanos();
        while (System.nanoTime() - end < 0 || !counts.areEnough()) {
            counts.late = System.nanoTime() - end >= 0;
            if (random.nextInt(2_000) == 0 || counts.isMissing(counts.restartsOfTheFollowed)) {
                Waiting.result(cluster.vertx.undeploy(followed));
                followed = cluster.deploy(followedOptions());
                counts.restartsOfTheFollowed++;
            }
            operate();
            if (random.nextInt(4) == 0) {
                compare(recorders);
            }
        }
        compare(recorders);
    }

    @AfterEach
    void close() {
        running.values().forEach(node -> Waiting.result(node.abort()));
        cluster.close();
        System.out.println("ClusterViewChurnTest: " + counts);
    }

    private void compare(List<Recorder> recorders) {
        ClusterPicture actual = cluster.engineSnapshot("followed");
        counts.sequences += actual.sequence() - lastSequence(actual);
        last = actual;
        List<String> expected = Samples.describe(actual);
        for (Recorder recorder : recorders) {
            assertThat(Samples.describe(recorder.at(actual, randomSeed)))
                    .as("random seed %d, sequence %d", randomSeed, actual.sequence())
                    .isEqualTo(expected);
            counts.checks++;
        }
    }

    private long lastSequence(ClusterPicture actual) {
        return last != null && last.self().equals(actual.self()) ? last.sequence() : 0;
    }

    private void operate() {
        counts.operations++;
        int member = random.nextInt(MEMBERS);
        @Nullable GossipNode node = running.get(member);
        if (node == null) {
            running.put(member, start(member));
            counts.starts++;
        } else if (random.nextInt(150) == 0 || counts.isMissing(counts.kills)) {
            running.remove(member);
            Waiting.result(node.abort()); // without a graceful leave
            counts.kills++;
        } else if (random.nextInt(400) == 0 || counts.isMissing(counts.leaves)) {
            running.remove(member);
            Waiting.result(node.close());
            counts.leaves++;
        } else {
            write(node);
        }
    }

    private GossipNode start(int member) {
        Future<GossipNode> started = GossipNode.start(
                cluster.vertx,
                options("m" + member, 7_001 + member).getNode(),
                Map.of("started", "" + counts.operations),
                cluster.network.transport());
        return Waiting.result(started);
    }

    private void write(GossipNode node) {
        String key = "k" + random.nextInt(40);
        Function<ClusterAccess, Object> write = switch (random.nextInt(7)) {
            case 0 -> access -> access.delete(key);
            case 1 -> access -> access.deleteAfterTtl(key);
            case 2 -> access -> access.setWithTtl(key, "t");
            case 3 -> access -> access.touch(key);
            default -> access -> access.set(key, "v" + counts.operations);
        };
        if (random.nextInt(5) == 0) {
            Waiting.result(cluster.service("followed").set(key, "own" + counts.operations));
        }
        Waiting.result(node.withState(write));
    }

    private GossipOptions followedOptions() {
        return options("followed", FOLLOWED_PORT);
    }

    /** The default generation comes from the wall clock, which can give two quick starts the same one. */
    private GossipOptions options(String name, int port) {
        GossipOptions options = InMemoryCluster.shortTimeoutOptions(name, port);
        options.getNode().setGeneration(++generation);
        return options;
    }
}
