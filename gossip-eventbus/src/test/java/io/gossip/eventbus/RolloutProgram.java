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
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PfxOptions;
import io.vertx.ext.web.Router;
import io.vertx.grpc.client.GrpcClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;

/** A provider or a caller of {@link ServiceRolloutIT}. The arguments are its name, its address, a seed node, the directory of the secrets, and the {@link Setup}. */
final class RolloutProgram {
    static final long TIMEOUT_MILLIS = 10_000;

    /** A caller reaches its rate in this time. At once, the handshakes of four cold JVMs would keep two cores busy for many seconds. */
    static final int RAMP_SECONDS = 10;

    static final String SECRET = "secret";
    static final String KEY_STORE = "store.p12";
    static final String PASSWORD = "password";
    static final String CERTIFIED_NAME = "orders.test";

    enum Setup {
        /** Three callers with 50 calls a second each. Most responses come at once. */
        SEVERAL_CALLERS(3, 50),
        /** One caller with 300 calls a second. Every response takes 200 ms. */
        BALANCED_CLIENT(1, 300),
        BALANCED_CLIENT_WITH_TLS(1, 300);

        final int callers;
        final int callsPerSecond;

        Setup(int callers, int callsPerSecond) {
            this.callers = callers;
            this.callsPerSecond = callsPerSecond;
        }

        boolean hasTls() {
            return this == BALANCED_CLIENT_WITH_TLS;
        }
    }

    private RolloutProgram() {}

    public static void main(String[] args) throws IOException {
        MemberProgram.haltOnFailure();
        Vertx vertx = Vertx.vertx();
        ShutdownHook.install(vertx);
        GossipNodeOptions node = new GossipNodeOptions()
                .setNodeId(args[0])
                .setListenAddress(args[1])
                .addSeedNode(args[2])
                .setSecretFile(Path.of(args[3], SECRET).toString());
        Setup setup = Setup.valueOf(args[4]);
        PfxOptions certificate =
                new PfxOptions().setPath(Path.of(args[3], KEY_STORE).toString()).setPassword(PASSWORD);
        vertx.deployVerticle(new GossipVerticle(new GossipOptions().setNode(node)))
                .await();
        boolean isCaller = args[0].startsWith("caller");
        Caller caller = new Caller(args[0], setup, certificate);
        if (isCaller) {
            vertx.deployVerticle(caller).await();
        } else {
            vertx.deployVerticle(() -> new Provider(setup, certificate), new DeploymentOptions().setInstances(2))
                    .await();
        }
        MemberProgram.serve(new JsonObject(), Runnable::run, command -> {
            caller.isSending = command.getString("command").equals("start");
            return Future.succeededFuture(new JsonObject());
        });
    }

    /** Reports each request that it handles. It has no code for stopping. */
    private static final class Provider extends VerticleBase {
        private final Setup setup;
        private final PfxOptions certificate;

        Provider(Setup setup, PfxOptions certificate) {
            this.setup = setup;
            this.certificate = certificate;
        }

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
            HttpServerOptions options = new HttpServerOptions();
            if (setup.hasTls()) {
                options.setSsl(true).setUseAlpn(true).setKeyCertOptions(certificate);
            }
            return vertx.createHttpServer(options)
                    .requestHandler(router)
                    .listen(8080)
                    .compose(server -> ServiceRegistry.create(vertx)
                            .offer("orders", server, new OfferOptions().setTls(setup.hasTls())));
        }

        /** With several callers, a quarter of the requests take so long that they are still open when a stopping server begins to drain. */
        private Future<String> handle(String id) {
            MemberProgram.reportEvent(JsonObject.of("handled", id));
            return vertx.timer(setup != Setup.SEVERAL_CALLERS ? 200 : id.hashCode() % 4 == 0 ? 400 : 5)
                    .map(id);
        }
    }

    /** Sends POSTs and as many gRPC calls, and reports the start and the outcome of each. */
    private static final class Caller extends VerticleBase {
        private static final int PERIOD_MILLIS = 40;

        private final String name;
        private final Setup setup;
        private final PfxOptions certificate;
        private volatile boolean isSending;
        private int count;
        private int sendingMillis;

        Caller(String name, Setup setup, PfxOptions certificate) {
            this.name = name;
            this.setup = setup;
            this.certificate = certificate;
        }

        private HttpClient client(HttpVersion version) {
            HttpClientOptions options =
                    new HttpClientOptions().setProtocolVersion(version).setHttp2ClearTextUpgrade(false);
            if (setup.hasTls()) {
                options.setUseAlpn(version == HttpVersion.HTTP_2)
                        .setTrustOptions(certificate)
                        .setDefaultHost(CERTIFIED_NAME);
            }
            return ServiceRegistry.create(vertx).balancedClient("orders", options);
        }

        @Override
        public Future<?> start() {
            HttpClient http = client(HttpVersion.HTTP_1_1);
            GrpcClient grpc = GrpcClient.client(vertx, client(HttpVersion.HTTP_2));
            RequestOptions post = new RequestOptions()
                    .setMethod(HttpMethod.POST)
                    .setURI("/orders")
                    .setTimeout(TIMEOUT_MILLIS);
            int pairs = setup.callsPerSecond * PERIOD_MILLIS / 2_000;
            vertx.setPeriodic(PERIOD_MILLIS, timer -> {
                sendingMillis = Math.min(sendingMillis + (isSending ? PERIOD_MILLIS : 0), RAMP_SECONDS * 1_000);
                int due = Math.max(1, pairs * sendingMillis / (RAMP_SECONDS * 1_000));
                for (int i = 0; i < due && isSending; i++) {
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
