/* SPDX-License-Identifier: Apache-2.0 */
/** The gossip protocol as a pure state machine: no sockets, no threads, no clocks. */
@SuppressWarnings("module") // The targets of qualified exports are compiled after this module.
module io.gossip.core {
    requires static transitive org.jspecify;
    requires aircompressor;

    exports io.gossip.core.identity;
    exports io.gossip.core.state;
    exports io.gossip.core.event;
    exports io.gossip.core.reconcile;
    exports io.gossip.core.detection;
    exports io.gossip.core.wire;
    exports io.gossip.core.signature;
    exports io.gossip.core.engine;
    exports io.gossip.core.internal.encoding to
            io.gossip.simulator;
    exports io.gossip.core.internal.hash to
            io.gossip.consistent,
            io.gossip.simulator;
    exports io.gossip.core.internal.keys to
            io.gossip.cluster,
            io.gossip.common,
            io.gossip.consistent,
            io.gossip.eventbus,
            io.gossip.messaging,
            io.gossip.simulator,
            io.gossip.transport,
            io.gossip.web;
    exports io.gossip.core.internal.memory to
            io.gossip.web;
    exports io.gossip.core.internal.message to
            io.gossip.simulator;
    exports io.gossip.core.internal.ownership to
            io.gossip.cluster,
            io.gossip.eventbus;
    exports io.gossip.core.internal.table to
            io.gossip.cluster,
            io.gossip.common,
            io.gossip.consistent,
            io.gossip.eventbus,
            io.gossip.simulator,
            io.gossip.transport;
    exports io.gossip.core.internal.text to
            io.gossip.cluster,
            io.gossip.common,
            io.gossip.config,
            io.gossip.consistent,
            io.gossip.eventbus,
            io.gossip.messaging,
            io.gossip.transport,
            io.gossip.web;
    exports io.gossip.core.internal.wire to
            io.gossip.simulator,
            io.gossip.transport;
}
