/* SPDX-License-Identifier: Apache-2.0 */
/** The HTTP API and the dashboard. */
module io.gossip.web {
    requires transitive io.gossip.eventbus;
    requires transitive io.vertx.auth.common;
    requires transitive io.vertx.web;
    requires io.gossip.common;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.codec.http;
    requires io.netty.common;
    requires jdk.management;
    requires tools.jackson.core;
    requires static micrometer.core;
    requires static micrometer.registry.prometheus;

    exports io.gossip.web;

    provides io.gossip.common.internal.admin.AdminServer with
            io.gossip.web.internal.admin.AdminVerticle;
}
