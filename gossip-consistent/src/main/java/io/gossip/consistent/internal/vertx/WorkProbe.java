/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.vertx;

import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.ThreadingModel;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;

/**
 * Finds out whether undeployed verticles are still working. Never blocks.
 *
 * <p>Vert.x keeps no list of a verticle's blocking tasks. So the probe queues a marker on each event loop and worker pool. When the
 * markers have run, all earlier tasks have begun, and one that has not ended shows as the current context of a worker thread.
 */
public final class WorkProbe {
    /** The result of the probe. */
    public enum Result {
        /** The event loops respond, and no blocking task runs. */
        IDLE,
        /** An event loop has not responded yet. */
        BLOCKED,
        /** No blocking task runs, but one may be queued in a worker pool that has not responded yet. */
        PENDING,
        /** A blocking task runs. */
        BUSY,
        /** Tasks run on threads that cannot be inspected. */
        UNKNOWN
    }

    private static final class Marker {
        final ExecutorService executor;
        volatile Result result = Result.PENDING;

        Marker(ExecutorService executor) {
            this.executor = executor;
        }

        boolean isPending() {
            return result == Result.PENDING && !executor.isShutdown(); // a shutdown drops the queued tasks
        }
    }

    private final Set<Context> contexts;
    private final List<Marker> markers;

    /** Starts a probe of the {@linkplain Deployments#unwrap unwrapped} contexts of verticles. */
    public WorkProbe(Set<Context> contexts) {
        this.contexts = contexts;
        this.markers = contexts.stream()
                .map(ContextInternal.class::cast)
                .flatMap(context -> Stream.<ExecutorService>of(
                        context.nettyEventLoop(), context.workerPool().executor()))
                .distinct()
                .map(WorkProbe::mark)
                .toList();
    }

    private static Marker mark(ExecutorService executor) {
        Marker marker = new Marker(executor);
        try {
            executor.execute(() -> marker.result = Context.isOnVertxThread() ? Result.IDLE : Result.UNKNOWN);
        } catch (RejectedExecutionException rejected) {
            marker.result = executor.isShutdown() ? Result.IDLE : Result.UNKNOWN;
        }
        return marker;
    }

    /** {@return whether all markers have run} Only a new probe then sees the tasks that were queued later. */
    public boolean isComplete() {
        return markers.stream().noneMatch(Marker::isPending);
    }

    /** {@return the current result} */
    public Result result() {
        if (markers.stream().anyMatch(marker -> marker.executor instanceof EventLoop && marker.isPending())) {
            return Result.BLOCKED;
        }
        boolean isComplete = isComplete(); // read first: a task may begin during the search
        if (markers.stream().anyMatch(marker -> marker.result == Result.UNKNOWN)
                || contexts.stream().anyMatch(context -> context.threadingModel() == ThreadingModel.VIRTUAL_THREAD)) {
            return Result.UNKNOWN;
        }
        try {
            return hasBusyWorker() ? Result.BUSY : isComplete ? Result.IDLE : Result.PENDING;
        } catch (ReflectiveOperationException | InaccessibleObjectException | SecurityException hidden) {
            return Result.UNKNOWN;
        }
    }

    private boolean hasBusyWorker() throws ReflectiveOperationException {
        Class<?> vertxThread = Class.forName("io.vertx.core.impl.VertxThread");
        Method isWorker = vertxThread.getMethod("isWorker");
        Field current = vertxThread.getDeclaredField("context");
        current.setAccessible(true);
        for (Thread thread : threads()) {
            if (vertxThread.isInstance(thread)
                    && current.get(thread) instanceof ContextInternal context
                    && contexts.contains(context.unwrap())
                    && (boolean) isWorker.invoke(thread)) {
                return true;
            }
        }
        return false;
    }

    private static Thread[] threads() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        for (int capacity = 256; ; capacity *= 2) {
            Thread[] threads = new Thread[capacity];
            int count = root.enumerate(threads);
            if (count < capacity) {
                return Arrays.copyOf(threads, count);
            }
        }
    }
}
