/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.Registration;
import io.gossip.transport.internal.vertx.PerVertx;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The web verticles that listen for one address prefix, whether or not its member has started.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class HttpServers {
    /** A server that listens. */
    public interface Server {
        /** {@return the address that it advertises for a member; empty if other members cannot reach it} Called on any thread. */
        Optional<HttpAddress> address(NodeIdentity member);
    }

    private final List<Server> servers = new ArrayList<>();

    private HttpServers() {}

    public static HttpServers of(Vertx vertx, String prefix) {
        return PerVertx.get(vertx, "HTTP servers of " + prefix, HttpServers.class, HttpServers::new);
    }

    /** Adds a server until the result is closed. */
    public synchronized Registration add(Server server) {
        servers.add(server);
        return () -> remove(server);
    }

    private synchronized void remove(Server server) {
        servers.remove(server);
    }

    /** Passes the latest server's address to an action that writes it. The lock keeps those writes in the order of the changes. */
    public synchronized Future<Void> withLatest(
            NodeIdentity member, Function<Optional<HttpAddress>, Future<Void>> action) {
        return action.apply(servers.stream()
                .flatMap(server -> server.address(member).stream())
                .reduce((earlier, later) -> later));
    }
}
