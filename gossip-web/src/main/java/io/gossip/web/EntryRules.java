/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.web.internal.routing.Access;
import io.gossip.web.internal.security.CrossOrigin;
import io.gossip.web.internal.security.Origin;
import io.gossip.web.internal.security.OriginGuard;
import io.gossip.web.internal.security.OwnHosts;
import io.gossip.web.internal.security.TokenGate;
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
final class EntryRules {
    private final OwnHosts hosts;
    private final OriginGuard pages;
    private final CrossOrigin crossOrigin;
    private final Optional<TokenGate> tokens;

    EntryRules(GossipWebOptions options) {
        WebSecurityOptions security = options.getSecurity();
        Set<Origin> origins = security.getCorsOrigins().stream()
                .map(Origin::parse)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        hosts = new OwnHosts(options.getHost(), Set.copyOf(security.getAllowedHosts()));
        pages = new OriginGuard(hosts, origins);
        crossOrigin = new CrossOrigin(origins);
        List<AccessToken> known = security.getTokens();
        tokens = known.isEmpty() ? Optional.empty() : Optional.of(new TokenGate(allowed(known)));
    }

    /** Throws the problem with a request that must not do what it needs to. */
    void check(RoutingContext context, Access needed) {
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

    private static Map<String, Access> allowed(List<AccessToken> tokens) {
        return tokens.stream()
                .collect(Collectors.toMap(
                        AccessToken::token,
                        token -> token.role() == TokenRole.WRITE ? Access.WRITE : Access.READ,
                        (one, later) -> later));
    }
}
