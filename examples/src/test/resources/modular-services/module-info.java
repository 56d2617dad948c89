/* SPDX-License-Identifier: Apache-2.0 */
/** An application on the module path that offers and calls a service. */
module app {
    requires io.gossip.eventbus;
    requires io.vertx.grpc.client;
    requires io.vertx.grpc.common;
    requires io.vertx.httpproxy;
    requires io.vertx.web;
    requires io.vertx.web.client;
    requires io.vertx.web.common;
}
