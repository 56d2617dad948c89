/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.transport.HostPort;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;

/**
 * Keeps two members, or a member's HTTP and its messages, from answering at one TCP port in turn: Vert.x lets all servers of
 * one instance share a port, which is right only for several instances of one verticle. The claim lasts until the last of its
 * holders gives it back.
 *
 * <p><b>Threads:</b> may be made on any; each is confined to the context of its verticle.
 */
public final class PortClaim {
    private static final String CLAIMS = "io.gossip.eventbus.ports";

    private final LocalMap<String, Holders> claims;
    private final String address;
    private boolean held;

    private PortClaim(LocalMap<String, Holders> claims, String address, boolean held) {
        this.claims = claims;
        this.address = address;
        this.held = held;
    }

    /**
     * Claims a port, or joins those that claimed it by the same name.
     *
     * @param vertx whose servers would share it
     * @param address where to listen; port 0 gives each a port of its own
     * @param name what answers there, as people call it
     * @throws IllegalStateException if something else answers there; names both
     */
    public static PortClaim of(Vertx vertx, HostPort address, String name) {
        LocalMap<String, Holders> claims = vertx.sharedData().getLocalMap(CLAIMS);
        String key = address.toString();
        if (address.port() == 0) {
            return new PortClaim(claims, key, false);
        }
        Holders now = claims.merge(
                key, new Holders(name, 1), (there, one) -> there.name.equals(name) ? there.plus(1) : there);
        if (!now.name.equals(name)) {
            throw new IllegalStateException(
                    name + " cannot listen at " + key + ": " + now.name + " is there already, set another port");
        }
        return new PortClaim(claims, key, true);
    }

    /** Gives the claim back; once is enough. */
    public void release() {
        if (held) {
            held = false;
            claims.computeIfPresent(address, (key, there) -> there.count == 1 ? null : there.plus(-1));
        }
    }

    /**
     * Who answers at an address.
     *
     * @param name what people call it
     * @param count how many verticles, at least 1
     */
    private record Holders(String name, int count) implements Shareable {
        Holders plus(int more) {
            return new Holders(name, count + more);
        }
    }
}
