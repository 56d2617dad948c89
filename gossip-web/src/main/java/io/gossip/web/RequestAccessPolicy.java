/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.transport.internal.option.WebOrigin;
import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.Feature;
import io.gossip.web.internal.security.BearerTokenAuthenticator;
import io.gossip.web.internal.security.CorsPolicy;
import io.gossip.web.internal.security.CsrfGuard;
import io.gossip.web.internal.security.HostHeaderCheck;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The access checks for requests: allowed hosts, origins and bearer tokens. A policy is immutable and is replaced as a
 * whole, so that no request is checked against a mix of old and new settings.
 */
final class RequestAccessPolicy implements AccessPolicy {
    private final HostHeaderCheck hosts;
    private final CsrfGuard csrfGuard;
    private final CorsPolicy cors;
    private final Optional<BearerTokenAuthenticator> tokens;

    RequestAccessPolicy(GossipWebOptions options) {
        WebSecurityOptions security = options.getSecurity();
        Set<WebOrigin> origins = security.getCorsOrigins().stream()
                .map(WebOrigin::parse)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        hosts = new HostHeaderCheck(options.getHost(), Set.copyOf(security.getAllowedHosts()));
        csrfGuard = new CsrfGuard(hosts, origins);
        cors = new CorsPolicy(origins);
        List<AccessToken> configured = security.getTokens();
        tokens = configured.isEmpty() && !security.isTokenRequired()
                ? Optional.empty()
                : Optional.of(new BearerTokenAuthenticator(accessLevels(configured)));
    }

    @Override
    public void check(RoutingContext context, AccessLevel required) {
        csrfGuard.check(context, required);
        hosts.check(context, required);
        tokens.ifPresentOrElse(
                authenticator -> authenticator.check(context, required),
                () -> CsrfGuard.checkWithoutToken(context, required));
    }

    @Override
    public Set<AccessLevel> tokenLevels() {
        return tokens.isPresent() ? Set.of(AccessLevel.READ, AccessLevel.WRITE) : Set.of();
    }

    @Override
    public Set<Feature> omitted() {
        return Set.of();
    }

    @Override
    public void cors(RoutingContext context) {
        cors.handle(context);
    }

    private static Map<String, AccessLevel> accessLevels(List<AccessToken> tokens) {
        return tokens.stream()
                .collect(Collectors.toMap(
                        AccessToken::token,
                        token -> token.role() == TokenRole.WRITE ? AccessLevel.WRITE : AccessLevel.READ,
                        (one, later) -> later));
    }
}
