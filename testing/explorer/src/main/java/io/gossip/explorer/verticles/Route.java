/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.MemberPicture;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.gossip.explorer.check.Checker;
import io.gossip.explorer.history.ServiceCall;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A path that can be polled.
 *
 * @param path ends where a further parameter can follow
 * @param rows reads the data of a response
 * @param expected gives the same rows from the truth, and the ready members that follow from it
 * @param checker judges its pollers
 */
record Route(
        String path,
        Function<JsonObject, Stream<?>> rows,
        BiFunction<Truth, Map<NodeIdentity, ReadyTable.Row>, Stream<?>> expected,
        Checker checker) {
    Route(String path, Function<JsonObject, Stream<?>> rows, Function<Truth, Stream<?>> expected) {
        this(path, rows, (truth, ready) -> expected.apply(truth), Checker.LONG_POLLS);
    }

    /** A row that no response may have, even if the next one is right. */
    record Violation(String description) {}

    /** The only row of a response with status 503. */
    static final String UNAVAILABLE = "status 503";

    static final List<Route> ALL = List.of(
            members("state=live&on=data&", MemberPicture::isLive),
            members("on=data&", member -> true),
            members("", member -> true),
            ready("", "on=data&"),
            ready("k", "on=data&"),
            ready("", ""),
            keys("on=data&"),
            keys(""),
            new Route(
                    "/members?on=data&",
                    json -> Api.objects(json, "members")
                            .map(member -> member.getString("node_id") + " " + member.getLong("generation_id") + " "
                                    + host(member)),
                    truth -> truth.picture.liveMembers().stream()
                            .map(member -> member.identity().nodeId() + " "
                                    + member.identity().generation() + " " + host(member))),
            service(ServiceCall.SERVICE, ""),
            service(ServiceCall.SERVICE, "2"),
            service(Lease.SERVICE, ""),
            new Route(
                    "/api/v1/services?",
                    json -> Api.objects(json, "services").flatMap(Route::providers),
                    truth -> truth.providers("", "").stream()));

    boolean needsCompleteView() {
        return path.startsWith("/api/v1/services") || (path.contains("/members?") && path.contains("on=data"));
    }

    private static Route members(String query, Predicate<MemberPicture> filter) {
        return new Route(
                "/api/v1/members?" + query,
                json -> Api.objects(json, "members")
                        .map(member -> List.of(
                                Api.id(member),
                                Api.state(member),
                                host(member),
                                member.getBoolean("paused", false),
                                member.getBoolean("overdue", false))),
                truth -> truth.picture.members().stream()
                        .filter(filter)
                        .map(member -> List.of(
                                member.identity(),
                                member.state(),
                                host(member),
                                truth.isPaused(member.identity()),
                                truth.isOverdue(member.identity()))));
    }

    static Route ready(String prefix, String query) {
        return new Route(
                "/api/v1/members?state=ready&keys=" + prefix + "&" + query,
                json -> Api.objects(json, "members").map(member -> {
                    ReadyTable.Row row = ReadyTable.Row.of(member);
                    return row.isPartial()
                            ? new Violation("had only some initial keys of " + Api.id(member))
                            : Map.entry(Api.id(member), row);
                }),
                (truth, ready) -> ready.entrySet().stream()
                        .map(member ->
                                Map.entry(member.getKey(), member.getValue().only(prefix))),
                Checker.READY_POLLS);
    }

    private static String host(JsonObject member) {
        JsonObject service = member.getJsonObject("service");
        return service == null ? "" : service.getString("host");
    }

    private static String host(MemberPicture member) {
        return member.value("service")
                .map(json -> new JsonObject(json).getString("host"))
                .orElse("");
    }

    private static Route keys(String query) {
        return new Route(
                "/api/v1/keys?prefix=k&" + query,
                json -> Api.objects(json, "keys").map(JsonFieldCodec::entry),
                truth -> {
                    MemberPicture self =
                            truth.picture.member(truth.picture.self()).orElseThrow();
                    return self.entries("k").stream()
                            .filter(entry -> self.value(entry.key()).isPresent());
                });
    }

    private static Route service(String name, String version) {
        return new Route(
                "/api/v1/services/" + name + (version.isEmpty() ? "?" : "?where=version:" + version + "&"),
                Route::providers,
                truth -> truth.providersOrSilent(name, version).equals(truth.providers(name, version))
                        ? truth.providers(name, version).stream()
                        : Stream.of(UNAVAILABLE));
    }

    private static Stream<Truth.Provider> providers(JsonObject service) {
        return Api.objects(service, "providers")
                .map(provider -> new Truth.Provider(
                        Api.id(provider),
                        service.getString("name"),
                        provider.getString("address"),
                        Truth.version(provider),
                        provider.getBoolean("paused")));
    }
}
