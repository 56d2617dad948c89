/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.eventbus.KeysPublication;
import io.gossip.eventbus.MembersPublication;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.core.parsetools.RecordParser;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Follows the event stream as the guide does. It reads the state only at first and after a {@code reset}, and keeps its last id when its member restarts. */
final class EventReader {
    private static final long RETRY_MILLIS = 100;
    private static final Pattern ID = Pattern.compile("[0-9]+-[0-9]+");

    private Mirror mirror = new Mirror();
    private String lastId = "";
    private double loaded;
    private @Nullable HttpConnection connection;
    private long absenceMillis;
    private @Nullable String violation;

    /** When its latest request began. */
    double asked;

    void connect(Site site) {
        asked = site.now();
        absenceMillis = 0;
        connection = null;
        Future<?> state = lastId.isEmpty() ? readState(site) : Future.succeededFuture();
        state.compose(known -> site.api().request(HttpMethod.GET, "/api/v1/events"))
                .compose(request ->
                        request.putHeader("Last-Event-ID", lastId).send().compose(response -> read(site, response)))
                .onComplete(ended -> {
                    connection = null;
                    site.later(RETRY_MILLIS + absenceMillis, () -> connect(site));
                });
    }

    /** Breaks the connection, and resumes after a time. */
    void interrupt(long millis) {
        if (connection != null) {
            absenceMillis = millis;
            connection.close();
        }
    }

    boolean isAbsent() {
        return absenceMillis > 0;
    }

    /** One route has the states and another all keys, so their tags must name the same event. */
    private Future<?> readState(Site site) {
        Future<Api.Response> members = site.api().get("/api/v1/members", "");
        Future<Api.Response> keys = site.api().get("/", "");
        return Future.all(members, keys)
                .expecting(both ->
                        !id(members.result()).isEmpty() && id(members.result()).equals(id(keys.result())))
                .onSuccess(both -> {
                    loaded = asked;
                    load(
                            id(members.result()),
                            members.result().json(),
                            keys.result().json().getJsonObject("cluster_state"));
                });
    }

    private static String id(Api.Response response) {
        Matcher id = ID.matcher(response.tag());
        return id.find() ? id.group() : "";
    }

    void load(String id, JsonObject members, JsonObject state) {
        lastId = id;
        mirror = new Mirror().after(Long.parseLong(id.substring(id.indexOf('-') + 1)));
        Api.objects(members, "members").forEach(member -> mirror.states.put(Api.id(member), Api.state(member)));
        Api.objects(state, "node_states").forEach(node -> {
            Map<String, String> keys = new HashMap<>();
            JsonObject entries = node.getJsonObject("key_values");
            for (String key : entries.fieldNames()) {
                JsonObject entry = entries.getJsonObject(key);
                if (!entry.getString("status").equals("Delete")) {
                    keys.put(key, entry.getString("value") + "@" + entry.getLong("version"));
                }
            }
            mirror.keys.put(JsonFieldCodec.identity(node.getJsonObject("chitchat_id")), keys);
        });
    }

    private Future<Void> read(Site site, HttpClientResponse response) {
        if (response.statusCode() == 200) {
            connection = response.request().connection();
            response.handler(RecordParser.newDelimited("\n\n", event -> {
                if (!lastId.isEmpty() && !isAbsent()) {
                    take(event.toString(), site.mayLackEventsSince(loaded));
                    if (lastId.isEmpty()) {
                        interrupt(0);
                    }
                }
            }));
        }
        return response.exceptionHandler(closed -> {}).end();
    }

    void take(String event, boolean mayReset) {
        Map<String, String> fields = event.lines()
                .map(line -> line.split(": ", 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        String name = fields.getOrDefault("event", "");
        if (name.equals("reset")) {
            if (!mayReset) {
                violation = "was reset, although the member has the events after " + lastId;
            }
            lastId = "";
        } else if (name.equals("members") || name.equals("keys")) {
            JsonObject data = new JsonObject(fields.get("data"));
            mirror.next(name.equals("keys") ? KeysPublication.fromJson(data) : MembersPublication.fromJson(data));
            lastId = fields.getOrDefault("id", lastId);
            mirror.violations.stream().findFirst().ifPresent(first -> violation = first);
        }
    }

    @Nullable
    String difference(Mirror truth) {
        return violation != null ? violation : mirror.difference(truth, Set.of());
    }
}
