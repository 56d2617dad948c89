/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.core.engine.Input;
import io.gossip.transport.group.GroupPart;
import io.gossip.transport.internal.vertx.NodeContextInvoker;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The ways in which a node leaves its cluster. Thread-safe. */
public final class NodeShutdown {
    private final EngineDriver driver;
    private final NodeContextInvoker invoker;
    private volatile @Nullable GroupPart group;
    private volatile Consumer<Boolean> onCloseBegin = isClose -> {};
    private volatile Supplier<Future<Void>> beforeClose = Future::succeededFuture;

    public NodeShutdown(EngineDriver driver, NodeContextInvoker invoker) {
        this.driver = driver;
        this.invoker = invoker;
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
            Future<Void> handedOver =
                    leaveGroupBefore(() -> driver.ended().isComplete() ? driver.ended() : beforeClose.get());
            return handedOver.isComplete() ? driver.close() : handedOver.transform(done -> invoker.end(driver::close));
        });
    }

    /** Stops the node without a leave. */
    public Future<Void> abort() {
        return invoker.end(driver::abort);
    }

    /** Leaves the Raft group, and then takes the next step whether or not that succeeded. */
    private Future<Void> leaveGroupBefore(Supplier<Future<Void>> next) {
        GroupPart current = group;
        return current == null || driver.ended().isComplete()
                ? next.get()
                : current.leave().transform(left -> next.get());
    }
}
