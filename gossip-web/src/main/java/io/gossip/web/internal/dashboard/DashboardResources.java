/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.dashboard;

import io.gossip.web.internal.routing.AcceptHeaderCheck;
import io.gossip.web.internal.routing.Feature;
import io.gossip.web.internal.routing.HttpProblemException;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.MountPath;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Serves {@code GET /dashboard} and its files from the jar. The page contains no data; it uses the same API as any
 * other client. Its content security policy allows only its own scripts and resources, and it displays data from
 * members only as text.
 *
 * <p>The page is plain HTML, CSS and JavaScript modules, so it needs no build step and has no dependencies.
 */
public final class DashboardResources {
    private static final String PATH = "/dashboard";
    private static final Pattern PREFIX = Pattern.compile("((?:/[\\w.~%-]+)+)/?");
    private static final String NAVIGATION = "application/xhtml+xml";
    private static final String HTML = "text/html";
    private static final String CONTENT_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                    + " connect-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none';"
                    + " require-trusted-types-for 'script'";
    static final List<String> FILES = List.of(
            "agreement.js",
            "api.js",
            "bus-panel.js",
            "cluster-model.js",
            "compare-panel.js",
            "connection.js",
            "consistent-panel.js",
            "dialogs.js",
            "dom.js",
            "event-log.js",
            "event-stream.js",
            "format.js",
            "groups.js",
            "history.js",
            "icon.svg",
            "json.js",
            "key-editor.js",
            "key-list.js",
            "keys-panel.js",
            "main.js",
            "maps-panel.js",
            "problem-list.js",
            "members-panel.js",
            "names.js",
            "overview-panel.js",
            "service-model.js",
            "services-panel.js",
            "singletons-panel.js",
            "style.css",
            "text-draft.js",
            "url-state.js",
            "virtual-table.js");

    /** Adds the page and its files. The page's scripts and styles find the omitted features in {@code data-without}. */
    public void addTo(ResourceRouter resources, Set<Feature> omitted) {
        String without = omitted.stream().sorted().map(Feature::name).collect(Collectors.joining(" "));
        String html = ETaggedStaticResponse.load("dashboard/index.html").toString();
        ETaggedStaticResponse page = new ETaggedStaticResponse(
                Buffer.buffer(html.replace("data-without=\"\"", "data-without=\"" + without + "\"")),
                Map.of(
                        "Content-Type", "text/html; charset=utf-8",
                        "Content-Security-Policy", CONTENT_POLICY,
                        "Cross-Origin-Opener-Policy", "same-origin",
                        "Referrer-Policy", "no-referrer"));
        Map<String, ETaggedStaticResponse> files = new HashMap<>(); // most members never serve one
        resources.add(HttpResource.at(PATH).readByAnyone(page::respondAsPage));
        resources.add(HttpResource.at(PATH + "/{file}").readByAnyone(context -> sendFile(context, files)));
    }

    /**
     * Returns whether a request is a browser navigation, which lists {@code application/xhtml+xml} in {@code Accept}.
     * {@code text/html} counts only if JSON is not acceptable, because the JDK's {@code HttpURLConnection} sends it by
     * default.
     */
    public static boolean isBrowserNavigation(RoutingContext context) {
        return context.parsedHeaders().accept().stream()
                        .anyMatch(range -> range.mediaType().equalsIgnoreCase(NAVIGATION))
                || (AcceptHeaderCheck.accepts(context, HTML)
                        && !AcceptHeaderCheck.accepts(context, AcceptHeaderCheck.JSON));
    }

    /**
     * Redirects a browser from the root to the dashboard. The location is relative, because a proxy may add a path
     * prefix. If the browser's URL lacks a trailing slash, a relative location is wrong, so {@code X-Forwarded-Prefix}
     * takes precedence. A mount does not need that header, because it knows the last segment of its path.
     */
    public static void redirect(RoutingContext context) {
        String mount = MountPath.prefix(context);
        if (!mount.isEmpty()) {
            String directory = context.request().path().equals(mount) ? mount.substring(mount.lastIndexOf('/')) : "";
            ETaggedStaticResponse.redirect(context, "." + directory + PATH);
            return;
        }
        String forwardedPrefix = Objects.requireNonNullElse(context.request().getHeader("X-Forwarded-Prefix"), "");
        Matcher prefix = PREFIX.matcher(forwardedPrefix);
        ETaggedStaticResponse.redirect(context, prefix.matches() ? prefix.group(1) + PATH : PATH.substring(1));
    }

    private static void sendFile(RoutingContext context, Map<String, ETaggedStaticResponse> files) {
        String name = RequestParameters.ignoringUnknown(context).required("file");
        if (!FILES.contains(name)) {
            throw new HttpProblemException(
                    404,
                    "the dashboard has no such file; open /dashboard, or reload the page if the node was upgraded");
        }
        files.computeIfAbsent(name, DashboardResources::file).respond(context);
    }

    private static ETaggedStaticResponse file(String name) {
        return new ETaggedStaticResponse(
                ETaggedStaticResponse.load("dashboard/" + name), Map.of("Content-Type", contentType(name)));
    }

    private static String contentType(String name) {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "css" -> "text/css; charset=utf-8";
            case "js" -> "text/javascript; charset=utf-8";
            case "svg" -> "image/svg+xml";
            default ->
                throw new IllegalArgumentException(
                        "the dashboard file " + name + " has no known content type; please report this bug");
        };
    }
}
