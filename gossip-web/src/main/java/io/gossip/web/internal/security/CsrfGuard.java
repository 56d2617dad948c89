/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.security;

import io.gossip.web.internal.routing.AccessLevel;
import io.gossip.web.internal.routing.ProblemException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Refuses writes that a page of another origin makes a browser send. Browsers say where a request comes from in
 * {@code Sec-Fetch-Site} and {@code WebOrigin}; other programs send neither and are let through. A page of the same site
 * but another origin is foreign too: on one machine that is any other port.
 *
 * <p>To a browser, a page of a foreign name is of our origin once that name resolves to this machine (DNS rebinding). So
 * what a browser sends must name us by an IP address, as {@code localhost}, or by the name we are configured with.
 *
 * <p>A proxy in front may end TLS and give {@code Host} another value: then it tells which one the browser sent.
 */
public final class CsrfGuard {
    private static final Set<String> OWN = Set.of("same-origin", "none"); // none: typed by the user

    private final AllowedHosts hosts;
    private final Set<WebOrigin> allowedOrigins;

    /** {@code allowedOrigins} are those whose pages may write. */
    public CsrfGuard(AllowedHosts hosts, Set<WebOrigin> allowedOrigins) {
        this.hosts = hosts;
        this.allowedOrigins = allowedOrigins;
    }

    public void check(RoutingContext context, AccessLevel needed) {
        if (needed == AccessLevel.WRITE) {
            checkWrite(context);
        }
    }

    private void checkWrite(RoutingContext context) {
        HttpServerRequest request = context.request();
        List<WebOrigin> pages = new ArrayList<>();
        for (String origin : request.headers().getAll("Origin")) {
            // "null", the origin of sandboxed pages, is none, among others
            pages.add(WebOrigin.parse(origin).orElseThrow(() -> refusal("Origin names no page")));
        }
        if (!pages.isEmpty() && allowedOrigins.containsAll(pages)) {
            return;
        }
        List<String> sites = request.headers().getAll("Sec-Fetch-Site");
        for (String site : sites) {
            if (!OWN.contains(site.trim().toLowerCase(Locale.ROOT))) {
                throw refusal("Sec-Fetch-Site is " + site);
            }
        }
        ProxiedRequest sent = new ProxiedRequest(request);
        if (!pages.stream().allMatch(page -> isOwn(page, sent) || (!sites.isEmpty() && isRenamed(page, sent)))) {
            throw refusal(
                    "Origin is another than Host, or than the host that a proxy tells in X-Forwarded-Host; if it is"
                            + " this node's own, allow its name with --allowed-host NAME (allowedHosts)");
        }
        if (!(sites.isEmpty() && pages.isEmpty())
                && !(hosts.areNamedBy(request) && pages.stream().allMatch(page -> hosts.contains(page.host())))) {
            throw new ProblemException(
                    403,
                    "a browser may write only under an IP address, localhost or a name that this node knows: allow the name"
                            + " in its address bar, or in Host, with --allowed-host NAME (allowedHosts)");
        }
    }

    private static boolean isOwn(WebOrigin page, ProxiedRequest sent) {
        return !(sent.isSecure() && page.scheme().equals("http"))
                && sent.authorities().stream().anyMatch(page::isAt);
    }

    /**
     * Whether a proxy has put its own name for us into Host and tells no other. Then only the browser knows that the page is
     * of our origin, and has said so in {@code Sec-Fetch-Site}, which no page can write.
     */
    private boolean isRenamed(WebOrigin page, ProxiedRequest sent) {
        List<String> told = sent.authorities();
        return told.size() == 1 && !page.isOnHostOf(told.get(0)) && hosts.contains(page.host());
    }

    private static ProblemException refusal(String reason) {
        return new ProblemException(403, "a page of a foreign origin must not write: " + reason);
    }
}
