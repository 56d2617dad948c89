/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.GossipService;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Holds back a configured service without a host until the member has its HTTP address. A web verticle that started first would
 * announce that address only after the member has begun to gossip, so the gate asks for it.
 *
 * <p><b>Threads:</b> thread-safe.
 */
public final class ServiceGate {
    private static final Logger LOG = VertxAwareLoggerFactory.of(ServiceGate.class);

    private final Future<?> httpStarted;
    private final HttpServers servers;
    private final String type;
    private final Promise<Void> opened = Promise.promise();

    public ServiceGate(Future<?> httpStarted, HttpServers servers, String type) {
        this.httpStarted = httpStarted;
        this.servers = servers;
        this.type = type;
    }

    /** {@return a future that completes when the service has its address, and fails if HTTP has failed to start} */
    public Future<Void> opened() {
        return opened.future();
    }

    /** Opens the gate when HTTP has started. The result does not wait for that start, which may wait for the member's. */
    public Future<Void> memberStarted(ReconfigurableMember member, GossipService service) {
        if (httpStarted.succeeded()) {
            return open(member, service);
        }
        httpStarted.onComplete(started -> open(member, service), opened::fail);
        return Future.succeededFuture();
    }

    private Future<Void> open(ReconfigurableMember member, GossipService service) {
        Future<Void> advertised = member.host().servesHttp()
                ? Future.succeededFuture()
                : advertise(member.node().self(), service);
        return advertised.otherwiseEmpty().andThen(done -> opened.complete());
    }

    private Future<Void> advertise(NodeIdentity self, GossipService service) {
        return servers.withLatest(self, address -> {
            if (address.isPresent()) {
                return service.serveHttp(address.get());
            }
            LOG.log(
                    Level.WARNING,
                    "The service '" + type + "' is offered at the gossip address " + self.gossipAddress()
                            + ", because it has no host and this member advertises no HTTP address. Give the service a host, or serve HTTP"
                            + " on an interface that the other members can reach");
            return Future.succeededFuture();
        });
    }
}
