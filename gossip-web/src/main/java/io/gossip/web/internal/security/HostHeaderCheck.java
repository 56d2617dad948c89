/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.core.internal.text.Utf8;
import io.gossip.transport.HostPort;
import io.gossip.web.internal.monitoring.HttpAddressAdvertiser;
import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.LastResult;
import io.netty.util.NetUtil;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the {@code Host} header against the names of this node, to prevent DNS rebinding.
 *
 * <p>If an attacker's name resolves to this machine, the browser treats the attacker's page as same-origin, and only
 * the name reveals it. On the loopback interface, no other names are legitimate, so they are always rejected. On other
 * interfaces, clients usually use names that this node cannot know, so the check applies only if allowed hosts are
 * configured.
 */
public final class HostHeaderCheck {
    /** The error for a request without exactly one valid {@code Host} header (RFC 9112 §3.2). */
    public static final String INVALID_HOST =
            "the request must have exactly one valid Host header, such as 127.0.0.1:10000";

    private final Set<String> names;
    private final boolean strict;
    private final LastResult<String, Boolean> verdicts = new LastResult<>(this::contains);

    public HostHeaderCheck(String boundHost, Set<String> allowed) {
        names = Stream.concat(allowed.stream(), Stream.of(boundHost, "localhost"))
                .map(HostPort::canonicalHost)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        strict = HttpAddressAdvertiser.isLoopback(boundHost) || !allowed.isEmpty();
    }

    /** Rejects a request with several {@code Host} headers. Vert.x itself rejects one without any. */
    public static void requireSingleHost(RoutingContext context) {
        if (context.request().headers().getAll(HttpHeaders.HOST).size() > 1) {
            throw new HttpProblemException(400, INVALID_HOST);
        }
        context.next();
    }

    public void check(RoutingContext context, AccessLevel requiredAccess) {
        HttpServerRequest request = context.request(); // HTTP/1.0 may omit Host, and no browser uses it
        if (strict && requiredAccess != AccessLevel.ANYONE && request.authority() != null && !allowsHostOf(request)) {
            throw new HttpProblemException(
                    403,
                    "the name in the Host header, '"
                            + Utf8.shortened(request.authority().host(), 253)
                            + "', is not allowed: use an IP address or localhost, or allow the name on the member"
                            + " with --allowed-host NAME (allowedHosts)");
        }
    }

    /** Returns whether the {@code Host} header of a request is allowed. */
    public boolean allowsHostOf(HttpServerRequest request) {
        HostAndPort host = request.authority();
        return host != null && verdicts.of(host.host());
    }

    /** Returns whether a host is allowed, which means that an attacker's page cannot be served from it. */
    public boolean contains(String host) {
        return HostPort.canonicalHost(host)
                .filter(name -> names.contains(name)
                        || NetUtil.isValidIpV4Address(name)
                        || NetUtil.isValidIpV6Address(name)
                        || name.endsWith(".localhost")) // reserved by RFC 6761
                .isPresent();
    }
}
