/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.dashboard;

import io.gossip.web.internal.routing.ContentNegotiation;
import io.gossip.web.internal.routing.HttpResource;
import io.gossip.web.internal.routing.ProblemException;
import io.gossip.web.internal.routing.RequestParameters;
import io.gossip.web.internal.routing.ResourceRouter;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * {@code GET /dashboard}: the live page and the files it is made of, from the jar. It holds no data: what it shows it
 * asks for with the requests that are open to everybody else. Nothing is loaded from elsewhere, and no script runs but
 * ours: what other members wrote is text, whoever wrote it.
 *
 * <p>Plain HTML, CSS and modules, served as they lie in the sources: nothing has to be built, downloaded or kept up to
 * date.
 */
public final class DashboardPage {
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
            "dom.js",
            "event-log.js",
            "event-stream.js",
            "format.js",
            "history.js",
            "icon.svg",
            "json.js",
            "key-editor.js",
            "key-list.js",
            "keys-panel.js",
            "main.js",
            "maps-panel.js",
            "members-panel.js",
            "overview-panel.js",
            "services-panel.js",
            "singletons-panel.js",
            "style.css",
            "url-state.js",
            "virtual-table.js");

    public void addTo(ResourceRouter resources) {
        StaticContent page = new StaticContent(
                StaticContent.load("dashboard/index.html"),
                Map.of(
                        "Content-Type", "text/html; charset=utf-8",
                        "Content-Security-Policy", CONTENT_POLICY,
                        "Cross-Origin-Opener-Policy", "same-origin",
                        "Referrer-Policy", "no-referrer"));
        Map<String, StaticContent> files = FILES.stream().collect(Collectors.toMap(name -> name, DashboardPage::file));
        resources.add(HttpResource.at(PATH).readByAnyone(page::answerAsPage));
        resources.add(HttpResource.at(PATH + "/{file}").readByAnyone(context -> answerFile(context, files)));
    }

    /**
     * Whether a browser navigates: then {@code Accept} names {@code application/xhtml+xml}. {@code text/html} says less,
     * the JDK's {@code HttpURLConnection} names it unless told otherwise; it decides where JSON is ruled out.
     */
    public static boolean isWantedBy(RoutingContext context) {
        return context.parsedHeaders().accept().stream()
                        .anyMatch(range -> range.mediaType().equalsIgnoreCase(NAVIGATION))
                || (ContentNegotiation.accepts(context, HTML)
                        && !ContentNegotiation.accepts(context, ContentNegotiation.JSON));
    }

    /**
     * Sends a browser that asks for the cluster to the page, as seen from here: there may be a path before ours. If that has no
     * slash at its end, only the proxy that took it away can tell it.
     */
    public static void redirect(RoutingContext context) {
        String told = Objects.requireNonNullElse(context.request().getHeader("X-Forwarded-Prefix"), "");
        Matcher prefix = PREFIX.matcher(told);
        StaticContent.redirect(context, prefix.matches() ? prefix.group(1) + PATH : PATH.substring(1));
    }

    private static void answerFile(RoutingContext context, Map<String, StaticContent> files) {
        String name = RequestParameters.among(context).required("file");
        StaticContent file = files.get(name);
        if (file == null) {
            throw new ProblemException(404, "the dashboard has no such file");
        }
        file.answer(context);
    }

    private static StaticContent file(String name) {
        return new StaticContent(StaticContent.load("dashboard/" + name), Map.of("Content-Type", contentType(name)));
    }

    private static String contentType(String name) {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "css" -> "text/css; charset=utf-8";
            case "js" -> "text/javascript; charset=utf-8";
            case "svg" -> "image/svg+xml";
            default -> throw new IllegalArgumentException("no content type is known for " + name);
        };
    }
}
