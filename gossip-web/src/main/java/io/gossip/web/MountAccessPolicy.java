/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.Feature;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.security.BearerTokenAuthenticator;
import io.gossip.web.internal.security.CsrfGuard;
import io.gossip.web.internal.security.HostHeaderCheck;
import io.vertx.ext.web.RoutingContext;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The access checks of a {@link GossipRouter}. They assume that the application's server is public, and that its other
 * pages share the dashboard's origin. A browser sends the application's cookies with forged requests too, so writes from
 * other origins are rejected, whatever the application's CORS policy allows.
 */
final class MountAccessPolicy implements AccessPolicy {
    private final HostHeaderCheck hosts;
    private final CsrfGuard csrfGuard;
    private final WebAccess readers;
    private final WebAccess writers;
    private final Set<AccessLevel> tokenLevels = EnumSet.noneOf(AccessLevel.class);
    private final BearerTokenAuthenticator tokens;

    MountAccessPolicy(List<String> allowedHosts, WebAccess readers, WebAccess writers) {
        this.readers = readers;
        this.writers = writers;
        hosts = new HostHeaderCheck("localhost", Set.copyOf(allowedHosts));
        csrfGuard = new CsrfGuard(hosts, Set.of());
        Map<String, AccessLevel> levels = new HashMap<>();
        for (AccessLevel level : List.of(AccessLevel.READ, AccessLevel.WRITE)) {
            for (String token : group(level).acceptedTokens()) {
                levels.put(token, level);
                tokenLevels.add(level);
            }
        }
        tokens = new BearerTokenAuthenticator(levels);
    }

    private WebAccess group(AccessLevel level) {
        return level == AccessLevel.WRITE ? writers : readers;
    }

    @Override
    public void check(RoutingContext context, AccessLevel required) {
        if (context.request().headers().getAll("Host").size() > 1) {
            throw new HttpProblemException(400, HostHeaderCheck.INVALID_HOST);
        }
        if (!hosts.allowsHostOf(context.request())) {
            throw new HttpProblemException(
                    403, "the name in the Host header is not allowed; add it to allowedHosts of the GossipRouter");
        }
        if (required == AccessLevel.WRITE) {
            checkOrigin(context);
        }
        if (required != AccessLevel.ANYONE) {
            checkClient(context, required);
        }
    }

    private void checkOrigin(RoutingContext context) {
        try {
            csrfGuard.checkWriteBehindForeignCors(context);
        } catch (HttpProblemException rejected) { // its advice names settings that a mount does not have
            throw new HttpProblemException(
                    rejected.status(),
                    "cross-origin write rejected: a browser may write only from a page of the same origin, whose host"
                            + " is in allowedHosts of the GossipRouter; a proxy must keep the Host header");
        }
    }

    private void checkClient(RoutingContext context, AccessLevel required) {
        if (group(required).admitsWithoutToken(context)
                || (required == AccessLevel.READ && writers.admitsWithoutToken(context))) {
            return;
        }
        if (tokenLevels.contains(required) || (required == AccessLevel.READ && tokens.recognizes(context))) {
            tokens.check(context, required);
            return;
        }
        throw new HttpProblemException(
                403,
                (context.user() == null ? "the request has no authenticated user" : "this user lacks the permission")
                        + "; log in to the application as a user who may "
                        + (required == AccessLevel.WRITE ? "change this member" : "read the cluster's state"));
    }

    @Override
    public Set<AccessLevel> tokenLevels() {
        return Set.copyOf(tokenLevels);
    }

    @Override
    public Set<Feature> omitted() {
        Set<Feature> omitted = EnumSet.allOf(Feature.class);
        if (!writers.equals(WebAccess.NOBODY)) {
            omitted.remove(Feature.WRITES);
        }
        if (!tokenLevels.isEmpty()) {
            omitted.remove(Feature.TOKENS);
        }
        return omitted;
    }

    @Override
    public void cors(RoutingContext context) {
        context.next(); // the application's CorsHandler decides
    }
}
