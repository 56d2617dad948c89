/* SPDX-License-Identifier: Apache-2.0 */
/** Linearizable maps and counters, fenced locks and cluster singletons, replicated with Raft. */
module io.gossip.consistent {
    requires transitive io.gossip.common;
    requires transitive io.gossip.transport;
    requires microraft;
    requires org.slf4j;

    exports io.gossip.consistent;

    provides io.gossip.common.internal.module.ModuleResolutionTrigger with
            io.gossip.consistent.internal.node.ConsistentModuleResolutionTrigger;
}
