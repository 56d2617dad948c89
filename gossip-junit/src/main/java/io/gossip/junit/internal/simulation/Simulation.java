/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.junit.Fault;
import io.gossip.junit.internal.kernel.Fabric;
import io.gossip.junit.internal.kernel.Scheduler;
import io.gossip.junit.internal.kernel.Trace;
import io.gossip.junit.internal.vertx.ClientCleaner;
import io.gossip.junit.internal.vertx.CloseOrder;
import io.gossip.junit.internal.vertx.SimulationThread;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Hosts, their network and their members, in virtual time. The same random seed and the same calls give the same run.
 *
 * <pre>{@code
 * Simulation.run(4711, simulation -> {
 *     Host one = simulation.addHost("one");
 *     Host two = simulation.addHost("two");
 *     GossipNodeOptions options = new GossipNodeOptions().addSeedNode(one.gossipAddress());
 *     simulation.await(one.start(options).ready());
 *     Member member = two.start(options);
 *     simulation.await(member.ready());
 *     simulation.network().partition(List.of(one));
 *     simulation.await(() -> member.manager().getNodes().size() == 1);
 * });
 * }</pre>
 *
 * <p>Time passes, and members run, only inside {@link #sleep}, {@link #runUntil} and {@code await}.
 *
 * <p><b>Threads:</b> a simulation and everything in it are confined to the thread that runs its body. The simulations of one JVM run
 * one after the other.
 */
public final class Simulation {
    private static final Duration AWAIT_LIMIT = Duration.ofMinutes(10);

    /** Longer durations could overflow the clock. */
    private static final Duration FOR_EVER = Duration.ofDays(3_650);

    private final Scheduler scheduler;
    private final Fabric fabric;
    private final Timeline timeline;
    private final Network network;
    private final NameServer nameServer;
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final SimulationThread thread = (SimulationThread) Thread.currentThread();
    private boolean isAdvancing;

    private Simulation(long randomSeed) {
        scheduler = new Scheduler(randomSeed);
        fabric = new Fabric(scheduler, new Trace());
        timeline = new Timeline(scheduler, fabric.trace());
        network = new Network(this);
        nameServer = new NameServer(this);
    }

    /** Runs a simulation like {@link #call}, without a result. */
    public static void run(long randomSeed, Consumer<Simulation> body) {
        call(randomSeed, simulation -> {
            body.accept(simulation);
            return simulation;
        });
    }

    /**
     * Runs a simulation on a thread of its own, and kills the members that remain.
     *
     * @param body creates the hosts and members, and advances the time. What it throws is thrown here
     * @return the result of the body
     * @throws AssertionError if an assertion has failed in a task of a member
     * @throws BlockedTaskException if a task of a member blocks
     * @throws IllegalStateException if another thread calls into a member
     */
    public static synchronized <T> T call(long randomSeed, Function<Simulation, T> body) {
        CompletableFuture<T> result = new CompletableFuture<>();
        SimulationThread thread = new SimulationThread(() -> {
            try {
                result.complete(new Simulation(randomSeed).execute(body));
            } catch (Throwable failure) { // the caller's thread reports it
                result.completeExceptionally(failure);
            }
        });
        Runnable supervised = () -> ClientCleaner.suspendDuring(() -> Watchdog.supervise(thread));
        LogCapture.during(thread, () -> CloseOrder.withFixedDeploymentIds(supervised));
        try {
            return result.join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw failed.getCause() instanceof RuntimeException unchecked ? unchecked : failed;
        }
    }

    private <T> T execute(Function<Simulation, T> body) {
        LogCapture.sendTo(timeline);
        try {
            T result = body.apply(this);
            Timeline.Entry failed = timeline.failedAssertion();
            if (failed != null) {
                throw new AssertionError(
                        "An assertion has failed in " + failed.member() + ":\n" + timeline, failed.thrown());
            }
            return result;
        } finally {
            hosts.values().forEach(Host::discard);
        }
    }

    /**
     * Adds a host with an address of its own.
     *
     * @param name its name in the timeline
     * @throws IllegalArgumentException if a host has that name
     * @throws IllegalStateException if there are 254 hosts
     */
    public Host addHost(String name) {
        if (hosts.containsKey(name)) {
            throw new IllegalArgumentException(
                    "The simulation already has a host named " + name + ". Choose another name");
        }
        Host host = new Host(this, name, fabric.addMachine());
        hosts.put(name, host);
        return host;
    }

    /** {@return whether the caller runs on the thread of this simulation} Thread-safe. */
    public boolean isCurrentThread() {
        return thread.equals(Thread.currentThread());
    }

    /** {@return the network between the hosts} */
    public Network network() {
        return network;
    }

    /** {@return the name server that resolves the members' seed names} */
    public NameServer nameServer() {
        return nameServer;
    }

    /** {@return the faults and the members' logs so far} */
    public Timeline timeline() {
        return timeline;
    }

    /** {@return the virtual time since the start, in nanoseconds} */
    public long nowNanos() {
        return scheduler.nowNanos();
    }

    /** {@return a new generator that depends only on the random seed of the simulation and on the purpose} */
    public SplittableRandom random(String purpose) {
        return scheduler.random(purpose);
    }

    /** {@return a hash of all packets and timeline entries so far, with their times} The random keys of a shared secret change it. */
    public long trace() {
        return fabric.trace().hash();
    }

    /** Runs an action after a delay, outside of any member. The action must not advance the time. */
    public void after(Duration delay, Runnable action) {
        scheduler.after(nanos(delay), action);
    }

    private static long nanos(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("Virtual time cannot go back, but the duration is " + duration);
        }
        return (duration.compareTo(FOR_EVER) < 0 ? duration : FOR_EVER).toNanos();
    }

    /** Lets virtual time pass. */
    public void sleep(Duration duration) {
        runUntil(() -> false, duration);
    }

    /**
     * Lets virtual time pass until a condition holds, which is tested after every event.
     *
     * @return whether the condition came true within the limit
     * @throws IllegalStateException if a member or a delayed action is the caller
     */
    public boolean runUntil(BooleanSupplier condition, Duration limit) {
        if (isAdvancing) {
            throw new IllegalStateException(
                    "Only the test itself can wait for virtual time, and not a handler or a condition. Use a timer or a future here");
        }
        isAdvancing = true;
        try {
            long deadlineNanos = scheduler.nowNanos() + nanos(limit);
            while (!condition.getAsBoolean()) {
                if (thread.isAbandoned()) {
                    throw new IllegalStateException("The simulation has failed, and its caller has been told why");
                }
                if (!scheduler.runNext(deadlineNanos)) {
                    return condition.getAsBoolean();
                }
            }
            return true;
        } finally {
            isAdvancing = false;
        }
    }

    /**
     * Lets virtual time pass until a condition holds.
     *
     * @throws AssertionError after ten virtual minutes, with the timeline
     */
    public void await(BooleanSupplier condition) {
        if (!runUntil(condition, AWAIT_LIMIT)) {
            throw new AssertionError(
                    "Still waiting after " + AWAIT_LIMIT.toMinutes() + " virtual minutes:\n" + timeline);
        }
    }

    /**
     * Lets virtual time pass until a future completes, and returns its result.
     *
     * @throws AssertionError if it fails, or after ten virtual minutes
     */
    public <T extends @Nullable Object> T await(Future<T> future) {
        await(future::isComplete);
        if (future.failed()) {
            throw new AssertionError(
                    "The awaited future has failed: " + future.cause() + "\n" + timeline, future.cause());
        }
        return future.result();
    }

    Fabric fabric() {
        return fabric;
    }

    SimulationThread thread() {
        return thread;
    }

    /** Records the beginning of a fault that the given action ends. */
    Fault begin(String description, Runnable end) {
        timeline.note(description);
        return new ActiveFault(this, description, end);
    }
}
