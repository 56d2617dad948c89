/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.socket;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.Datagram;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.Transport;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A decorator that can reach an address through a new <i>flow</i>, which is a socket on a free port for that one address. A load
 * balancer keeps all datagrams from one port at one backend, so only a new port makes it choose again.
 *
 * <p>A datagram leaves through the socket at which its target was last heard. A response therefore returns to the backend that has
 * asked, and a flow that stays silent takes no traffic from one that works. The decorator sits below the encryption, whose
 * challenges must take that way too. A flow accepts datagrams only from its target.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
public final class FlowTransport extends ForwardingTransport {
    /** At most one for each target that has answered, and the latest one. */
    private final List<Flow> flows = new ArrayList<>();

    private @Nullable NodeSocket node;

    public FlowTransport(Transport delegate) {
        super(delegate);
    }

    @Override
    public Future<GossipSocket> open(Vertx vertx, GossipAddress listenAddress) {
        return delegate.open(vertx, listenAddress).map(socket -> {
            node = new NodeSocket(vertx, socket);
            return node;
        });
    }

    /**
     * Opens a flow, and closes the previous one if it has stayed silent. Nothing happens while the node's socket is closed. Call it
     * again only when the future has completed.
     *
     * @param contact runs when the flow is open; what it sends to the target leaves through that flow
     */
    public Future<Void> openFlow(GossipAddress target, Runnable contact) {
        closeIf(flow -> !flow.hasAnswered);
        return node == null ? Future.succeededFuture() : node.openFlow(target, contact);
    }

    /** Closes the flows to all other targets. */
    public void retain(Predicate<GossipAddress> targets) {
        if (!flows.isEmpty()) {
            closeIf(flow -> !targets.test(flow.target));
        }
    }

    private Future<?> closeIf(Predicate<Flow> condition) {
        List<Flow> ended = flows.stream().filter(condition).toList();
        flows.removeAll(ended);
        return Future.join(ended.stream().map(flow -> flow.socket.close()).toList());
    }

    /** Sends through this flow from now on, or through the node's socket if it is null. */
    private void route(GossipAddress target, @Nullable Flow chosen) {
        for (int i = 0; i < flows.size(); i++) { // no iterator, because this runs for each datagram
            Flow flow = flows.get(i);
            if (flow.target.equals(target)) {
                flow.isChosen = flow.equals(chosen);
            }
        }
    }

    private @Nullable Flow chosen(GossipAddress target) {
        for (int i = 0; i < flows.size(); i++) {
            Flow flow = flows.get(i);
            if (flow.isChosen && flow.target.equals(target)) {
                return flow;
            }
        }
        return null;
    }

    private static final class Flow {
        final GossipAddress target;
        final GossipSocket socket;
        boolean hasAnswered;
        boolean isChosen;

        Flow(GossipAddress target, GossipSocket socket) {
            this.target = target;
            this.socket = socket;
        }
    }

    private final class NodeSocket extends GossipSocket.Forwarding {
        private final Vertx vertx;
        private Handler<Datagram> receiver = datagram -> {};
        private Future<Void> opening = Future.succeededFuture();
        private boolean isClosed;

        NodeSocket(Vertx vertx, GossipSocket socket) {
            super(socket);
            this.vertx = vertx;
        }

        Future<Void> openFlow(GossipAddress target, Runnable contact) {
            if (isClosed) {
                return Future.succeededFuture();
            }
            opening = delegate.open(vertx, GossipAddress.of(localAddress().ip(), 0))
                    .compose(socket -> isClosed ? socket.close() : begin(new Flow(target, socket), contact));
            return opening;
        }

        private Future<Void> begin(Flow flow, Runnable contact) {
            flow.socket.datagramHandler(datagram -> received(datagram, flow));
            flow.socket.brokenHandler(failure -> closeIf(flow::equals));
            Flow before = chosen(flow.target);
            flows.add(flow);
            route(flow.target, flow);
            contact.run();
            if (!flow.hasAnswered) {
                route(flow.target, before);
            }
            return Future.succeededFuture();
        }

        private void received(Datagram datagram, Flow flow) {
            if (!datagram.source().equals(flow.target) || !flows.contains(flow)) {
                return;
            }
            if (!flow.hasAnswered) {
                closeIf(other -> other.hasAnswered && other.target.equals(flow.target));
                flow.hasAnswered = true;
            }
            route(flow.target, flow);
            receiver.handle(datagram);
        }

        @Override
        public GossipSocket datagramHandler(Handler<Datagram> handler) {
            receiver = handler;
            return super.datagramHandler(datagram -> {
                route(datagram.source(), null);
                handler.handle(datagram);
            });
        }

        @Override
        public Future<Void> send(byte[] datagram, GossipAddress target) {
            Flow flow = chosen(target);
            return flow == null ? super.send(datagram, target) : flow.socket.send(datagram, target);
        }

        @Override
        public Future<Void> close() {
            isClosed = true;
            return Future.join(super.close(), opening.otherwiseEmpty(), closeIf(flow -> true))
                    .mapEmpty();
        }
    }
}
