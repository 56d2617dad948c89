/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.address;

import io.gossip.config.internal.text.ErrorTextSanitizer;
import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.GossipSocket;
import io.gossip.transport.Transport;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.BindException;
import java.util.List;
import java.util.Objects;

/** Binds the socket of a starting node to the first free address of a list. */
public final class FirstFreeAddressBinder {
    private FirstFreeAddressBinder() {}

    /** Tries the candidates, of which there is at least one, in order. Only a {@link BindException} leads to the next one. */
    public static Future<GossipSocket> bindFirstFree(Vertx vertx, Transport transport, List<GossipAddress> candidates) {
        return bind(vertx, transport, candidates, 0);
    }

    private static Future<GossipSocket> bind(
            Vertx vertx, Transport transport, List<GossipAddress> candidates, int index) {
        return transport.open(vertx, candidates.get(index)).recover(failure -> {
            if (!(failure instanceof BindException) || candidates.size() == 1) {
                return Future.failedFuture(failure);
            }
            if (index + 1 < candidates.size()) {
                return bind(vertx, transport, candidates, index + 1);
            }
            BindException all = new BindException(
                    "Cannot listen on UDP " + candidates.get(0) + ", nor on the addresses from " + candidates.get(1)
                            + " to " + candidates.get(index) + ": "
                            + ErrorTextSanitizer.oneLine(Objects.requireNonNullElse(failure.getCause(), failure))
                            + ". If other members on this machine use them all, stop one, or set"
                            + " listenAddress (GOSSIP_GOSSIP_ADDR) to HOST:PORT with a free port, and give this member a seed");
            all.initCause(failure);
            return Future.failedFuture(all);
        });
    }
}
