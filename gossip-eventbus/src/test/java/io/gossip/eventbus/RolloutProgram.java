/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.testkit.MemberProgram;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.ShutdownHook;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.grpc.client.GrpcClient;
import java.io.IOException;
import java.util.function.Function;

/** A provider or a caller of {@link ServiceRolloutIT}. The arguments are its name, its address, a seed node and the secret file. */
final class RolloutProgram {
    static final long TIMEOUT_MILLIS = 10_000;

    private RolloutProgram() {}

    public static void main(String[] args) throws IOException {
        MemberProgram.haltOnFailure();
        Vertx vertx = Vertx.vertx();
        ShutdownHook.install(vertx);
        GossipNodeOptions node = new GossipNodeOptions()
                .setDefaults("0.7")
                .setNodeId(args[0])
                .setListenAddress(args[1])
                .addSeedNode(args[2])
                .setSecretFile(args[3]);
        vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(node)))
                .await();
        boolean isCaller = args[0].startsWith("caller");
        Caller caller = new Caller(args[0]);
        if (isCaller) {
            vertx.deployVerticle(caller).await();
        } else {
            vertx.deployVerticle(Provider::new, new DeploymentOptions().setInstances(2))
                    .await();
        }
        MemberProgram.serve(new JsonObject(), Runnable::run, command -> {
            caller.isSending = command.getString("command").equals("start");
            return Future.succeededFuture(new JsonObject());
        });
    }

    /** Reports each request that it handles. It has no code for stopping. */
    private static final class Provider extends VerticleBase {
        @Override
        public Future<?> start() {
            Router router = Router.router(vertx);
            Echo.mount(vertx, router, this::handle);
            router.post("/orders")
                    .handler(call -> call.request()
                            .body()
                            .map(Buffer::toString)
                            .compose(this::handle)
                            .onSuccess(call::end));
            return vertx.createHttpServer()
                    .requestHandler(router)
                    .listen(8080)
                    .compose(server -> ServiceRegistry.create(vertx).offer("orders", server));
        }

        /** A quarter of the requests take so long that they are still open when a stopping server begins to drain. */
        private Future<String> handle(String id) {
            MemberProgram.reportEvent(JsonObject.of("handled", id));
            return vertx.timer(id.hashCode() % 4 == 0 ? 400 : 5).map(id);
        }
    }

    /** Sends 25 POSTs and 25 gRPC calls a second, and reports the start and the outcome of each. */
    private static final class Caller extends VerticleBase {
        private final String name;
        private volatile boolean isSending;
        private int count;

        Caller(String name) {
            this.name = name;
        }

        @Override
        public Future<?> start() {
            ServiceRegistry services = ServiceRegistry.create(vertx);
            HttpClient http = services.httpClient("orders");
            GrpcClient grpc = GrpcClient.client(
                    vertx,
                    services.httpClient(
                            "orders",
                            new HttpClientOptions()
                                    .setProtocolVersion(HttpVersion.HTTP_2)
                                    .setHttp2ClearTextUpgrade(false)));
            RequestOptions post = new RequestOptions()
                    .setMethod(HttpMethod.POST)
                    .setURI("/orders")
                    .setTimeout(TIMEOUT_MILLIS);
            vertx.setPeriodic(40, timer -> {
                if (isSending) {
                    send(
                            "post",
                            outcome -> http.request(post).compose(request -> {
                                outcome.put(
                                        "sentTo",
                                        request.connection().remoteAddress().hostAddress());
                                return request.send(outcome.getString("id"))
                                        .expecting(HttpResponseExpectation.SC_OK)
                                        .compose(HttpClientResponse::body)
                                        .map(Buffer::toString);
                            }));
                    send(
                            "grpc",
                            outcome -> grpc.request(Echo.say()).compose(call -> {
                                outcome.put(
                                        "sentTo",
                                        call.connection().remoteAddress().hostAddress());
                                return Echo.send(call.idleTimeout(TIMEOUT_MILLIS), outcome.getString("id"));
                            }));
                }
            });
            return Future.succeededFuture();
        }

        private void send(String kind, Function<JsonObject, Future<String>> request) {
            String id = name + "/" + kind + "/" + count++;
            MemberProgram.reportEvent(JsonObject.of("begun", id));
            JsonObject outcome = JsonObject.of("id", id, "sentTo", "");
            long start = System.nanoTime();
            request.apply(outcome)
                    .expecting(id::equals)
                    .onComplete((reply, failure) ->
                            MemberProgram.reportEvent(outcome.put("failure", failure == null ? "" : failure.toString())
                                    .put("millis", (System.nanoTime() - start) / 1_000_000)));
        }
    }
}
