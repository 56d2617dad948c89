/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.lifecycle;

import io.gossip.transport.HostPort;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;

/**
 * An exclusive claim on a TCP port within one Vert.x instance. Vert.x lets all servers of an instance share a port and
 * distributes connections among them. That is right for several instances of one verticle, but not for two members, or
 * for a member's HTTP and messaging servers. The claim lasts until its last holder releases it.
 *
 * <p><b>Threads:</b> a claim can be created on any thread, and is then confined to the context of its verticle.
 */
public final class ExclusiveTcpPortClaim {
    private static final String CLAIMS = "io.gossip.eventbus.ports";

    private final LocalMap<String, Holders> claims;
    private final String address;
    private boolean held;

    private ExclusiveTcpPortClaim(LocalMap<String, Holders> claims, String address, boolean held) {
        this.claims = claims;
        this.address = address;
        this.held = held;
    }

    /**
     * Claims a port, or shares an existing claim that has the same name.
     *
     * @param vertx the instance whose servers would share the port
     * @param address the listen address; port 0 needs no claim
     * @param name the name of the server in error messages
     * @throws IllegalStateException if a server with another name has claimed the address
     */
    public static ExclusiveTcpPortClaim of(Vertx vertx, HostPort address, String name) {
        LocalMap<String, Holders> claims = vertx.sharedData().getLocalMap(CLAIMS);
        String key = address.toString();
        if (address.port() == 0) {
            return new ExclusiveTcpPortClaim(claims, key, false);
        }
        Holders now = claims.merge(
                key, new Holders(name, 1), (existing, one) -> existing.name.equals(name) ? existing.plus(1) : existing);
        if (!now.name.equals(name)) {
            throw new IllegalStateException(name + " cannot listen at " + key + ": " + now.name
                    + " already uses this port; set a different one in the options of either");
        }
        return new ExclusiveTcpPortClaim(claims, key, true);
    }

    /** Releases the claim. This method is idempotent. */
    public void release() {
        if (held) {
            held = false;
            claims.computeIfPresent(address, (key, existing) -> existing.count == 1 ? null : existing.plus(-1));
        }
    }

    /**
     * The holders of the claim on one address.
     *
     * @param name the name of the server
     * @param count the number of verticles, at least 1
     */
    private record Holders(String name, int count) implements Shareable {
        Holders plus(int more) {
            return new Holders(name, count + more);
        }
    }
}
