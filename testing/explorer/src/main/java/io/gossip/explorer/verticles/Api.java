/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.eventbus.internal.json.JsonFieldCodec;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** A client of the HTTP API of its own process. It uses the loopback, as a sidecar does, and so also sees a partition from inside. */
final class Api {
    static final int PORT = 10_000;

    record Response(int status, String tag, String body) {
        JsonObject json() {
            return new JsonObject(body);
        }
    }

    private final HttpClient client;

    Api(Vertx vertx) {
        client = vertx.createHttpClient(clientOptions(), new PoolOptions().setHttp1MaxSize(16));
    }

    /** Connections never expire, because Vert.x measures their idle time with the real clock. */
    static HttpClientOptions clientOptions() {
        return new HttpClientOptions().setKeepAliveTimeout(0).setHttp2KeepAliveTimeout(0);
    }

    Future<HttpClientRequest> request(HttpMethod method, String path) {
        return client.request(method, PORT, "127.0.0.1", path);
    }

    Future<Response> get(String path, String tag) {
        return request(HttpMethod.GET, path)
                .compose(request ->
                        request.putHeader("If-None-Match", tag).send().compose(Api::read));
    }

    Future<Response> send(HttpMethod method, String path, String json) {
        return request(method, path)
                .compose(request -> request.putHeader("Content-Type", "application/json")
                        .send(json)
                        .compose(Api::read));
    }

    private static Future<Response> read(HttpClientResponse response) {
        return response.body()
                .map(body -> new Response(
                        response.statusCode(),
                        Objects.requireNonNullElse(response.getHeader("ETag"), ""),
                        body.toString()));
    }

    static Stream<JsonObject> objects(JsonObject json, String field) {
        return JsonFieldCodec.array(json, field, element -> element).stream();
    }

    static NodeIdentity id(JsonObject json) {
        return JsonFieldCodec.identity(json.getJsonObject("id"));
    }

    static MemberState state(JsonObject member) {
        return MemberState.valueOf(member.getString("state").toUpperCase(Locale.ROOT));
    }
}
