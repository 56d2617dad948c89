/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import static java.time.Duration.ofSeconds;

import io.gossip.cluster.internal.maps.store.VersionVector;
import io.gossip.cluster.internal.maps.store.VersionedMapEntry;
import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyMutation;
import io.gossip.explorer.scenario.Scenario;
import io.gossip.explorer.scenario.Trait;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.kernel.Machine;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import io.microraft.impl.state.RaftState;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/**
 * Forms the cluster of an {@linkplain Trait#OLD old} scenario, and gives its members the numbers and tables that years would leave.
 *
 * <p>It does so before the first client and the first fault, because only a cluster at rest can jump to a state that it could also have
 * reached by itself. Members that start later are new processes, and learn of the past through the protocols and their disks.
 */
final class Past {
    /** The member list is full at this size. The default would cost most of a run's time. */
    static final int MAX_MEMBERS = 64;

    /** The last is also a multiple of MicroRaft's snapshot interval. */
    private static final List<Long> BOUNDARIES = List.of(1L << 31, 1L << 32, 10_000_000_000L);

    /** A term is an {@code int}, so it must not reach its boundary. */
    private static final int TERM = Integer.MAX_VALUE - 100_000;

    private static final long FOUNDED_MILLIS =
            Machine.EPOCH_MILLIS - Duration.ofDays(1_000).toMillis();

    private final Simulation simulation;
    private final Scenario scenario;
    private final Cluster cluster;
    private final SplittableRandom random;

    Past(Simulation simulation, Scenario scenario, Cluster cluster) {
        this.simulation = simulation;
        this.scenario = scenario;
        this.cluster = cluster;
        this.random = simulation.random("past");
    }

    void create() {
        for (int member = 1; member <= scenario.size(); member++) {
            start(member);
        }
        simulation.await(() -> cluster.serving().size() == scenario.size());
        atAll((member, access) -> {
            Fields.call(registry(member).self, "maxVersion", belowBoundary(20));
            access.set("past", "written many times");
            addWriters(member.replica().writers());
            addRemovedMembers(member);
            addDepartedMembers(member, access);
        });
        simulation.sleep(ofSeconds(5));
        if (scenario.hasConsistentData()) {
            ageGroup();
        }
    }

    /** Nobody may see a heartbeat from before the jump, or the jump would look like a forgery. */
    private void start(int number) {
        Fault unheard = simulation.network().partition(List.of(cluster.host(number)));
        cluster.start(number, false);
        Application member = cluster.process(number).orElseThrow();
        simulation.await(() -> member.replica().node() != null);
        registry(member).self.heartbeat(belowBoundary(1_000));
        unheard.end();
    }

    private static void addWriters(VersionVector seen) {
        for (int origin = 1; origin <= VersionVector.MAX_ORIGINS; origin++) {
            seen.advance(origin, VersionedMapEntry.nextTimestamp(0, FOUNDED_MILLIS + origin));
        }
    }

    private static void addRemovedMembers(Application member) {
        MemberLifecycleRegistry registry = registry(member);
        int inTable = (int) Fields.get(NodeInternals.of(node(member)).members(), "MAX_REMOVED");
        for (int age = registry.config().deadNodeMemory(); age > 0; age--) {
            if (age > inTable) {
                registry.deadNodes.remember(former(MAX_MEMBERS + age), 1);
            } else {
                Fields.call(registry, "remove", admit(member, former(MAX_MEMBERS + age)), 0L);
            }
        }
    }

    private static void addDepartedMembers(Application member, ClusterAccess access) {
        List<KeyMutation> keys = List.of(new KeyMutation(ReservedKeys.STATE, ReservedKeys.LEAVING, 1, EntryStatus.SET));
        for (int age = 1; !registry(member).isFull(); age++) {
            if (registry(member).find(former(age)) == null) {
                admit(member, former(age));
            }
            access.resetNodeStateIfUpdate(former(age), keys, 1, 0);
        }
    }

    private static TrackedMember admit(Application member, NodeIdentity former) {
        long nowNanos = ((Machine) Fields.get(member.member().host(), "machine")).nanoTime();
        return registry(member).admit(former, TrackedMember.Origin.VERIFIED, 1, nowNanos);
    }

    private static NodeIdentity former(int age) {
        return new NodeIdentity("former-" + age, 1_000_000L - age, GossipAddress.parse("198.18.0.1:" + age));
    }

    private void ageGroup() {
        simulation.await(this::isGroupAtRest);
        long index = belowBoundary(300);
        simulation.timeline().note("skip to entry " + index + " of term " + TERM);
        atAll((member, access) -> {
            Object window = Fields.get(node(member).group().orElseThrow(), "member", "client", "window");
            Fields.set(window, "nextNumber", belowBoundary(100));
            RaftProbe.of(node(member)).ifPresent(raft -> raft.skipTo(TERM, index));
        });
        simulation.await(() -> replicas().stream().allMatch(replica -> replica.commitIndex() > index));
        simulation.sleep(ofSeconds(1));
    }

    private boolean isGroupAtRest() {
        List<RaftState> replicas = replicas();
        return !replicas.isEmpty()
                && replicas.stream()
                        .allMatch(replica -> replica.leader() != null
                                && replica.votingMemberCount() == replicas.size()
                                && replica.lastApplied() == replicas.get(0).lastApplied()
                                && replica.lastApplied() == replica.log().lastLogOrSnapshotIndex());
    }

    private List<RaftState> replicas() {
        return cluster.running().stream()
                .flatMap(member -> RaftProbe.of(node(member)).stream())
                .map(RaftProbe::state)
                .toList();
    }

    /** {@return a number that crosses a boundary within that many steps} */
    private long belowBoundary(int steps) {
        return BOUNDARIES.get(random.nextInt(BOUNDARIES.size())) - random.nextInt(1, steps);
    }

    /** Runs a change on the event loops of all nodes. They wake sooner than a packet can travel. */
    private void atAll(BiConsumer<Application, ClusterAccess> change) {
        simulation.await(Future.all(cluster.running().stream()
                .map(member -> node(member).withState(access -> {
                    change.accept(member, access);
                    return member;
                }))
                .toList()));
    }

    private static GossipNode node(Application member) {
        return Objects.requireNonNull(member.replica().node());
    }

    private static MemberLifecycleRegistry registry(Application member) {
        return (MemberLifecycleRegistry) Fields.get(node(member), "driver", "engine", "members");
    }
}
