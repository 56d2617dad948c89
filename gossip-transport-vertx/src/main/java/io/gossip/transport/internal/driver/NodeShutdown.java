/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.engine.Input;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.group.GroupPart;
import io.gossip.transport.internal.health.NodeHealth;
import io.gossip.transport.internal.persistence.NodeStateRecorder;
import io.gossip.transport.internal.socket.SocketReopenSupervisor;
import io.gossip.transport.internal.vertx.NodeContextInvoker;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The ways in which a node leaves its cluster and stops. The public methods are thread-safe. */
public final class NodeShutdown {
    /** A limit of a stop. Members that have missed the leave learn of it from others, or detect a failure. */
    private static final long LEAVE_TIMEOUT_MILLIS = 2_000;

    private final NodeEventLoopContext context;
    private final EngineDriver driver;
    private final Liveness liveness;
    private final Rounds rounds;
    private final NodeSeeds seeds;
    private final NodeHealth health;
    private final SocketReopenSupervisor socket;
    private final @Nullable NodeStateRecorder persistence;
    private final Logger logger;
    private final Promise<Void> ended = Promise.promise();
    private final NodeContextInvoker invoker;
    private volatile @Nullable GroupPart group;
    private volatile Consumer<Boolean> onCloseBegin = isClose -> {};
    private volatile Supplier<Future<Void>> beforeClose = Future::succeededFuture;

    NodeShutdown(
            NodeEventLoopContext context,
            EngineDriver driver,
            Liveness liveness,
            Rounds rounds,
            NodeSeeds seeds,
            NodeHealth health,
            SocketReopenSupervisor socket,
            @Nullable NodeStateRecorder persistence,
            Logger logger) {
        this.context = context;
        this.driver = driver;
        this.liveness = liveness;
        this.rounds = rounds;
        this.seeds = seeds;
        this.health = health;
        this.socket = socket;
        this.persistence = persistence;
        this.logger = logger;
        this.invoker = new NodeContextInvoker(context, driver::isRunning, ended.future());
    }

    /** Completes when the socket is closed, and the store is closed or has timed out. */
    public Future<Void> ended() {
        return ended.future();
    }

    /** Registers the Raft group, which the node leaves before it leaves the cluster. */
    public void registerGroup(GroupPart part) {
        group = part;
    }

    public Optional<GroupPart> group() {
        return Optional.ofNullable(group);
    }

    /** Sets what runs at the beginning of each close or leave, and the step that a close awaits after the group was left. */
    public void beforeClose(Consumer<Boolean> onBegin, Supplier<Future<Void>> step) {
        onCloseBegin = onBegin;
        beforeClose = step;
    }

    /** Announces a graceful leave, and keeps the node running. */
    public Future<Void> leave() {
        Callable<Future<Void>> announce = () -> driver.handle(new Input.LeaveRequested());
        return invoker.whileRunning(() -> {
            onCloseBegin.accept(false);
            Future<Void> handedOver = leaveGroupBefore(Future::succeededFuture);
            return handedOver.isComplete()
                    ? announce.call()
                    : handedOver.transform(done -> invoker.whileRunning(announce));
        });
    }

    /** Leaves gracefully, and stops the node. */
    public Future<Void> close() {
        // The steps are chained on the node, because the caller's event loop may block. If there is nothing to hand
        // over, the node closes before it runs the caller's next call.
        return invoker.end(() -> {
            onCloseBegin.accept(true);
            Future<Void> handedOver = leaveGroupBefore(() -> ended().isComplete() ? ended() : beforeClose.get());
            return handedOver.isComplete()
                    ? leaveAndStop()
                    : handedOver.transform(done -> invoker.end(this::leaveAndStop));
        });
    }

    /** Stops the node without a leave. */
    public Future<Void> abort() {
        return invoker.end(this::stop);
    }

    /** Leaves the Raft group, and then takes the next step whether or not that succeeded. */
    private Future<Void> leaveGroupBefore(Supplier<Future<Void>> next) {
        GroupPart current = group;
        return current == null || ended().isComplete()
                ? next.get()
                : current.leave().transform(left -> next.get());
    }

    /** Announces a graceful leave, and stops when the notified members have confirmed it or the timeout expires. */
    private Future<Void> leaveAndStop() {
        if (driver.isRunning()) {
            driver.beginLeave(this::endLeave);
            liveness.prober().cancelResume();
            health.close();
            rounds.stop();
            seeds.stop();
            driver.after(LEAVE_TIMEOUT_MILLIS, this::endLeave);
            driver.step(driver.engine()::leave);
        }
        return ended();
    }

    private void endLeave() {
        Map<NodeIdentity, Long> unconfirmed = driver.engine().unconfirmedLeave();
        if (driver.phase() == EngineDriver.Phase.LEAVING && !unconfirmed.isEmpty()) {
            long version = driver.engine()
                    .readClosed(access -> access.node(access.self()), driver.nanoTime())
                    .orElseThrow()
                    .maxVersion();
            StringJoiner names = new StringJoiner(", ");
            unconfirmed.forEach((member, shown) -> names.add(ErrorTextSanitizer.oneLine(member.toString())
                    + (shown == 0 ? " confirmed nothing" : " confirmed version " + shown)));
            logger.log(
                    Level.WARNING,
                    "This member stops although others have not confirmed its leave at version " + version + ": "
                            + names
                            + ". Unless another member relays it, they miss the last writes, and list this member as dead."
                            + " Check those members and the network, or call awaitKnown after large writes");
        }
        stop();
    }

    private Future<Void> stop() {
        if (driver.phase() != EngineDriver.Phase.STOPPED) {
            liveness.stop(driver.phase() == EngineDriver.Phase.LEAVING);
            health.close();
            driver.stop();
            rounds.stop();
            seeds.stop();
            socket.close()
                    .eventually(() -> persistence == null ? Future.<Void>succeededFuture() : persistence.close())
                    .onComplete(closed -> {
                        context.forgetOwner();
                        driver.log().stopped();
                        ended.handle(closed);
                    });
        }
        return ended();
    }
}
