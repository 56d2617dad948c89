/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.monitoring;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.GossipService;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.Registration;
import io.gossip.eventbus.internal.lifecycle.HttpServers;
import io.gossip.transport.HostPort;
import io.gossip.transport.internal.logging.VertxAwareLoggerFactory;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Advertises this member's HTTP address in the reserved key {@code gossip:http} whenever a node starts.
 *
 * <p><b>Threads:</b> confined to one context.
 */
public final class HttpAddressAdvertiser {
    private static final System.Logger LOGGER = VertxAwareLoggerFactory.of(HttpAddressAdvertiser.class);

    private static final long WITHDRAWAL_SECONDS = 1;

    private final GossipService service;
    private final String boundHost;
    private final @Nullable String configured;
    private final boolean secure;
    private final HttpServers servers;
    private Registration listening = () -> {};
    private @Nullable NodeIdentity announced;
    private String logged = "";
    private Future<Void> latest = Future.succeededFuture();

    public HttpAddressAdvertiser(
            GossipService service, HttpServers servers, String boundHost, @Nullable String configured, boolean secure) {
        this.service = service;
        this.servers = servers;
        this.boundHost = boundHost;
        this.configured = configured;
        this.secure = secure;
    }

    /** Makes the address available to a member that starts later, and to other servers that stop. */
    public void listens(int port) {
        listening = servers.add(self -> address(self, port).map(address -> new HttpAddress(address, secure)));
    }

    public void announce(NodeIdentity self, int port) {
        Optional<HostPort> address = address(self, port);
        String line =
                (secure ? "HTTPS" : "HTTP") + " of " + self.nodeId() + " listens on " + new HostPort(boundHost, port)
                        + address.map(advertised -> ", advertised as " + advertised)
                                .orElse(", not advertised to other members");
        if (!line.equals(logged)) { // every reset of the view announces again
            logged = line;
            LOGGER.log(System.Logger.Level.INFO, line);
        }
        if (address.isEmpty()) {
            return;
        }
        announced = self;
        latest = service.serveHttp(new HttpAddress(address.get(), secure))
                .onFailure(failure -> LOGGER.log(
                        System.Logger.Level.WARNING,
                        "Cannot advertise the HTTP address " + address.get() + ": " + failure.getMessage()
                                + ". Other members and tools may not find this HTTP API until you correct that"
                                + " and restart the member"));
    }

    /** Returns a future that completes when the node has accepted or rejected the latest announcement. */
    public Future<Void> completion() {
        return latest.otherwiseEmpty();
    }

    /** Withdraws the address in favour of any other server's. Completes when the node has done so, or after a short timeout if it has stopped. */
    public Future<Void> withdraw() {
        listening.close();
        NodeIdentity self = announced;
        if (self == null) {
            return Future.succeededFuture();
        }
        announced = null;
        return servers.withLatest(self, survivor -> service.serveHttp(survivor.orElse(null)))
                .timeout(WITHDRAWAL_SECONDS, TimeUnit.SECONDS)
                .otherwiseEmpty();
    }

    /**
     * Returns the address to advertise. A server that is bound to the loopback interface is advertised only if gossip
     * uses that interface too. Otherwise the host is the advertised gossip host, because the bound host may be a
     * wildcard or behind NAT.
     */
    public Optional<HostPort> address(NodeIdentity self, int port) {
        if (configured != null) {
            HostPort given = HostPort.parse("advertiseAddress", configured);
            return Optional.of(given.port() == 0 ? new HostPort(given.host(), port) : given);
        }
        GossipAddress gossip = self.gossipAddress();
        if (!isLoopback(boundHost)) {
            return Optional.of(new HostPort(gossip.host(), port));
        }
        return isLoopback(gossip.host()) ? Optional.of(new HostPort(boundHost, port)) : Optional.empty();
    }

    /** Returns whether a host is a loopback address or name, without a DNS lookup. */
    public static boolean isLoopback(String host) {
        String canonical = HostPort.canonicalHost(host).orElse("");
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(canonical);
        return literal == null
                ? canonical.equals("localhost") || canonical.endsWith(".localhost")
                : literal.isLoopbackAddress();
    }
}
