/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.routing;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One path and what each method does there; a {@link ProblemException} thrown becomes the answer. OPTIONS tells which methods
 * those are; any other is answered 405.
 */
public final class HttpResource {
    private static final String PATH_VALUES = "gossip.pathValues";
    private static final String PATTERN = "gossip.pattern";
    private static final String ACTION = "gossip.action";

    private final PathPattern path;
    private final boolean isJson;
    private final Map<HttpMethod, Guarded> actions = new LinkedHashMap<>();
    private Predicate<RoutingContext> takesDetour = context -> false;
    private Handler<RoutingContext> detour = context -> {};

    private HttpResource(PathPattern path, boolean isJson) {
        this.path = path;
        this.isJson = isJson;
    }

    /**
     * A resource that does nothing yet.
     *
     * @param path see {@link PathPattern}
     */
    public static HttpResource at(String path) {
        return new HttpResource(new PathPattern(path), false);
    }

    /** The same, with answers in JSON: who does not accept that gets 406, and nothing is done. */
    public static HttpResource json(String path) {
        return new HttpResource(new PathPattern(path), true);
    }

    /** GET, and HEAD with it: what the action sends to HEAD must have no body. */
    public HttpResource read(Handler<RoutingContext> action) {
        return readBy(AccessLevel.READ, action);
    }

    /** GET and HEAD of what is no secret. */
    public HttpResource readByAnyone(Handler<RoutingContext> action) {
        return readBy(AccessLevel.ANYONE, action);
    }

    /** GET and HEAD, with a say in who may. */
    public HttpResource readBy(AccessLevel needed, Handler<RoutingContext> action) {
        actions.put(HttpMethod.GET, new Guarded(needed, action));
        actions.put(HttpMethod.HEAD, new Guarded(needed, action));
        return this;
    }

    /**
     * GET and HEAD of some readers only lead elsewhere, which is no secret: they need no right for it.
     *
     * @param action redirects them
     */
    public HttpResource detour(Predicate<RoutingContext> readers, Handler<RoutingContext> action) {
        takesDetour = readers;
        detour = action;
        return this;
    }

    /** A method that changes something: never HEAD. */
    public HttpResource write(HttpMethod method, Handler<RoutingContext> action) {
        actions.put(method, new Guarded(AccessLevel.WRITE, action));
        return this;
    }

    public PathPattern path() {
        return path;
    }

    /** The methods that do something, OPTIONS not among them. */
    public Set<HttpMethod> methods() {
        return actions.keySet();
    }

    /** What a request with this method needs to be let in; nothing if the method does nothing here. */
    public AccessLevel needed(HttpMethod method) {
        Guarded guarded = actions.get(method);
        return guarded == null ? AccessLevel.ANYONE : guarded.needed();
    }

    /** Whether the request is for this resource; then its path values are known. */
    boolean isAt(RoutingContext context, String rawPath) {
        Optional<Map<String, String>> values = path.match(rawPath);
        values.ifPresent(found -> context.put(PATH_VALUES, found));
        return values.isPresent();
    }

    /** The decoded texts that stand in the path for the variables of the pattern. */
    static Map<String, String> pathValues(RoutingContext context) {
        Map<String, String> values = context.get(PATH_VALUES);
        return values == null ? Map.of() : values;
    }

    /** The pattern of the path that the request was for, if it was for a resource. */
    public static Optional<String> pattern(RoutingContext context) {
        return Optional.ofNullable(context.get(PATTERN));
    }

    /** Lets a request in, for {@link #act} to answer it once its body was read; answers it if nothing is to be done. */
    void enter(RoutingContext context, BiConsumer<RoutingContext, AccessLevel> gate) {
        context.put(PATTERN, path.text());
        HttpMethod method = context.request().method();
        Guarded guarded = actions.get(method);
        if (guarded != null) {
            Guarded allowed = isDetoured(context) ? new Guarded(AccessLevel.ANYONE, detour) : guarded;
            gate.accept(context, allowed.needed());
            if (isJson) {
                ContentNegotiation.require(context, ContentNegotiation.JSON);
            }
            context.put(ACTION, allowed.action()).next();
            return;
        }
        context.response().putHeader("Allow", allowed());
        if (!method.equals(HttpMethod.OPTIONS)) {
            throw new ProblemException(405, method.name() + " is not allowed here");
        }
        context.response().setStatusCode(204).end();
    }

    private boolean isDetoured(RoutingContext context) {
        HttpMethod method = context.request().method();
        return (method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD)) && takesDetour.test(context);
    }

    /** Does what the method does. */
    static void act(RoutingContext context) {
        context.<Handler<RoutingContext>>get(ACTION).handle(context);
    }

    private String allowed() {
        return Stream.concat(actions.keySet().stream(), Stream.of(HttpMethod.OPTIONS))
                .map(HttpMethod::name)
                .collect(Collectors.joining(", "));
    }

    private record Guarded(AccessLevel needed, Handler<RoutingContext> action) {}
}
