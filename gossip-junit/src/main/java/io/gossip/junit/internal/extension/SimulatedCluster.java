/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.junit.Fault;
import io.gossip.junit.TestCluster;
import io.gossip.junit.TestMember;
import io.gossip.junit.internal.agent.ClockHooks;
import io.gossip.junit.internal.agent.FailureHooks;
import io.gossip.junit.internal.simulation.Host;
import io.gossip.junit.internal.simulation.Member;
import io.gossip.junit.internal.simulation.Simulation;
import io.gossip.junit.internal.vertx.VertxLauncher;
import io.gossip.junit.internal.vertx.VertxSupport;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.group.GroupStatus;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The members of a test, their verticles and their faults. */
final class SimulatedCluster implements TestCluster {
    /** Resolves to the members that have a process, as the headless service of Kubernetes does. */
    private static final String SEED_NAME = "members.test";

    private static final Pattern HOST_NAME = Pattern.compile("([\\w-]+\\.)*[a-z][\\w-]*");
    private static final Pattern RESERVED_NAME = Pattern.compile("localhost|client|member-\\d+");

    private static final int MAX_VOTERS = 3;
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    record Deployment(Function<TestMember, ? extends Deployable> verticle, DeploymentOptions options) {}

    private final Plan plan;
    private final GossipNodeOptions options = new GossipNodeOptions();
    private final List<SimulatedMember> members = new ArrayList<>();
    private final List<Deployment> deployments = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private final List<Host> outsiders = new ArrayList<>();
    private @Nullable Set<String> eventualMaps;
    private @Nullable Member client;

    // JUnit asks for the parameter before the simulation exists.
    private @Nullable Simulation simulation;
    private @Nullable Failures failures;
    private @Nullable RandomFaults randomFaults;
    private @Nullable RandomGenerator random;

    SimulatedCluster(Plan plan) {
        this.plan = plan;
        if (plan.hasManager() && TestCluster.class.getResource("/io/gossip/consistent/ConsistentData.class") != null) {
            options.setExpectedMembers(plan.members());
        }
    }

    Plan plan() {
        return plan;
    }

    void attach(Simulation running) {
        simulation = running;
        failures = new Failures(running.timeline(), plan.failOnUnhandled());
        FailureHooks.observe(failures);
        ClockHooks.redirect(new VirtualClock(running), plan.virtualClock());
        // RxJava and Kotlin's coroutines report there what no subscriber gets.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            FailureHooks.unhandled(failure);
            running.timeline().note("uncaught: " + failure);
        });
        random = running.random("test");
        randomFaults = plan.faults().isEmpty() ? null : new RandomFaults(this, plan.faults());
        running.nameServer()
                .put(
                        SEED_NAME,
                        () -> members.stream()
                                .filter(SimulatedMember::hasProcess)
                                .map(SimulatedMember::host)
                                .toList());
    }

    /** Checks a test whose method has returned. */
    void finish() {
        failures().requireNone();
        if (randomFaults != null && !randomFaults.hasBegun()) {
            throw new AssertionError("The test has had no random fault. They begin when it calls cluster.runFor");
        }
    }

    Failures failures() {
        return Objects.requireNonNull(failures);
    }

    Simulation simulation() {
        if (simulation == null || !simulation.isCurrentThread()) {
            throw new IllegalStateException(
                    "The cluster can be used only while the test method runs, and only on its thread, but the caller is "
                            + Thread.currentThread().getName());
        }
        return simulation;
    }

    @Override
    public GossipNodeOptions options() {
        return options;
    }

    @Override
    public void setEventualMaps(Set<String> names) {
        requireManager("setEventualMaps");
        eventualMaps = Set.copyOf(names);
    }

    void requireManager(String method) {
        if (!plan.hasManager()) {
            throw new IllegalStateException(
                    method + " needs a cluster manager, but the test has clusterManager = false");
        }
    }

    @Override
    public List<TestMember> start() {
        if (client != null) {
            throw new IllegalStateException("The cluster has already been started. Use addMember or restart");
        }
        for (int i = 0; i < plan.members(); i++) {
            newMember(false);
        }
        client = simulation().addHost("client").startVertx();
        outsiders.add(client.host());
        awaitStart("The client", client.ready());
        for (SimulatedMember member : members) {
            awaitStart(member.name(), member.started());
        }
        awaitMembership();
        Integer expected = options.getExpectedMembers();
        if (expected != null && expected <= members.size()) {
            awaitVoters();
        }
        return members();
    }

    @Override
    public TestMember addMember() {
        return add(false);
    }

    @Override
    public TestMember addLiteMember() {
        requireManager("addLiteMember");
        return add(true);
    }

    private TestMember add(boolean isLite) {
        requireStarted();
        SimulatedMember member = newMember(isLite);
        awaitStart(member.name(), member.started());
        return member;
    }

    private SimulatedMember newMember(boolean isLite) {
        if (options.isLiteMember()) {
            throw new IllegalStateException(
                    "The options apply to all members, so they must not set liteMember. Use addLiteMember instead");
        }
        SimulatedMember member =
                new SimulatedMember(this, simulation().addHost("member-" + (members.size() + 1)), isLite);
        members.add(member);
        simulation().nameServer().publish(member.name(), member.host());
        return member;
    }

    /** Starts a process with the current settings. */
    Member launch(String name, Host host, boolean isLite) {
        GossipNodeOptions own = new GossipNodeOptions(options)
                .setNodeId(name)
                .setLiteMember(isLite)
                .setSeedNodes(List.of(SEED_NAME + ":7280"));
        boolean isFirst = !isLite && members.stream().noneMatch(SimulatedMember::hasProcess);
        if (isFirst && Objects.equals(own.getExpectedMembers(), 1)) {
            // Only a member without seed nodes bootstraps a group alone.
            own.setSeedNodes(List.of()).setListenAddress(host.gossipAddress());
        }
        if (!plan.hasManager()) {
            MemberVariables.set(host, own);
            return host.startVertx();
        }
        Member process = host.start(own);
        if (eventualMaps != null) {
            process.manager().setEventualMaps(eventualMaps);
        }
        return process;
    }

    private void awaitStart(String name, Future<?> start) {
        waitUntil(start::isComplete, LIMIT, name + " has not started");
        if (start.failed()) {
            failures().deliver(start.cause());
            VertxSupport.rejectIfIncompatible(start.cause());
            throw new AssertionError(name + " has failed to start: " + start.cause(), start.cause());
        }
    }

    private void awaitMembership() {
        waitUntil(
                () -> {
                    long count =
                            members.stream().filter(SimulatedMember::takesPart).count();
                    return members.stream().allMatch(member -> !member.takesPart() || member.sees(count));
                },
                LIMIT,
                "The members do not agree on who is running");
    }

    private void awaitVoters() {
        long deadlineNanos = simulation().nowNanos() + LIMIT.toNanos();
        while (!await(hasAllVoters())) {
            if (simulation().nowNanos() > deadlineNanos) {
                throw new AssertionError(
                        "The members have not formed a Raft group within " + describe(LIMIT) + holds());
            }
            advance(() -> false, POLL_INTERVAL);
        }
    }

    /** {@return whether no member is starting, and each one with consistent data knows a leader, and as many running voters as there can be} */
    Future<Boolean> hasAllVoters() {
        if (members.stream().anyMatch(member -> !member.started().isComplete())) {
            return Future.succeededFuture(false);
        }
        List<SimulatedMember> running = running();
        List<String> names = running.stream().map(TestMember::name).toList();
        List<Future<GroupStatus>> statuses = running.stream()
                .flatMap(member -> member.groupStatus().stream())
                .toList();
        long candidates =
                statuses.size() - running.stream().filter(TestMember::isLite).count();
        return Future.all(statuses)
                .map(all -> statuses.stream()
                        .map(Future::result)
                        .allMatch(status -> status.leader() != null
                                && status.trouble() == null
                                && status.voters().size() >= Math.min(MAX_VOTERS, candidates)
                                && names.containsAll(status.voters())));
    }

    @Override
    public List<TestMember> members() {
        return List.copyOf(members);
    }

    List<SimulatedMember> running() {
        return members.stream().filter(TestMember::isRunning).toList();
    }

    @Override
    public void deploy(Function<TestMember, ? extends Deployable> verticle) {
        deploy(verticle, new DeploymentOptions());
    }

    @Override
    public void deploy(Function<TestMember, ? extends Deployable> verticle, DeploymentOptions deploymentOptions) {
        requireStarted();
        if (deploymentOptions.getThreadingModel() == ThreadingModel.VIRTUAL_THREAD) {
            throw new IllegalArgumentException(VertxLauncher.NO_VIRTUAL_THREADS);
        }
        Deployment deployment = new Deployment(verticle, new DeploymentOptions(deploymentOptions));
        deployments.add(deployment);
        boolean formsCluster = members.stream().noneMatch(SimulatedMember::takesPart);
        Future<?> deployed = Future.all(running().stream()
                .map(member -> member.deploy(deployment).onFailure(failures()::deliver))
                .toList());
        try {
            waitUntil(deployed::isComplete, LIMIT, "The verticles have not started");
        } finally {
            if (!deployed.succeeded()) {
                deployments.remove(deployment);
            }
        }
        if (deployed.failed()) {
            throw new AssertionError("A verticle has failed to start: " + deployed.cause(), deployed.cause());
        }
        if (formsCluster && faults.isEmpty()) {
            awaitMembership();
        }
    }

    List<Deployment> deployments() {
        return deployments;
    }

    @Override
    public Vertx client() {
        return Objects.requireNonNull(requireStarted().vertx());
    }

    @Override
    public String clientAddress() {
        return requireStarted().host().address();
    }

    @Override
    public Vertx addStandIn(String hostName) {
        String name = hostName.toLowerCase(Locale.ROOT);
        if (!HOST_NAME.matcher(name).matches() || RESERVED_NAME.matcher(name).matches() || name.equals(SEED_NAME)) {
            throw new IllegalArgumentException(
                    "A stand-in needs a host name such as payments.example.com, without a port,"
                            + " that the cluster does not use itself, but the name is '" + hostName + "'");
        }
        Host host = simulation().addHost(name);
        simulation().nameServer().publish(name, host);
        outsiders.add(host);
        Member process = host.startVertx();
        awaitStart(name, process.ready());
        return Objects.requireNonNull(process.vertx());
    }

    private Member requireStarted() {
        if (client == null) {
            throw new IllegalStateException("The cluster has no members yet. Call cluster.start() first");
        }
        return client;
    }

    @Override
    public Fault partition(TestMember... side) {
        if (side.length == 0) {
            throw new IllegalArgumentException("A partition needs the members of one side");
        }
        List<Host> hosts = Arrays.stream(side)
                .map(member -> ((SimulatedMember) member).host())
                .toList();
        return track(simulation().network().partition(hosts, outsiders));
    }

    /** Makes {@link #heal} end a fault. */
    Fault track(Fault fault) {
        faults.add(fault);
        return fault;
    }

    @Override
    public void heal() {
        requireStarted();
        if (randomFaults != null) {
            randomFaults.end();
        }
        faults.forEach(Fault::end);
        faults.clear();
        waitUntil(
                () -> members.stream().allMatch(member -> member.started().isComplete()),
                LIMIT,
                "A member has not restarted");
        advance(() -> false, Duration.ZERO); // reports a restart that has just failed
        awaitMembership();
    }

    @Override
    public void runFor(Duration duration) {
        if (randomFaults != null) {
            requireStarted();
            randomFaults.begin();
        }
        advance(() -> false, duration);
    }

    @Override
    public void await(BooleanSupplier condition) {
        await(condition, LIMIT);
    }

    @Override
    public void await(BooleanSupplier condition, Duration limit) {
        waitUntil(failures().asCheck(condition), limit, "The condition has not come true");
    }

    @Override
    public <T extends @Nullable Object> T await(Future<T> future) {
        awaitCompletion(future);
        if (future.failed()) {
            throw new AssertionError("The awaited future has failed: " + future.cause(), future.cause());
        }
        return future.result();
    }

    @Override
    public Throwable awaitFailure(Future<?> future) {
        awaitCompletion(future);
        if (future.succeeded()) {
            throw new AssertionError("The awaited future should have failed, but its result is " + future.result());
        }
        return future.cause();
    }

    private void awaitCompletion(Future<?> future) {
        waitUntil(future::isComplete, LIMIT, "The future has not completed");
        failures().deliver(future.cause());
    }

    private void waitUntil(BooleanSupplier condition, Duration limit, String problem) {
        if (!advance(condition, limit)) {
            throw new AssertionError(problem + " after " + describe(limit) + holds());
        }
    }

    /** Any wait may depend on a start, as that for the future of a restart does. */
    private String holds() {
        return members.stream()
                .flatMap(member -> member.holdReason().map(reason -> "\n" + member + " is held: " + reason).stream())
                .collect(Collectors.joining());
    }

    private static String describe(Duration duration) {
        return duration.toMillis() / 1e3 + " s of virtual time";
    }

    private boolean advance(BooleanSupplier condition, Duration limit) {
        failures().statementEnded(); // a handler must not check what the test method has read
        boolean holds = simulation().runUntil(() -> failures().hasFailed() || condition.getAsBoolean(), limit);
        failures().requireNone();
        return holds;
    }

    @Override
    public Clock clock() {
        return new VirtualClock(simulation()).withZone(ZoneOffset.UTC);
    }

    @Override
    public RandomGenerator random() {
        return Objects.requireNonNull(random);
    }

    @Override
    public String timeline() {
        return simulation().timeline().toString();
    }
}
