/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.engine.Input;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.driver.EngineDriver;
import io.gossip.transport.internal.driver.NodeRuntime;
import io.gossip.transport.internal.peer.PeerPortConnectionManager;
import io.gossip.transport.internal.persistence.DirectoryStore;
import io.gossip.transport.internal.persistence.NodeStateRecorder;
import io.gossip.transport.internal.socket.SocketReopenSupervisor;
import io.gossip.transport.internal.startup.NodeStartupInfo;
import io.gossip.transport.internal.vertx.NodeContextInvoker;
import io.gossip.transport.internal.vertx.NodeEventLoopContext;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node that has started. {@code GossipNode} shows them to applications, and {@link NodeInternals} to the other modules.
 *
 * @param directory null without a data directory
 * @param persistence null without a store
 * @param port null without a peer port
 */
public record RunningNode(
        NodeEventLoopContext context,
        NodeContextInvoker invoker,
        NodeStartupInfo startup,
        SecretRule secretRule,
        @Nullable DirectoryStore directory,
        SocketReopenSupervisor socket,
        @Nullable NodeStateRecorder persistence,
        @Nullable PeerPortConnectionManager port,
        NodeRuntime runtime) {
    public EngineDriver driver() {
        return runtime.driver();
    }

    /** Runs a function with access to the cluster state. May be called from any thread. */
    public <T> Future<T> withState(Function<? super ClusterAccess, ? extends T> function) {
        return context.call(() -> driver().withState(Map.of(), function));
    }

    /** Starts a handshake with an address. May be called from any thread. */
    public Future<Void> gossip(GossipAddress target) {
        return invoker.whileRunning(() -> driver().handle(new Input.GossipRequested(target)));
    }
}
