/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.driver;

import io.gossip.core.engine.Effect;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipNodeOptions;
import io.gossip.transport.internal.startup.LocalPorts;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Supplier;

/** The members that local discovery may find on this machine. They can belong to unrelated applications. Confined to the node's context. */
final class LocalNeighbours {
    private final List<GossipAddress> localRange;
    private final Supplier<GossipNodeOptions> options;
    private final Logger logger;

    LocalNeighbours(List<GossipAddress> localRange, Supplier<GossipNodeOptions> options, Logger logger) {
        this.localRange = localRange;
        this.options = options;
        this.logger = logger;
    }

    boolean contains(GossipAddress address) {
        return LocalPorts.isNeighbour(address, localRange, options.get().getSeedNodes());
    }

    /** Local discovery contacts every cluster on the machine, so another cluster id is no fault unless a seed has it. */
    List<Effect> withoutNotice(List<Effect> effects, GossipAddress source) {
        if (!hasOtherCluster(effects) || !contains(source)) {
            return effects;
        }
        logger.log(
                Level.INFO,
                "The member at " + source + " on this machine has another cluster id, so the two stay apart");
        return effects.stream().filter(effect -> !isOtherCluster(effect)).toList();
    }

    /** This runs for each datagram, where a stream is too costly. */
    private static boolean hasOtherCluster(List<Effect> effects) {
        for (int i = 0; i < effects.size(); i++) {
            if (isOtherCluster(effects.get(i))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isOtherCluster(Effect effect) {
        return effect instanceof Effect.Notice notice && notice.kind() == Effect.Notice.Kind.BAD_CLUSTER;
    }
}
