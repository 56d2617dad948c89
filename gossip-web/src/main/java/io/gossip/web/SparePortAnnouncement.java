/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.internal.inprocess.GossipAddresses;
import io.gossip.eventbus.internal.inprocess.VertxLocalMemberRegistry;
import io.gossip.transport.HostPort;
import io.vertx.core.Vertx;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@link ReservedKeys#HTTP_SPARE} while a server listens on a spare port. It tells a command that the default URL leads to
 * an arbitrary one of several copies.
 *
 * <p><b>Threads:</b> confined to one context.
 */
final class SparePortAnnouncement {
    private final Vertx vertx;
    private final GossipWebOptions options;
    private boolean isAnnounced;

    SparePortAnnouncement(Vertx vertx, GossipWebOptions options) {
        this.vertx = vertx;
        this.options = options;
    }

    /** Announces the bound port if it is a spare one. Must be called again for each node that starts. */
    void announce(int port) {
        if (!options.hasAddress() && port != options.getPort()) {
            isAnnounced = true;
            write(new HttpAddress(
                    new HostPort(options.getHost(), port), options.getSecurity().isTls()));
        }
    }

    void withdraw() {
        if (isAnnounced) {
            isAnnounced = false;
            write(null);
        }
    }

    /** A node that has stopped refuses the write, and needs none. */
    private void write(@Nullable HttpAddress address) {
        Optional<String> value = Optional.ofNullable(address).map(HttpAddress::toString);
        VertxLocalMemberRegistry.node(vertx, new GossipAddresses(options.getAddressPrefix()))
                .ifPresent(node -> node.withState(access -> access.setReserved(ReservedKeys.HTTP_SPARE, value)));
    }
}
