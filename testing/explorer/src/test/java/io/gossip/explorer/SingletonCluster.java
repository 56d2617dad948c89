/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.gossip.consistent.ClusterSingleton;
import io.gossip.consistent.ConsistentData;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.group.GroupStatus;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Members with consistent data and default settings, and the record of their singletons' instances. */
final class SingletonCluster {
    final List<Member> members = new ArrayList<>();
    final List<Run> runs = new ArrayList<>();
    private final Simulation simulation;
    private final int size;
    private final int singletons;
    private final GossipNodeOptions options;

    /** One instance of a singleton. */
    final class Run extends VerticleBase {
        final Member member;
        final long token;
        boolean isStopped;

        Run(Member member, long token) {
            this.member = member;
            this.token = token;
        }

        @Override
        public Future<?> start() {
            runs.add(this);
            return Future.succeededFuture();
        }

        @Override
        public Future<?> stop() {
            isStopped = true;
            return Future.succeededFuture();
        }
    }

    /** Starts the members, and waits for their Raft group. */
    SingletonCluster(Simulation simulation, int size, int singletons) {
        this(simulation, size, singletons, new GossipNodeOptions());
    }

    SingletonCluster(Simulation simulation, int size, int singletons, GossipNodeOptions options) {
        this.options = options;
        this.simulation = simulation;
        this.size = size;
        this.singletons = singletons;
        for (int i = 0; i < size; i++) {
            start();
        }
        Member first = members.get(0);
        simulation.await(first.call(
                vertx -> data(first).compose(data -> data.counter("ready").get())));
    }

    /** Starts a member on a new host, and waits until it is ready. */
    Member start() {
        Host host = simulation.addHost("m" + members.size());
        List<String> seeds = members.isEmpty()
                ? List.of(host.gossipAddress())
                : members.stream()
                        .filter(member -> !member.hasEnded())
                        .map(member -> member.host().gossipAddress())
                        .toList();
        Member member = host.start(new GossipNodeOptions(options)
                .setNodeId(host.toString())
                .setSeedNodes(seeds)
                .setExpectedMembers(size));
        members.add(member);
        simulation.await(member.ready());
        return member;
    }

    /** Makes a member a candidate for all singletons. */
    void deploy(Member member) {
        deploy(member, UnaryOperator.identity());
    }

    void deploy(Member member, UnaryOperator<ClusterSingleton> settings) {
        simulation.await(member.call(vertx -> data(member)
                .compose(data -> Future.all(IntStream.range(0, singletons)
                        .mapToObj(number -> vertx.deployVerticle(settings.apply(
                                new ClusterSingleton(data, "job-" + number, token -> new Run(member, token)))))
                        .toList()))));
    }

    List<Run> running() {
        return runs.stream()
                .filter(run -> !run.isStopped && !run.member.hasEnded())
                .toList();
    }

    GroupStatus status(Member member) {
        return simulation.await(member.call(vertx -> data(member).compose(ConsistentData::status)));
    }

    Member leader() {
        return members.stream()
                .filter(member -> !member.hasEnded()
                        && member.host().toString().equals(status(member).leader()))
                .findFirst()
                .orElseThrow();
    }

    Member follower() {
        Member leader = leader();
        return members.stream().filter(member -> member != leader).findFirst().orElseThrow();
    }

    static Future<ConsistentData> data(Member member) {
        return ConsistentData.join(Objects.requireNonNull(member.node()));
    }
}
