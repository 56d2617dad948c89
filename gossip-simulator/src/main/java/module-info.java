/* SPDX-License-Identifier: Apache-2.0 */
/** A deterministic simulator that runs whole clusters in virtual time, with faults and invariant checks. */
module io.gossip.simulator {
    requires transitive io.gossip.core;

    exports io.gossip.simulator.law;
    exports io.gossip.simulator.run;
    exports io.gossip.simulator.scenario;
}
