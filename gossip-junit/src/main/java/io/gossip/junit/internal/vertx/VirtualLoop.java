/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.vertx;

import io.gossip.junit.internal.kernel.Machine;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.Promise;
import io.netty.util.concurrent.Ticker;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An event loop or a worker pool without a thread. The scheduler gives it a turn when it has work, and a turn follows the order of Netty:
 * sockets first, and then the queued tasks and the timers that are due.
 *
 * <p>Tasks take no virtual time, but waking a loop takes a random few microseconds. The loops of one process therefore interleave
 * differently for each random seed.
 *
 * <p>A worker that waits for the disk runs ahead of the clock. The tasks that it submits, and its own next task, wait until the clock
 * has caught up.
 */
final class VirtualLoop extends AbstractScheduledEventExecutor implements EventLoop {
    private static final long MAX_WAKE_NANOS = 100_000;

    /** A turn that reaches this limit costs a millisecond, so that time passes even if tasks keep queueing tasks. */
    private static final int MAX_TASKS_PER_TURN = 1_000;

    enum Role {
        /** An event loop of Vert.x. */
        APPLICATION,
        /** The loop on which the servers of Vert.x accept connections. */
        ACCEPTOR,
        /** The dedicated event loop of a cluster manager's node. */
        NODE,
        /** The dedicated event loop of the admin server or of the metrics. */
        MONITORING,
        /** Any other thread or pool. */
        WORKER
    }

    private final VirtualProcess process;
    private final Machine machine;
    private final SimulationThread thread;
    private final Role role;
    private final Ticker ticker;
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<VirtualChannel> readyChannels = new ArrayDeque<>();
    private final Set<VirtualChannel> channels = new LinkedHashSet<>();
    private final Promise<@Nullable Void> termination = new DefaultPromise<>(ImmediateEventExecutor.INSTANCE);

    private boolean isAwake;
    private boolean hasMissedTurn;
    private long timerNanos = Long.MAX_VALUE;
    private long blockedUntilNanos;
    private boolean isShuttingDown;
    private boolean isShutdown;

    VirtualLoop(VirtualProcess process, SimulationThread thread, Role role) {
        this.process = process;
        this.machine = process.machine();
        this.thread = thread;
        this.role = role;
        this.ticker = new MachineTicker(machine);
    }

    private record MachineTicker(Machine machine) implements Ticker {
        @Override
        public long initialNanoTime() {
            return 0;
        }

        @Override
        public long nanoTime() {
            return machine.nanoTime();
        }

        @Override
        public void sleep(long delay, TimeUnit unit) {
            throw new IllegalStateException("A task of a simulation must not sleep. Use a timer");
        }
    }

    VirtualProcess process() {
        return process;
    }

    Role role() {
        return role;
    }

    int queuedTasks() {
        return tasks.size();
    }

    @Override
    public Ticker ticker() {
        return ticker;
    }

    @Override
    public boolean inEventLoop(Thread candidate) {
        return thread.equals(candidate) && thread.isIn(this);
    }

    @Override
    public void execute(Runnable task) {
        if (process.hasEnded()) {
            return; // the garbage collector closes the clients of an ended process, from its own thread
        }
        thread.requireCurrent();
        if (isShutdown) {
            throw new RejectedExecutionException("event executor terminated");
        }
        VirtualLoop caller = thread.loop();
        if (caller == null || caller.leadNanos() == 0) {
            enqueue(task);
        } else {
            caller.machine.at(caller.blockedUntilNanos, () -> {
                if (!caller.process.hasEnded()) {
                    enqueue(task);
                }
            });
        }
    }

    private void enqueue(Runnable task) {
        tasks.add(task);
        wake();
    }

    void blockUntil(long nanos) {
        blockedUntilNanos = nanos;
    }

    long leadNanos() {
        return Math.max(0, blockedUntilNanos - machine.nanoTime());
    }

    /** Has the channel polled in the next turn. */
    void ready(VirtualChannel channel) {
        readyChannels.add(channel);
        wake();
    }

    void wake() {
        wakeAfter(0);
    }

    private void wakeAfter(long delayNanos) {
        if (!isAwake) {
            isAwake = true;
            machine.at(
                    machine.nanoTime()
                            + leadNanos()
                            + delayNanos
                            + process.random().nextLong(1, MAX_WAKE_NANOS),
                    this::turn);
        }
    }

    private void turn() {
        if (isShutdown || !process.runs(role)) {
            isAwake = false;
            hasMissedTurn = true;
            return;
        }
        thread.runAs(this, this::work);
        process.turnEnded(role);
        isAwake = false;
        if (!tasks.isEmpty()) {
            wakeAfter(leadNanos() > 0 ? 0 : TimeUnit.MILLISECONDS.toNanos(1));
        } else if (!readyChannels.isEmpty()) {
            wake();
        } else {
            armTimer();
        }
    }

    private void work() {
        // A real thread can be frozen at any point, so afterwards its timers may run before it reads its sockets.
        boolean timersFirst = hasMissedTurn && process.random().nextBoolean();
        hasMissedTurn = false;
        for (int ready = timersFirst ? 0 : readyChannels.size(); ready > 0 && !process.hasEnded(); ready--) {
            run(readyChannels.remove()::select);
        }
        fetchFromScheduledTaskQueue(tasks);
        runTasks();
        if (isShuttingDown) {
            List.copyOf(channels).forEach(VirtualChannel::closeNow);
            cancelScheduledTasks();
            runTasks();
            isShutdown = tasks.isEmpty();
            if (isShutdown) {
                process.startThread(() -> termination.setSuccess(null));
            }
        }
    }

    private void runTasks() {
        for (int i = 0; i < MAX_TASKS_PER_TURN && !tasks.isEmpty() && !process.hasEnded() && leadNanos() == 0; i++) {
            run(tasks.remove());
        }
    }

    private void run(Runnable task) {
        thread.beginTask();
        try {
            task.run();
        } catch (RuntimeException | AssertionError failure) {
            process.reportUnhandled(failure);
        }
    }

    private void armTimer() {
        long dueNanos = nextScheduledTaskDeadlineNanos();
        if (dueNanos >= 0 && dueNanos < timerNanos) {
            timerNanos = dueNanos;
            machine.at(dueNanos, () -> {
                if (timerNanos == dueNanos) {
                    timerNanos = Long.MAX_VALUE;
                    wake();
                }
            });
        }
    }

    void add(VirtualChannel channel) {
        channels.add(channel);
    }

    void remove(VirtualChannel channel) {
        channels.remove(channel);
    }

    /**
     * Drops the work of an ended process, and frees what the real JVM would keep of it: UDP channels share direct memory, and Netty keeps a loop in a static map until it terminates.
     */
    void discard() {
        thread.runAs(this, () -> {
            List.copyOf(channels).stream()
                    .filter(VirtualUdpChannel.class::isInstance)
                    .forEach(VirtualChannel::closeNow);
            termination.trySuccess(null);
        });
        tasks.clear();
    }

    @Override
    public @Nullable EventLoopGroup parent() {
        return null;
    }

    @Override
    public EventLoop next() {
        return this;
    }

    @Override
    public ChannelFuture register(Channel channel) {
        return register(new DefaultChannelPromise(channel, this));
    }

    @Override
    public ChannelFuture register(ChannelPromise promise) {
        promise.channel().unsafe().register(this, promise);
        return promise;
    }

    @Override
    @Deprecated
    public ChannelFuture register(Channel channel, ChannelPromise promise) {
        channel.unsafe().register(this, promise);
        return promise;
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        shutdown();
        return termination;
    }

    @Override
    @Deprecated
    public void shutdown() {
        isShuttingDown = true;
        wake();
    }

    @Override
    public Future<?> terminationFuture() {
        return termination;
    }

    @Override
    public boolean isShuttingDown() {
        return isShuttingDown;
    }

    @Override
    public boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return isShutdown;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isShutdown;
    }
}
