/* SPDX-License-Identifier: Apache-2.0 */
/** The gossip protocol as a pure state machine: no sockets, no threads, no clocks. */
@SuppressWarnings("module") // the target of the qualified export is compiled after this module
module io.gossip.core {
    requires static transitive org.jspecify;
    requires com.github.luben.zstd_jni;

    exports io.gossip.core.identity;
    exports io.gossip.core.state;
    exports io.gossip.core.event;
    exports io.gossip.core.reconcile;
    exports io.gossip.core.detection;
    exports io.gossip.core.selection;
    exports io.gossip.core.ownership;
    exports io.gossip.core.admission;
    exports io.gossip.core.message;
    exports io.gossip.core.wire;
    exports io.gossip.core.signature;
    exports io.gossip.core.engine;
    exports io.gossip.core.internal.table to
            io.gossip.cluster,
            io.gossip.common,
            io.gossip.consistent,
            io.gossip.eventbus,
            io.gossip.simulator,
            io.gossip.transport;
}
