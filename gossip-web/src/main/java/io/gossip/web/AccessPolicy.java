/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.security.AllowedHosts;
import io.gossip.web.internal.security.CorsPolicy;
import io.gossip.web.internal.security.CsrfGuard;
import io.gossip.web.internal.security.TokenAuthenticator;
import io.gossip.web.internal.security.WebOrigin;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Who is let in: names, origins and tokens. Immutable and replaced as a whole, so no request is judged by half of the old and
 * half of the new ones.
 */
final class AccessPolicy {
    private final AllowedHosts hosts;
    private final CsrfGuard pages;
    private final CorsPolicy crossOrigin;
    private final Optional<TokenAuthenticator> tokens;

    AccessPolicy(GossipWebOptions options) {
        WebSecurityOptions security = options.getSecurity();
        Set<WebOrigin> origins = security.getCorsOrigins().stream()
                .map(WebOrigin::parse)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        hosts = new AllowedHosts(options.getHost(), Set.copyOf(security.getAllowedHosts()));
        pages = new CsrfGuard(hosts, origins);
        crossOrigin = new CorsPolicy(origins);
        List<AccessToken> known = security.getTokens();
        tokens = known.isEmpty() ? Optional.empty() : Optional.of(new TokenAuthenticator(allowed(known)));
    }

    /** Throws the problem with a request that must not do what it needs to. */
    void check(RoutingContext context, AccessLevel needed) {
        pages.check(context, needed);
        hosts.check(context, needed);
        tokens.ifPresent(gate -> gate.check(context, needed));
    }

    boolean needsTokens() {
        return tokens.isPresent();
    }

    void crossOrigin(RoutingContext context) {
        crossOrigin.handle(context);
    }

    private static Map<String, AccessLevel> allowed(List<AccessToken> tokens) {
        return tokens.stream()
                .collect(Collectors.toMap(
                        AccessToken::token,
                        token -> token.role() == TokenRole.WRITE ? AccessLevel.WRITE : AccessLevel.READ,
                        (one, later) -> later));
    }
}
