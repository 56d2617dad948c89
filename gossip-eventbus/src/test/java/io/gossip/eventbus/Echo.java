/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcServer;
import java.util.function.Function;

/** A gRPC service with one unary method, whose messages are text. */
final class Echo {
    private static final ServiceName NAME = ServiceName.create("test", "Echo");

    private Echo() {}

    static void mount(Vertx vertx, Router router, Function<String, Future<String>> method) {
        GrpcServer server = GrpcServer.server(vertx)
                .callHandler(
                        ServiceMethod.server(NAME, "Say", GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY),
                        call -> call.last()
                                .map(Buffer::toString)
                                .compose(method)
                                .onSuccess(reply -> call.response().end(Buffer.buffer(reply))));
        router.route("/test.Echo/*").handler(call -> server.handle(call.request()));
    }

    static ServiceMethod<Buffer, Buffer> say() {
        return ServiceMethod.client(NAME, "Say", GrpcMessageEncoder.IDENTITY, GrpcMessageDecoder.IDENTITY);
    }

    static Future<String> send(GrpcClientRequest<Buffer, Buffer> call, String text) {
        return call.send(Buffer.buffer(text))
                .compose(response -> response.last())
                .map(Buffer::toString);
    }
}
