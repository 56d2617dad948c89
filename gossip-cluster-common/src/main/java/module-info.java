/* SPDX-License-Identifier: Apache-2.0 */
/** The status of a cluster manager, and internal code that it shares with other modules. */
@SuppressWarnings("module") // The targets of qualified exports are compiled after this module.
module io.gossip.common {
    requires transitive io.gossip.transport;
    requires static micrometer.core;

    exports io.gossip.common.status;
    exports io.gossip.common.internal.admin to
            io.gossip.cluster,
            io.gossip.web;
    exports io.gossip.common.internal.keys to
            io.gossip.cluster,
            io.gossip.consistent,
            io.gossip.eventbus,
            io.gossip.web;
    exports io.gossip.common.internal.lifecycle to
            io.gossip.cluster,
            io.gossip.consistent;
    exports io.gossip.common.internal.module to
            io.gossip.consistent;
    exports io.gossip.common.internal.seeds to
            io.gossip.cluster,
            io.gossip.consistent;
    exports io.gossip.common.internal.serialization to
            io.gossip.cluster,
            io.gossip.consistent;
    exports io.gossip.common.internal.status to
            io.gossip.cluster,
            io.gossip.consistent,
            io.gossip.eventbus,
            io.gossip.web;

    uses io.gossip.common.internal.module.ModuleResolutionTrigger;
}
