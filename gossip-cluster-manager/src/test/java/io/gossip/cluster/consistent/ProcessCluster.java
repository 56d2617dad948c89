/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.Release;
import io.gossip.cluster.sessions.Await;
import io.gossip.testkit.Cluster;
import io.gossip.testkit.MemberJvm;
import io.gossip.testkit.Network;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The members of one test, each at a host of its own. As behind a headless Service, a member's seed nodes are the hosts that have a
 * member when it starts. Closing the cluster kills all members, and fails if one ended by itself or ran out of memory.
 */
final class ProcessCluster extends Cluster<MemberHandle> {
    /** A JVM option for tests under heavy load. Otherwise members use only the quick compiler, which saves CPU time at each start. */
    static final String OPTIMIZING_COMPILER = "-XX:TieredStopAtLevel=4";

    private static final int GOSSIP_PORT = 7280;
    private static final int VOTERS = 3;

    /** The roles in a group on which all members agree. */
    record Roles(String group, MemberHandle leader, List<MemberHandle> followers, List<MemberHandle> nonVoters) {
        List<MemberHandle> voters() {
            return Stream.concat(Stream.of(leader), followers.stream()).toList();
        }
    }

    private final int expectedMembers;
    private final IntFunction<List<String>> jvmOptionsByHost;
    private final Network network = Network.routed();
    private final long startNanos = System.nanoTime();
    private IntFunction<List<String>> wrapperByHost = host -> List.of();

    ProcessCluster(String name, int expectedMembers, String... jvmOptions) {
        this(name, expectedMembers, host -> List.of(jvmOptions));
    }

    ProcessCluster(String name, int expectedMembers, IntFunction<List<String>> jvmOptionsByHost) {
        super("consistent", name);
        this.expectedMembers = expectedMembers;
        this.jvmOptionsByHost = jvmOptionsByHost;
    }

    /** Returns the JVM options with which a member runs a release. */
    static List<String> optionsOf(Release release) {
        return List.of("-cp", release.classPath());
    }

    /** Starts the expected members at the hosts from 1 on, and waits for their group. */
    Roles bootstrap() {
        start(IntStream.rangeClosed(1, expectedMembers).boxed().toList());
        return awaitGroup();
    }

    /** Starts members at the same time, and does not wait for them. */
    List<MemberHandle> start(List<Integer> hosts) {
        String seeds = Stream.concat(running().stream().map(MemberHandle::host), hosts.stream())
                .map(this::gossipAddress)
                .collect(Collectors.joining(","));
        return hosts.stream().map(host -> start(host, seeds)).toList();
    }

    MemberHandle start(int host) {
        return start(List.of(host)).get(0);
    }

    /** Sets a command through which later members are started. It must keep its process id. */
    void setWrapper(List<String> command) {
        setWrappers(host -> command);
    }

    void setWrappers(IntFunction<List<String>> commandByHost) {
        wrapperByHost = commandByHost;
    }

    Network network() {
        return network;
    }

    /** Returns the members that the test has not stopped, including those that are starting or frozen. */
    List<MemberHandle> running() {
        return all().stream().filter(member -> !member.isStopped()).toList();
    }

    /** Waits until all running members agree on a leader and a full set of running voters, and can all write. */
    Roles awaitGroup() {
        return awaitGroup(roles -> {});
    }

    /** Also waits until an assertion about the roles holds. */
    Roles awaitGroup(Consumer<Roles> assertion) {
        running().forEach(MemberHandle::nodeId);
        List<Roles> found = new ArrayList<>();
        Await.until(() -> {
            running().forEach(member -> member.call(Operation.Kind.ADD, "probe", 1));
            Roles roles = roles();
            assertion.accept(roles);
            found.add(roles);
        });
        return found.get(0);
    }

    void reportTime(String what, long sinceNanos) {
        report(String.format(Locale.ROOT, "%s after %.2f s", what, Timing.secondsSince(sinceNanos)));
    }

    @Override
    public void close() {
        List<MemberHandle> crashed =
                running().stream().filter(MemberHandle::hasEnded).toList();
        super.close();
        network.close();
        long cpuSeconds = all().stream()
                .map(MemberHandle::cpuTime)
                .reduce(Duration.ZERO, Duration::plus)
                .toSeconds();
        reportTime(all().size() + " processes used " + cpuSeconds + " s of CPU time, and ended", startNanos);
        assertThat(crashed)
                .as("members that ended by themselves, see %s", directory())
                .isEmpty();
        all().forEach(member ->
                assertThat(member.log()).content(StandardCharsets.ISO_8859_1).doesNotContain("OutOfMemoryError"));
    }

    private Roles roles() {
        List<MemberHandle> running = running();
        List<MemberHandle.Status> views =
                running.stream().map(MemberHandle::status).toList();
        MemberHandle.Status first = views.get(0);
        List<MemberHandle> voters = running.stream()
                .filter(member -> first.voters().contains(member.nodeId()))
                .toList();
        assertThat(voters)
                .as("running voters in %s", views)
                .hasSize(Math.min(VOTERS, running.size()))
                .hasSameSizeAs(first.voters());
        for (int i = 0; i < running.size(); i++) {
            MemberHandle.Status view = views.get(i);
            assertThat(view.trouble()).as("trouble at %s", running.get(i)).isNull();
            assertThat(view.group()).isEqualTo(first.group());
            assertThat(view.leader()).isEqualTo(first.leader());
            assertThat(view.voters()).containsExactlyInAnyOrderElementsOf(first.voters());
            assertThat(view.isVoter())
                    .as("%s votes in %s", running.get(i), view)
                    .isEqualTo(voters.contains(running.get(i)));
        }
        MemberHandle leader = voters.stream()
                .filter(voter -> voter.nodeId().equals(first.leader()))
                .findAny()
                .orElseThrow(() -> new AssertionError("No running voter leads: " + first));
        return new Roles(
                Objects.requireNonNull(first.group()),
                leader,
                voters.stream().filter(voter -> !voter.equals(leader)).toList(),
                running.stream().filter(member -> !voters.contains(member)).toList());
    }

    private MemberHandle start(int host, String seeds) {
        String member = "host" + host + "-run"
                + (all().stream().filter(other -> other.host() == host).count() + 1);
        List<String> options = new ArrayList<>(List.of(
                "-Xmx256m",
                "-XX:-UsePerfData",
                "-Dgossip.gossip-addr=" + gossipAddress(host),
                "-Dgossip.seed=" + seeds,
                "-Dgossip.secret-file=" + secretFile(),
                "-Dgossip.expected-members=" + expectedMembers));
        options.addAll(jvmOptionsByHost.apply(host));
        List<String> command = new ArrayList<>(wrapperByHost.apply(host));
        command.addAll(
                MemberJvm.command(options, System.getProperty("java.class.path"), MemberProcess.class, List.of()));
        return add(member, log -> new MemberHandle(member, host, network.at(host, command), log));
    }

    private String gossipAddress(int host) {
        return network.address(host) + ":" + GOSSIP_PORT;
    }
}
