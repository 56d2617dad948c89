/* SPDX-License-Identifier: Apache-2.0 */
/** Acknowledged direct messages and broadcasts between members, over TCP. */
module io.gossip.messaging {
    requires transitive io.gossip.eventbus;
    requires io.netty.buffer;
    requires java.naming;
    requires static micrometer.core;

    exports io.gossip.messaging;
    exports io.gossip.messaging.frame;
}
