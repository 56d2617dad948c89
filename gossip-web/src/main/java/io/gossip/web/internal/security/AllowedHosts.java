/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.transport.HostPort;
import io.gossip.web.internal.monitoring.HttpAnnouncement;
import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.ProblemException;
import io.netty.util.NetUtil;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names by which this node may be called, and the gate that refuses other ones.
 *
 * <p>A page of a name that its owner lets resolve to this machine is of our origin for the browser, which then adds no
 * header that would tell (DNS rebinding). Only the name gives it away. Where only this machine can connect, no other name
 * than those here is in use, so all others are refused. Elsewhere names are the usual way to reach a node, and we
 * cannot know them: then the gate is shut only if they are configured.
 */
public final class AllowedHosts {
    /** What HTTP asks for (RFC 9112 §3.2). */
    public static final String ONE_HOST = "there must be one Host, like 127.0.0.1:10000";

    private final Set<String> names;
    private final boolean strict;

    public AllowedHosts(String boundHost, Set<String> allowed) {
        names = Stream.concat(allowed.stream(), Stream.of(boundHost, "localhost"))
                .map(HostPort::canonicalHost)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        strict = HttpAnnouncement.isLoopback(boundHost) || !allowed.isEmpty();
    }

    /** Lets a request go on unless it names several hosts. Vert.x refuses what names none. */
    public static void requireOne(RoutingContext context) {
        if (context.request().headers().getAll("Host").size() > 1) {
            throw new ProblemException(400, ONE_HOST);
        }
        context.next();
    }

    public void check(RoutingContext context, AccessLevel needed) {
        HttpServerRequest request = context.request(); // HTTP/1.0 need not name a host, and no browser speaks it
        if (strict && needed != AccessLevel.ANYONE && request.authority() != null && !areNamedBy(request)) {
            throw new ProblemException(
                    403,
                    "this node does not answer to the name in Host: use an IP address or localhost, or allow the name"
                            + " with --allowed-host NAME (allowedHosts)");
        }
    }

    /** Whether {@code Host} is one of them. */
    boolean areNamedBy(HttpServerRequest request) {
        HostAndPort host = request.authority();
        return host != null && contains(host.host());
    }

    /** Whether a host is one that a foreign page cannot be of. */
    public boolean contains(String host) {
        return HostPort.canonicalHost(host)
                .filter(name -> names.contains(name)
                        || NetUtil.isValidIpV4Address(name)
                        || NetUtil.isValidIpV6Address(name)
                        || name.endsWith(".localhost")) // belongs to nobody, RFC 6761
                .isPresent();
    }
}
