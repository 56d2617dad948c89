/* SPDX-License-Identifier: Apache-2.0 */
package app;

import io.gossip.eventbus.GossipOptions;
import io.gossip.eventbus.GossipVerticle;
import io.gossip.eventbus.ServiceRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpVersion;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.client.WebClient;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.httpproxy.HttpProxy;

/** Calls a service through each library, and prints the responses. */
public final class Main {
    private static final ServiceName ECHO = ServiceName.create("test", "Echo");

    public static void main(String[] args) {
        Vertx vertx = Vertx.vertx();
        try {
            GossipOptions options = new GossipOptions();
            options.getNode().setListenAddress("127.0.0.1:0");
            vertx.deployVerticle(new GossipVerticle(options)).await();
            ServiceRegistry services = ServiceRegistry.create(vertx);
            vertx.deployVerticle(context -> serve(vertx).compose(server -> services.offer("orders", server)))
                    .await();

            HttpClient http1 = services.balancedClient("orders");
            System.out.println("http1 "
                    + WebClient.wrap(http1).get("/").send().await().body());
            http1.close().await();

            HttpClient client =
                    services.balancedClient("orders", new HttpClientOptions().setProtocolVersion(HttpVersion.HTTP_2));
            WebClient web = WebClient.wrap(client);
            System.out.println("web " + web.get("/").send().await().body());

            HttpProxy proxy =
                    HttpProxy.reverseProxy(client).origin(call -> call.client().request());
            int port = vertx.createHttpServer()
                    .requestHandler(proxy)
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            System.out.println(
                    "proxy " + web.get(port, "127.0.0.1", "/").send().await().body());

            vertx.deployVerticle(context -> GrpcClient.client(vertx, client)
                            .request(ServiceMethod.client(
                                    ECHO, "Say", GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY))
                            .compose(call -> call.send(Buffer.buffer("hello")).compose(response -> response.last()))
                            .onSuccess(reply -> System.out.println("grpc " + reply)))
                    .await();
            client.close().await();
        } finally {
            vertx.close().await();
        }
    }

    private static Future<HttpServer> serve(Vertx vertx) {
        Router router = Router.router(vertx);
        // The module of vertx-grpc-server requires the code generator, so this route returns the frames itself.
        router.route("/test.Echo/Say")
                .handler(call -> call.request()
                        .body()
                        .onSuccess(frames -> call.response()
                                .putHeader("content-type", "application/grpc")
                                .putTrailer("grpc-status", "0")
                                .end(frames)));
        router.get("/").handler(call -> call.end("hello"));
        return vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1");
    }
}
