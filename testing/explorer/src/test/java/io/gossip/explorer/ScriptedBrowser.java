/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer;

import io.gossip.explorer.BrowserScript.Action;
import io.gossip.explorer.BrowserScript.Click;
import io.gossip.explorer.BrowserScript.Delivery;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.sstore.SessionStore;
import java.lang.reflect.Proxy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Plays scripts as a browser does: it keeps the last cookie that it has received, and follows redirects. */
final class ScriptedBrowser {
    private static final int LATENCY_MILLIS = 20;
    private static final int LATE_MILLIS = 70;
    private static final int PAUSE_MILLIS = 400;
    private static final Click LOOK = new Click(Action.VIEW, "", 0, 1, Delivery.PROMPT);

    /** The parts of a script, each of which ends with a look at the session. */
    enum Phase {
        BEFORE,
        OVERLAPPING,
        AFTER
    }

    /** Something that the user sees: an attribute, the {@code user}, the {@code statuses}, or the response to a {@code form}. */
    record Observation(Phase phase, String subject) {}

    private record Page(int status, String body) {}

    private final Shop shop;
    private final int port;
    private final int members;
    private final Vertx vertx;
    private final HttpClient http;
    private final WebSocketClient sockets;
    private final Map<String, String> cookies = new TreeMap<>();
    private final Map<Click, Page> pages = new HashMap<>();
    private SplittableRandom random = new SplittableRandom(0);
    private boolean isLastPaused;
    private int pendingWrites;
    private boolean hasOvertakenWrite;

    ScriptedBrowser(Shop shop, int port, int members) {
        this.shop = shop;
        this.port = port;
        this.members = members;
        this.vertx = Objects.requireNonNull(shop.member(0).vertx());
        this.http = await(() -> Future.succeededFuture(vertx.createHttpClient()));
        this.sockets = await(() -> Future.succeededFuture(vertx.createWebSocketClient()));
    }

    /** {@return a view of the store that tells this browser which writes are under way} */
    SessionStore watch(SessionStore store) {
        return (SessionStore) Proxy.newProxyInstance(
                SessionStore.class.getClassLoader(),
                new Class<?>[] {SessionStore.class},
                (proxy, method, arguments) -> {
                    Object result = method.invoke(store, arguments);
                    if (method.getName().equals("put") && result instanceof Future<?> write) {
                        pendingWrites++;
                        write.onComplete(done -> pendingWrites--);
                    }
                    return result;
                });
    }

    /** {@return whether the last script looked at the session during a write, and saw something else after it} */
    boolean hasOvertakenWrite() {
        return hasOvertakenWrite;
    }

    Map<Observation, Object> play(BrowserScript script) {
        return play(script, () -> send(script.overlapping(), click -> click));
    }

    /** Lets the overlapping requests end in another order. */
    Map<Observation, Object> playReordered(BrowserScript script, List<Click> order) {
        return play(
                script,
                () -> send(
                        order,
                        click -> click.with(
                                script.overlapping().get(order.indexOf(click)).workMillis(), click.delivery())));
    }

    /** Sends the overlapping requests one after the other, so that no store loses a login. */
    Map<Observation, Object> playSerially(BrowserScript script, List<Click> order) {
        return play(script, () -> sendEach(order));
    }

    private Map<Observation, Object> play(BrowserScript script, Runnable overlap) {
        cookies.clear();
        pages.clear();
        hasOvertakenWrite = false;
        random = new SplittableRandom(script.seed()).split();
        Map<Observation, Object> seen = new LinkedHashMap<>();
        look();
        sendEach(script.before());
        observe(Phase.BEFORE, script.before(), seen);
        overlap.run();
        observe(Phase.OVERLAPPING, script.overlapping(), seen);
        script.overlapping().stream()
                .filter(click -> click.action() == Action.OPEN_FORM)
                .findFirst()
                .map(pages::get)
                .ifPresent(form -> seen.put(new Observation(Phase.OVERLAPPING, "form"), submit(script, form)));
        sendEach(script.after());
        observe(Phase.AFTER, script.after(), seen);
        Page form = await(() -> request(Action.OPEN_FORM.path(), null, LOOK));
        seen.put(new Observation(Phase.AFTER, "form"), submit(script, form));
        return seen;
    }

    private JsonObject look() {
        return new JsonObject(await(() -> open(LOOK)).body());
    }

    private JsonObject lookAfterWrites() {
        boolean isEarly = pendingWrites > 0;
        JsonObject first = look();
        if (!isEarly) {
            return first;
        }
        shop.sleep(LATE_MILLIS);
        JsonObject second = look();
        hasOvertakenWrite |= !second.equals(first);
        return second;
    }

    private void observe(Phase phase, List<Click> clicks, Map<Observation, Object> seen) {
        lookAfterWrites()
                .forEach(field -> seen.put(
                        new Observation(phase, field.getKey()), Objects.requireNonNullElse(field.getValue(), "")));
        seen.put(
                new Observation(phase, "statuses"),
                clicks.stream()
                        .filter(click -> click.delivery() != Delivery.DROPPED)
                        .map(pages::get)
                        .map(Page::status)
                        .toList());
    }

    private int submit(BrowserScript script, Page form) {
        String token = script.embedsToken() ? form.body() : cookies.getOrDefault("XSRF-TOKEN", "");
        String body = ScriptedSite.TOKEN + "=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
        return await(() -> request(Action.OPEN_FORM.path(), body, LOOK)).status();
    }

    private void sendEach(List<Click> clicks) {
        for (Click click : clicks) {
            send(List.of(click), same -> same.with(1, Delivery.PROMPT));
            if (click.action().skipsFlush()) {
                look(); // the local store still has the destroyed object, and would lose a login with it
                look(); // gets a new session
            }
        }
    }

    /** Sends requests at once. Sometimes a member that serves none of them pauses meanwhile. */
    private void send(List<Click> clicks, UnaryOperator<Click> timing) {
        isLastPaused = members > 1 && random.nextInt(4) == 0;
        if (isLastPaused) {
            shop.member(members - 1).pause().endAfter(Duration.ofMillis(PAUSE_MILLIS));
        }
        await(() -> Future.all(clicks.stream()
                .map(click -> open(timing.apply(click)).onSuccess(page -> pages.put(click, page)))
                .toList()));
        if (isLastPaused) {
            shop.sleep(PAUSE_MILLIS);
            isLastPaused = false;
        }
    }

    private Future<Page> open(Click click) {
        String uri = click.action().path() + "?name=" + click.subject() + "&value=" + click.value();
        return switch (click.action()) {
            case SOCKET_SET, SOCKET_LOGOUT -> sendMessage(uri);
            case FORM_LOGIN -> request(uri, "username=ada&password=secret", click);
            default -> request(uri, null, click);
        };
    }

    private Future<Page> sendMessage(String uri) {
        return sockets.connect(new WebSocketConnectOptions()
                        .setHost(anyMember())
                        .setPort(port)
                        .setURI(uri)
                        .addHeader("Cookie", cookieHeader()))
                .compose(socket -> Future.<Void>future(
                        closed -> socket.closeHandler(closed::complete).writeTextMessage("go")))
                .compose(closed -> vertx.timer(LATENCY_MILLIS))
                .map(new Page(101, ""));
    }

    private Future<Page> request(String uri, @Nullable String form, Click click) {
        return http.request(form == null ? HttpMethod.GET : HttpMethod.POST, port, anyMember(), uri)
                .compose(request -> {
                    request.putHeader("Cookie", cookieHeader()).putHeader("Work", "" + click.workMillis());
                    if (click.action() == Action.BASIC_LOGIN) {
                        request.putHeader("Authorization", "Basic Ym9iOnNlY3JldA=="); // bob:secret
                    }
                    return form == null
                            ? request.send()
                            : request.putHeader("Content-Type", "application/x-www-form-urlencoded")
                                    .send(form);
                })
                .compose(response -> response.body()
                        .compose(body -> vertx.timer(click.delivery() == Delivery.LATE ? LATE_MILLIS : LATENCY_MILLIS)
                                .compose(arrived -> click.delivery() == Delivery.DROPPED
                                        ? Future.succeededFuture(new Page(0, ""))
                                        : receive(response, body.toString()))));
    }

    private Future<Page> receive(HttpClientResponse response, String body) {
        for (String cookie : response.cookies()) {
            String[] pair = cookie.split(";", 2)[0].split("=", 2);
            cookies.compute(pair[0], (name, former) -> cookie.contains("Max-Age=0") ? null : pair[1]);
        }
        return response.statusCode() == 302
                ? request(response.getHeader("Location").replaceFirst("^http://[^/]+", ""), null, LOOK)
                : Future.succeededFuture(new Page(response.statusCode(), body));
    }

    private String cookieHeader() {
        return cookies.entrySet().stream().map(Object::toString).collect(Collectors.joining("; "));
    }

    private String anyMember() {
        return shop.member(random.nextInt(isLastPaused ? members - 1 : members))
                .host()
                .address();
    }

    private <T> T await(Supplier<Future<T>> code) {
        return shop.fleet.at(shop.member(0), same -> code.get());
    }
}
