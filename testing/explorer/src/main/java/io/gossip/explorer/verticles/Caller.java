/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.verticles;

import io.gossip.eventbus.ServiceRegistry;
import io.gossip.explorer.history.ServiceCall;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Calls the service by name, over HTTP/1.1 or HTTP/2, and records each call. */
final class Caller extends VerticleBase {
    /** The versions that clients select. Few providers have version 2, and at times none. */
    static final List<String> SELECTIONS = List.of("", "2");

    private final Site site;
    private final Map<String, HttpClient> clients = new HashMap<>();

    Caller(Site site) {
        this.site = site;
    }

    static ServiceRegistry registry(Vertx vertx, String version) {
        ServiceRegistry all = ServiceRegistry.create(vertx);
        return version.isEmpty() ? all : all.where("version", version);
    }

    @Override
    public Future<?> start() {
        HttpClientOptions options = Api.clientOptions();
        if (site.random.nextInt(3) == 0) {
            options.setProtocolVersion(HttpVersion.HTTP_2).setHttp2ClearTextUpgrade(false);
        }
        for (String version : SELECTIONS) {
            clients.put(version, registry(vertx, version).balancedClient(ServiceCall.SERVICE, options));
        }
        return Future.succeededFuture();
    }

    void call() {
        ServiceCall call = new ServiceCall(site.life, site.random.nextInt(4) == 0 ? "2" : "", site.now());
        call.workMillis = site.random.nextInt(4) == 0 ? site.random.nextLong(1, 900) : 1;
        call.candidates = candidates(call);
        String id = Integer.toString(site.history.calls.size());
        site.history.calls.add(call);
        Objects.requireNonNull(clients.get(call.version))
                .request(new RequestOptions()
                        .setMethod(HttpMethod.POST)
                        .setURI("/orders/" + id)
                        .setTimeout(ServiceCall.TIMEOUT_MILLIS))
                .compose(request -> send(call, request))
                .expecting(id::equals)
                .onComplete(result -> {
                    call.returned = site.now();
                    call.failure = result.cause();
                    if (call.target == null) {
                        call.lastCandidates = candidates(call);
                    }
                });
    }

    private Future<String> send(ServiceCall call, HttpClientRequest request) {
        HttpConnection connection = request.connection().exceptionHandler(broken -> {});
        call.sent = site.now();
        call.address = connection.remoteAddress().hostAddress() + ":"
                + connection.remoteAddress().port();
        call.lastCandidates = candidates(call);
        Workload.Server server = site.serverOf(connection);
        List<Truth.Provider> listed = providers(call).stream()
                .filter(provider -> provider.address().equals(call.address))
                .toList();
        call.wasListed = !listed.isEmpty();
        call.wasForPredecessor = call.wasListed
                && listed.stream()
                        .noneMatch(provider -> site.lifeOf(provider.member()).equals(server.life()));
        call.target = server.life();
        call.connected = server.since();
        return request.send()
                .expecting(HttpResponseExpectation.SC_OK)
                .compose(HttpClientResponse::body)
                .map(Object::toString);
    }

    private List<String> candidates(ServiceCall call) {
        return Truth.preferred(providers(call)).stream()
                .map(Truth.Provider::address)
                .toList();
    }

    private List<Truth.Provider> providers(ServiceCall call) {
        return site.truth(Objects.requireNonNull(site.discovery().picture()))
                .providers(ServiceCall.SERVICE, call.version);
    }
}
