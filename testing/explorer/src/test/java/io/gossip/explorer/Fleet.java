/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.common.internal.status.Health;
import io.gossip.common.status.ClusterManagerStatus.Kind;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.consistent.ConsistentData;
import io.gossip.explorer.run.Tolerance;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.group.GroupStatus;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/** Data members and lite workers in one simulation. By default, the seed name resolves to the running data members. */
final class Fleet {
    static final String SESSIONS = "vertx-web.sessions";
    static final String SEED_NAME = "data.test";

    final Simulation simulation;
    final GossipNodeOptions options =
            new GossipNodeOptions().setExpectedMembers(3).addSeedNode(SEED_NAME + ":7280");
    final List<Member> data = new ArrayList<>();
    final List<Member> workers = new ArrayList<>();
    private int hosts;

    private Fleet(Simulation simulation) {
        this.simulation = simulation;
        simulation
                .nameServer()
                .put(
                        SEED_NAME,
                        () -> data.stream()
                                .filter(member -> !member.hasEnded())
                                .map(Member::host)
                                .toList());
    }

    static void run(long randomSeed, Consumer<Fleet> body) {
        Simulation.run(randomSeed, simulation -> body.accept(new Fleet(simulation)));
    }

    /** Runs twice: with the default settings, and with {@link Tolerance#NONE}. */
    static void runWithBothDefaults(long randomSeed, Consumer<Fleet> body) {
        run(randomSeed, body);
        run(randomSeed, fleet -> {
            Tolerance.NONE.applyTo(fleet.options);
            body.accept(fleet);
        });
    }

    /** Adds members, and lets the cluster settle. */
    void start(int dataMembers, int liteMembers) {
        for (int i = 0; i < dataMembers; i++) {
            data.add(launch(newHost("data")));
        }
        data.forEach(member -> simulation.await(member.ready()));
        for (int i = 0; i < liteMembers; i++) {
            simulation.await(addWorker().ready());
        }
        simulation.sleep(ofSeconds(8));
    }

    Host newHost(String role) {
        return simulation.addHost(role + "-" + ++hosts);
    }

    Member launch(Host host) {
        return host.start(new GossipNodeOptions(options).setNodeId(host.toString()));
    }

    Member addWorker() {
        Host host = newHost("worker");
        Member worker = host.start(
                new GossipNodeOptions(options).setNodeId(host.toString()).setLiteMember(true));
        workers.add(worker);
        return worker;
    }

    <T> T at(Member member, Function<Vertx, Future<T>> code) {
        return simulation.await(member.call(code));
    }

    <T> Throwable failureAt(Member member, Function<Vertx, Future<T>> code) {
        Future<T> result = member.call(code);
        simulation.await(result::isComplete);
        assertThat(result.failed()).as("has failed: %s", result).isTrue();
        return result.cause();
    }

    long increment(Member member) {
        return at(member, vertx -> vertx.sharedData().getCounter("invoice").compose(Counter::incrementAndGet));
    }

    void put(Member member, String map, String key) {
        at(
                member,
                vertx -> vertx.sharedData().getAsyncMap(map).compose(entries -> entries.put(key, "x".repeat(1_000))));
    }

    int size(Member member, String map) {
        return at(member, vertx -> vertx.sharedData().getAsyncMap(map).compose(AsyncMap::size));
    }

    GroupStatus group(Member member) {
        return at(member, vertx -> ConsistentData.of(vertx).status());
    }

    List<Kind> problems(Member member) {
        return Health.problems(Objects.requireNonNull(member.node())).stream()
                .map(Problem::kind)
                .toList();
    }
}
