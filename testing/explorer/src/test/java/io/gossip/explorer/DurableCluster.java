/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.internal.lifecycle.ExitHandover;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Whole members with a {@code consistent-data-dir} and one counter. Each is known by the number of its host, and is named m0, m1 and so on. */
final class DurableCluster {
    static final String DIRECTORY = "/data";
    static final String LOG = DIRECTORY + "/raft.log";

    final Simulation simulation;
    final GossipNodeOptions options = new GossipNodeOptions()
            .setExpectedMembers(3)
            .setConsistentDataDir(DIRECTORY)
            .addSeedNode("members.test:7280");
    private final List<Host> hosts;
    private final Map<Integer, Member> members = new TreeMap<>();

    private DurableCluster(Simulation simulation) {
        this.simulation = simulation;
        hosts = IntStream.range(0, 6).mapToObj(i -> simulation.addHost("m" + i)).toList();
        simulation
                .nameServer()
                .put(
                        "members.test",
                        () -> members.values().stream()
                                .filter(member -> !member.hasEnded())
                                .map(Member::host)
                                .toList());
    }

    static void run(Consumer<DurableCluster> body) {
        run(Long.getLong("gossip.seed", 1), body);
    }

    /** Runs twice: with the default settings, and with {@link Tolerance#NONE}, where a voter that stops leaves the group. */
    static void runWithBothDefaults(Consumer<DurableCluster> body) {
        run(body);
        run(cluster -> {
            Tolerance.NONE.applyTo(cluster.options);
            body.accept(cluster);
        });
    }

    static void run(long seed, Consumer<DurableCluster> body) {
        Simulation.run(seed, simulation -> {
            try {
                body.accept(new DurableCluster(simulation));
                assertThat(simulation.timeline().toString())
                        .doesNotContain("Unexpected exception", "Unhandled exception");
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(failure + "\n" + simulation.timeline(), failure);
            }
        });
    }

    /** Starts the first members, and sets the counter to 5. */
    void form(int size) {
        options.setExpectedMembers(size);
        start(IntStream.range(0, size).toArray());
        awaitVoters(0, Math.min(size, 3));
        assertThat(add(0, 5)).isEqualTo(5);
        sleep(1);
    }

    Host host(int number) {
        return hosts.get(number);
    }

    Member member(int host) {
        return Objects.requireNonNull(members.get(host));
    }

    void start(int... numbers) {
        IntStream.of(numbers).forEach(host -> launch(host, host));
        IntStream.of(numbers).forEach(host -> simulation.await(member(host).ready()));
    }

    /** Starts a process with the node id of any host, and does not wait for it. */
    Member launch(int host, int id) {
        members.put(host, host(host).start(new GossipNodeOptions(options).setNodeId("m" + id)));
        return member(host);
    }

    void stop(int... numbers) {
        IntStream.of(numbers).forEach(host -> simulation.await(member(host).stop()));
    }

    /** Begins the handover of a process that exits; {@return completes when it may end} A simulated process has no shutdown hooks. */
    CompletableFuture<Void> drain(int host) {
        return ExitHandover.of(Objects.requireNonNull(member(host).node()))
                .orElseThrow()
                .run();
    }

    void powerOff(int... numbers) {
        IntStream.of(numbers).forEach(host -> host(host).powerOff());
    }

    <T> Future<T> submit(int host, Function<ConsistentData, Future<T>> code) {
        return member(host).call(vertx -> code.apply(ConsistentData.of(vertx)));
    }

    <T> T call(int host, Function<ConsistentData, Future<T>> code) {
        return simulation.await(submit(host, code));
    }

    GroupStatus status(int host) {
        return GroupAdmin.status(simulation, member(host));
    }

    int leader(int host) {
        await(() -> status(host).trouble() == null);
        return Integer.parseInt(Objects.requireNonNull(status(host).leader()).substring(1, 2));
    }

    /** Waits until the group is available, and returns the counter after an addition. */
    long add(int host, long amount) {
        await(() -> status(host).trouble() == null);
        return call(host, data -> data.counter("counter").addAndGet(amount));
    }

    long counter(int host) {
        return add(host, 0);
    }

    boolean restartGroup(int host) {
        return call(host, data -> data.restart(false));
    }

    /** Waits until the group has this many voters, all of which run. */
    void awaitVoters(int host, int count) {
        await(() -> {
            GroupStatus status = status(host);
            return status.trouble() == null
                    && status.voters().size() == count
                    && status.voters().stream().allMatch(voter -> voter.matches("m[0-9]"));
        });
    }

    List<Kind> problems(int host) {
        return Health.problems(Objects.requireNonNull(member(host).node())).stream()
                .map(Problem::kind)
                .toList();
    }

    boolean isReady(int host) {
        return member(host).ready().succeeded()
                && Health.isReady(
                        Health.problems(Objects.requireNonNull(member(host).node())));
    }

    void await(BooleanSupplier condition) {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            assertThat(i).as("tenths of a second without the condition").isLessThan(250);
            simulation.sleep(ofMillis(100));
        }
    }

    void sleep(int seconds) {
        simulation.sleep(ofSeconds(seconds));
    }
}
