/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.simulation;

import io.gossip.cluster.GossipClusterManager;
import io.gossip.common.internal.status.ManagerPort;
import io.gossip.common.internal.status.Ports;
import io.gossip.common.internal.status.VerticleMember;
import io.gossip.junit.Fault;
import io.gossip.junit.internal.vertx.VertxLauncher;
import io.gossip.junit.internal.vertx.VirtualProcess;
import io.gossip.transport.GossipNode;
import io.gossip.transport.GossipNodeOptions;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import org.jspecify.annotations.Nullable;

/** One process on a {@link Host}, from its start to its end. A restart is a new member. */
public final class Member {
    private final Simulation simulation;
    private final Host host;
    private final VirtualProcess process;
    private final VertxLauncher launcher;
    private final Promise<Void> ready = Promise.promise();
    private final Promise<Void> ended = Promise.promise();
    private final Set<Promise<?>> calls = new LinkedHashSet<>();
    private @Nullable GossipClusterManager manager;
    private @Nullable GossipNode plainNode;
    private @Nullable Context context;
    private boolean isStopping;

    Member(Simulation simulation, Host host, String name) {
        this.simulation = simulation;
        this.host = host;
        this.process = new VirtualProcess(
                name,
                host.machine(),
                host.disk().volume(),
                simulation.thread(),
                failure -> simulation.timeline().add(name, Level.SEVERE, "Unhandled exception", failure));
        this.launcher = new VertxLauncher(
                process,
                simulation.nameServer()::resolve,
                simulation.nameServer().hostsFile(),
                host.variables());
    }

    Member startClustered(GossipNodeOptions options) {
        GossipClusterManager created = launcher.manager(options);
        manager = created;
        return start(() -> launcher.clustered(created));
    }

    Member startPlain(GossipNodeOptions options) {
        GossipNodeOptions own = new GossipNodeOptions(options);
        return start(() -> {
            Vertx vertx = launcher.plain();
            return GossipNode.start(vertx, own).map(node -> {
                plainNode = node;
                return vertx;
            });
        });
    }

    Member startVertx() {
        return start(() -> Future.succeededFuture(launcher.plain()));
    }

    private Member start(Supplier<Future<Vertx>> main) {
        simulation.timeline().note("start " + this + " at " + host.address());
        process.startThread(() -> Future.succeededFuture()
                .compose(begun -> main.get())
                .onComplete(result -> process.startThread(() -> started(result))));
        return this;
    }

    private void started(AsyncResult<Vertx> result) {
        if (result.succeeded()) {
            context = result.result().getOrCreateContext();
            simulation.timeline().note(this + " is ready");
            ready.complete();
        } else {
            simulation.timeline().note(this + " has failed to start: " + result.cause());
            ready.fail(result.cause());
            exit();
        }
    }

    /** {@return the host of this member} */
    public Host host() {
        return host;
    }

    /** {@return completes when {@code buildClustered()} has succeeded} If that fails, the process ends, as an application's would. */
    public Future<Void> ready() {
        return ready.future();
    }

    /** {@return completes when the process has ended, for whatever reason} */
    public Future<Void> ended() {
        return ended.future();
    }

    /** {@return whether the process has ended} */
    public boolean hasEnded() {
        return process.hasEnded();
    }

    /** {@return whether a {@link #pause} lasts} */
    public boolean isPaused() {
        return process.isPaused();
    }

    /** {@return whether {@link #stop} has been called} */
    public boolean isStopping() {
        return isStopping;
    }

    /** {@return the Vert.x instance; null until the member is ready} */
    public @Nullable Vertx vertx() {
        return context == null ? null : context.owner();
    }

    /**
     * {@return the cluster manager}
     *
     * @throws IllegalStateException if this member is a plain node
     */
    public GossipClusterManager manager() {
        if (manager == null) {
            throw new IllegalStateException(
                    this + " is a plain node. Use Host.start for a member with a cluster manager");
        }
        return manager;
    }

    /** {@return the gossip node; null before it has started, and after a cluster manager has left} With only Vert.x, it is a verticle's. */
    public @Nullable GossipNode node() {
        if (manager != null) {
            return manager.node();
        }
        return plainNode != null
                ? plainNode
                : verticle().map(VerticleMember::node).orElse(null);
    }

    /** {@return the member of a deployed {@code GossipVerticle}} */
    public Optional<VerticleMember> verticle() {
        return Optional.ofNullable(vertx()).flatMap(VerticleMember::of);
    }

    /** {@return the Vert.x node ids of the members that the cluster manager reaches} {@code getNodes()} may also list silent ones. */
    public List<String> reachable() {
        return Optional.ofNullable(node())
                .flatMap(Ports::manager)
                .map(ManagerPort::reachable)
                .orElse(List.of());
    }

    /**
     * Runs application code on an event loop of this member. While the member is paused, the code waits.
     *
     * @return the result of the code. Fails with {@link IllegalStateException} if the member is not ready, or ends first
     */
    public <T extends @Nullable Object> Future<T> call(Function<Vertx, Future<T>> code) {
        Context running = context;
        if (running == null || hasEnded()) {
            return Future.failedFuture(new IllegalStateException(
                    this + (hasEnded() ? " has ended" : " is not ready. Wait for ready() first")));
        }
        Promise<T> result = Promise.promise();
        calls.add(result);
        result.future().onComplete(done -> calls.remove(result));
        try {
            running.runOnContext(now -> Future.succeededFuture()
                    .compose(begun ->
                            Objects.requireNonNull(code.apply(running.owner()), "The code must return a future"))
                    .onComplete(result::tryComplete, result::tryFail));
        } catch (RejectedExecutionException closed) {
            result.fail(new IllegalStateException(this + " has closed its Vert.x", closed));
        }
        return result.future();
    }

    /** Sets the observer that runs, outside the member, whenever one of its event loops has had a turn. It must not advance the time. */
    public void afterEachTurn(Runnable observer) {
        process.afterEachTurn(observer);
    }

    /**
     * Stops the member gracefully, as a shutdown hook does at SIGTERM: it closes Vert.x, and then the process ends. A member that is not
     * ready has no such hook yet, and ends at once.
     *
     * @return the same as {@link #ended}
     */
    public Future<Void> stop() {
        Context running = context;
        if (!isStopping && !hasEnded()) {
            isStopping = true;
            simulation.timeline().note("stop " + this);
            if (running == null) {
                exit();
            } else {
                process.startThread(
                        () -> running.owner().close().onComplete(closed -> process.startThread(this::exit)));
            }
        }
        return ended();
    }

    /** Ends the process at once, as SIGKILL does. Its host closes its connections, and refuses new ones. */
    public void kill() {
        if (!hasEnded()) {
            simulation.timeline().note("kill " + this);
            exit();
        }
    }

    void exit() {
        if (!hasEnded()) {
            process.exit();
            simulation.timeline().note(this + " has ended");
            IllegalStateException failure = new IllegalStateException(this + " has ended");
            ready.tryFail(failure);
            List.copyOf(calls).forEach(call -> call.tryFail(failure));
            ended.complete();
        }
    }

    /** Freezes all threads, as SIGSTOP or a long garbage collection does. The host still accepts connections and buffers data. */
    public Fault pause() {
        return simulation.begin("pause " + this, process.pause());
    }

    /** Blocks the event loops of Vert.x, as a badly written verticle does. The node of a cluster manager keeps running. */
    public Fault stallApplication() {
        return simulation.begin("stall the application of " + this, process.stallApplication());
    }

    /** Blocks the dedicated event loop of the cluster manager's node. The application keeps running. */
    public Fault stallNode() {
        return simulation.begin("stall the node of " + this, process.stallNode());
    }

    /** {@return the name in the timeline: that of the host, and the number of the start on it} */
    @Override
    public String toString() {
        return process.name();
    }
}
