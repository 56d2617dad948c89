/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.consistent;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cluster.sessions.Await;
import io.gossip.testkit.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The members of one test, each at a host of its own. As behind a headless Service, a member's seed nodes are the hosts that have a
 * member when it starts. Closing the cluster kills all members, and fails if one ended by itself or ran out of memory.
 */
final class ProcessCluster implements AutoCloseable {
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

    private final String name;
    private final int expectedMembers;
    private final IntFunction<List<String>> jvmOptionsByHost;
    private final Path directory;
    private final Network network = Network.routed();
    private final List<MemberHandle> members = new CopyOnWriteArrayList<>();
    private final long startNanos = System.nanoTime();

    /** A frozen member would not notice that this JVM has ended. */
    private final Thread cleanup = new Thread(() -> members.forEach(MemberHandle::kill));

    ProcessCluster(String name, int expectedMembers, String... jvmOptions) {
        this(name, expectedMembers, host -> List.of(jvmOptions));
    }

    ProcessCluster(String name, int expectedMembers, IntFunction<List<String>> jvmOptionsByHost) {
        this.name = name;
        this.expectedMembers = expectedMembers;
        this.jvmOptionsByHost = jvmOptionsByHost;
        try {
            directory = Files.createDirectories(Path.of("target", "consistent", name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Runtime.getRuntime().addShutdownHook(cleanup);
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

    Network network() {
        return network;
    }

    Path directory() {
        return directory;
    }

    /** Returns every member that was ever started. */
    List<MemberHandle> all() {
        return List.copyOf(members);
    }

    /** Returns the members that the test has not stopped, including those that are starting or frozen. */
    List<MemberHandle> running() {
        return members.stream().filter(member -> !member.isStopped()).toList();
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

    /** Prints a line with the time of day, by which it can be matched with the members' logs. */
    void report(String line) {
        System.out.printf(Locale.ROOT, "%tT.%<tL %s: %s%n", System.currentTimeMillis(), name, line);
    }

    void reportTime(String what, long sinceNanos) {
        report(String.format(Locale.ROOT, "%s after %.2f s", what, Timing.secondsSince(sinceNanos)));
    }

    @Override
    public void close() {
        List<MemberHandle> crashed =
                running().stream().filter(MemberHandle::hasEnded).toList();
        members.forEach(MemberHandle::kill);
        network.close();
        Runtime.getRuntime().removeShutdownHook(cleanup);
        long cpuSeconds = members.stream()
                .map(MemberHandle::cpuTime)
                .reduce(Duration.ZERO, Duration::plus)
                .toSeconds();
        reportTime(members.size() + " processes used " + cpuSeconds + " s of CPU time, and ended", startNanos);
        assertThat(crashed)
                .as("members that ended by themselves, see %s", directory)
                .isEmpty();
        members.forEach(member ->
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
                + (members.stream().filter(other -> other.host() == host).count() + 1);
        List<String> command = new ArrayList<>();
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:-UsePerfData",
                "-Djava.util.logging.SimpleFormatter.format=%1$tT.%1$tL %4$s %5$s%6$s%n",
                "-Dgossip.gossip-addr=" + gossipAddress(host),
                "-Dgossip.seed=" + seeds,
                "-Dgossip.expected-members=" + expectedMembers));
        command.addAll(jvmOptionsByHost.apply(host));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), MemberProcess.class.getName()));
        MemberHandle started =
                new MemberHandle(member, host, network.at(host, command), directory.resolve(member + ".log"));
        members.add(started);
        return started;
    }

    private String gossipAddress(int host) {
        return network.address(host) + ":" + GOSSIP_PORT;
    }
}
