/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.gossip.junit.internal.agent.FailureHooks;
import io.gossip.junit.internal.disk.Mount;
import io.gossip.junit.internal.disk.Volume;
import io.gossip.junit.internal.kernel.Machine;
import io.gossip.junit.internal.vertx.VirtualLoop.Role;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** One JVM on a machine: its threads and its open sockets. */
public final class VirtualProcess {
    private final String name;
    private final Machine machine;
    private final Mount disk;
    private final SimulationThread thread;
    private final SplittableRandom random;
    private final List<VirtualLoop> loops = new ArrayList<>();
    private final Set<VirtualChannel> channels = new LinkedHashSet<>();
    private final VirtualLoop otherThreads;
    private final Consumer<Throwable> unhandled;
    private final LazyFileResolver files = new LazyFileResolver();

    /** Each role appears once for every fault that freezes it. */
    private final List<Role> frozen = new ArrayList<>();

    private Runnable afterTurn = () -> {};
    private int channelIds;
    private volatile boolean hasEnded;

    /** Creates a process whose name is unique in its simulation. {@code unhandled} receives what its tasks and handlers throw. */
    public VirtualProcess(
            String name, Machine machine, Volume volume, SimulationThread thread, Consumer<Throwable> unhandled) {
        this.unhandled = unhandled;
        this.name = name;
        this.machine = machine;
        this.thread = thread;
        this.disk = new Mount(volume, new DiskTime());
        this.random = machine.fabric().scheduler().random("process " + name);
        this.otherThreads = newLoop(Role.WORKER);
    }

    public String name() {
        return name;
    }

    Machine machine() {
        return machine;
    }

    Mount disk() {
        return disk;
    }

    /** {@return how far the calling thread has run ahead of the machine, because it has waited for the disk} */
    long leadNanos() {
        return thread.leadNanos();
    }

    SplittableRandom random() {
        return random;
    }

    LazyFileResolver files() {
        return files;
    }

    void reportUnhandled(Throwable failure) {
        FailureHooks.unhandled(failure);
        if (!hasEnded) {
            unhandled.accept(failure);
        }
    }

    VirtualLoop newLoop(Role role) {
        VirtualLoop loop = new VirtualLoop(this, thread, role);
        loops.add(loop);
        return loop;
    }

    /** Runs a task as a new thread of this process would. */
    public void startThread(Runnable task) {
        otherThreads.execute(task);
    }

    /** Sets the observer that runs whenever an event loop of this process has had a turn. */
    public void afterEachTurn(Runnable observer) {
        afterTurn = observer;
    }

    void turnEnded(Role role) {
        if (role != Role.WORKER && !hasEnded) {
            afterTurn.run();
        }
    }

    /** Freezes all threads, and returns the action that ends this fault. */
    public Runnable pause() {
        return freeze(List.of(Role.values()));
    }

    /** Freezes the event loops of Vert.x, and returns the action that ends this fault. */
    public Runnable stallApplication() {
        return freeze(List.of(Role.APPLICATION));
    }

    /** Freezes the dedicated event loop of the node, and returns the action that ends this fault. */
    public Runnable stallNode() {
        return freeze(List.of(Role.NODE));
    }

    private Runnable freeze(List<Role> roles) {
        frozen.addAll(roles);
        return () -> {
            roles.forEach(frozen::remove);
            loops.forEach(VirtualLoop::wake);
        };
    }

    public boolean isPaused() {
        return frozen.containsAll(List.of(Role.values()));
    }

    boolean runs(Role role) {
        return !hasEnded && !frozen.contains(role);
    }

    /** Thread-safe. */
    public boolean hasEnded() {
        return hasEnded;
    }

    /** Ends the process at once. The kernel closes its sockets. */
    public void exit() {
        hasEnded = true;
        disk.end();
        List.copyOf(channels).forEach(VirtualChannel::closeSocket);
        loops.forEach(VirtualLoop::discard);
        files.close();
    }

    int nextChannelId() {
        return channelIds++;
    }

    void opened(VirtualChannel channel) {
        channels.add(channel);
    }

    void closed(VirtualChannel channel) {
        channels.remove(channel);
    }

    private final class DiskTime implements Mount.Time {
        @Override
        public long nowNanos() {
            return machine.nanoTime();
        }

        @Override
        public long threadNanos() {
            return nowNanos() + worker().leadNanos();
        }

        @Override
        public void blockUntil(long nanos) {
            worker().blockUntil(nanos);
        }

        private VirtualLoop worker() {
            VirtualLoop loop = thread.loop();
            if (loop == null || loop.role() != Role.WORKER) {
                throw new AssertionError("The disk blocks, so only a worker thread may use it");
            }
            return loop;
        }
    }
}
