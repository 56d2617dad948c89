/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.transport.internal.option.WebOrigin;
import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.HttpProblemException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Rejects cross-site request forgery: writes that a page of another origin makes a browser send. Browsers identify the
 * source in {@code Sec-Fetch-Site} and {@code Origin}. Other clients send neither header and are accepted. A same-site
 * page of another origin is also rejected, because on one machine that includes every other port.
 *
 * <p>With DNS rebinding, a foreign name resolves to this machine and the browser considers its pages same-origin. A
 * browser must therefore address this node by an IP address, as {@code localhost}, or by a configured name.
 *
 * <p>A reverse proxy may terminate TLS and rewrite {@code Host}. The forwarding headers then give the original value.
 */
public final class CsrfGuard {
    private static final Set<String> SAME_ORIGIN_SITES =
            Set.of("same-origin", "none"); // "none" means typed by the user

    /** The hosts to which browsers send {@code Sec-Fetch-Site} over plain HTTP. Java writes {@code ::1} in full. */
    private static final Pattern SECURE_HOST = Pattern.compile("(?i)localhost|127(\\.\\d+){3}|\\[(::|(0:){7})1]");

    private final HostHeaderCheck hosts;
    private final Set<WebOrigin> allowedOrigins;

    /** Creates a guard that also accepts writes from pages of {@code allowedOrigins}. */
    public CsrfGuard(HostHeaderCheck hosts, Set<WebOrigin> allowedOrigins) {
        this.hosts = hosts;
        this.allowedOrigins = allowedOrigins;
    }

    public void check(RoutingContext context, AccessLevel requiredAccess) {
        if (requiredAccess == AccessLevel.WRITE) {
            checkWrite(context);
        }
    }

    /**
     * Rejects a write by GET that a page may have sent unrecognized, for example as an image. A browser sends no {@code Origin} with
     * it, and no {@code Sec-Fetch-Site} to other ways of addressing the loopback, such as {@code 0.0.0.0}. A server that requires a
     * token needs no such check, because a page cannot add that header without CORS.
     */
    public static void checkWithoutToken(RoutingContext context, AccessLevel requiredAccess) {
        HttpServerRequest request = context.request();
        HostAndPort target = request.authority(); // HTTP/1.0 may omit Host, and no browser uses it
        if (requiredAccess == AccessLevel.WRITE
                && request.method().equals(HttpMethod.GET)
                && !request.headers().contains("Sec-Fetch-Site")
                && !request.headers().contains("Origin")
                && target != null
                && !SECURE_HOST.matcher(target.host()).matches()) {
            throw new HttpProblemException(
                    403,
                    "without tokens, a write by GET must address 127.0.0.1, [::1] or localhost, because any web page could"
                            + " send it otherwise; use one of these, use POST or PUT, or configure tokens");
        }
    }

    /**
     * Checks a write behind a CORS policy that may let other origins send forwarding headers. Those headers then prove
     * nothing, so without {@code Sec-Fetch-Site}, which browsers omit over plain HTTP, the origin must match {@code Host}.
     */
    public void checkWriteBehindForeignCors(RoutingContext context) {
        checkWrite(context);
        HttpServerRequest request = context.request();
        List<String> direct = new RequestTargetOriginResolver(request).directAuthorities();
        boolean matchesHost = request.headers().getAll("Origin").stream()
                .flatMap(origin -> WebOrigin.parse(origin).stream())
                .allMatch(page -> direct.stream().anyMatch(page::hasAuthority));
        if (!matchesHost && !request.headers().contains("Sec-Fetch-Site")) {
            throw forbidden("Origin does not match Host");
        }
    }

    private void checkWrite(RoutingContext context) {
        HttpServerRequest request = context.request();
        List<WebOrigin> origins = new ArrayList<>();
        for (String origin : request.headers().getAll("Origin")) {
            // This also rejects "null", the origin of sandboxed pages.
            origins.add(
                    WebOrigin.parse(origin)
                            .orElseThrow(
                                    () -> forbidden(
                                            "the Origin header is not a valid origin, as with a sandboxed page or a local file; serve the page over HTTP or HTTPS and pass its origin to --cors-origin")));
        }
        if (!origins.isEmpty() && allowedOrigins.containsAll(origins)) {
            return;
        }
        List<String> sites = request.headers().getAll("Sec-Fetch-Site");
        for (String site : sites) {
            if (!SAME_ORIGIN_SITES.contains(site.trim().toLowerCase(Locale.ROOT))) {
                throw forbidden("Sec-Fetch-Site is " + site
                        + "; to allow writes from that page, pass its origin to --cors-origin");
            }
        }
        RequestTargetOriginResolver target = new RequestTargetOriginResolver(request);
        if (!origins.stream()
                .allMatch(page -> isSameOrigin(page, target) || (!sites.isEmpty() && isHostRewritten(page, target)))) {
            throw forbidden(
                    "Origin matches neither Host nor X-Forwarded-Host; if it is a name of this node, allow it with"
                            + " --allowed-host NAME (allowedHosts), and otherwise with --cors-origin (corsOrigins)");
        }
        if (!(sites.isEmpty() && origins.isEmpty())
                && !(hosts.allowsHostOf(request) && origins.stream().allMatch(page -> hosts.contains(page.host())))) {
            throw new HttpProblemException(
                    403,
                    "writes from a browser must use an IP address, localhost or an allowed name; pass the host name"
                            + " of the page, and that in the Host header if it differs, to --allowed-host NAME (allowedHosts)");
        }
    }

    private static boolean isSameOrigin(WebOrigin page, RequestTargetOriginResolver target) {
        return !(target.isSecure() && page.scheme().equals("http"))
                && target.authorities().stream().anyMatch(page::hasAuthority);
    }

    /**
     * Returns whether a proxy has rewritten {@code Host} without forwarding the original. In that case the only
     * evidence of a same-origin request is {@code Sec-Fetch-Site}, which pages cannot set.
     */
    private boolean isHostRewritten(WebOrigin page, RequestTargetOriginResolver target) {
        List<String> authorities = target.authorities();
        return authorities.size() == 1 && !page.hasHostOf(authorities.get(0)) && hosts.contains(page.host());
    }

    private static HttpProblemException forbidden(String reason) {
        return new HttpProblemException(403, "cross-origin write rejected: " + reason);
    }
}
