/* SPDX-License-Identifier: Apache-2.0 */
/** The gossip verticle, with cluster views, key-values and service discovery on the event bus. */
@SuppressWarnings("module") // The targets of qualified exports are compiled after this module.
module io.gossip.eventbus {
    requires transitive io.gossip.common;
    requires transitive io.gossip.transport;
    requires static io.vertx.healthcheck;
    requires static com.fasterxml.jackson.annotation;
    requires static micrometer.core;
    requires io.netty.common;

    exports io.gossip.eventbus;
    exports io.gossip.eventbus.resolver;
    exports io.gossip.eventbus.internal.discovery to
            io.gossip.web;
    exports io.gossip.eventbus.internal.index to
            io.gossip.web;
    exports io.gossip.eventbus.internal.inprocess to
            io.gossip.messaging,
            io.gossip.web;
    exports io.gossip.eventbus.internal.json to
            io.gossip.web;
    exports io.gossip.eventbus.internal.lifecycle to
            io.gossip.messaging,
            io.gossip.web;
    exports io.gossip.eventbus.internal.picture to
            io.gossip.web;
    exports io.gossip.eventbus.internal.service to
            io.gossip.messaging;
    exports io.gossip.eventbus.internal.snapshot to
            io.gossip.web;
    exports io.gossip.eventbus.internal.vertx to
            io.gossip.web;
}
