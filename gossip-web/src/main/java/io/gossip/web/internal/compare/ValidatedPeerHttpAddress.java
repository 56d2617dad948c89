/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web.internal.compare;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.MemberPicture;
import io.gossip.web.internal.routing.HttpProblemException;
import java.util.Arrays;

/**
 * The validated HTTP address of another member. The advertised address is untrusted, and this node may reach networks
 * that the other member cannot. To prevent server-side request forgery, the address must have the member's gossip IP
 * address, and its scope must not be narrower than that of this node's address.
 *
 * @param address the IP address and TCP port
 * @param secure whether the member uses TLS
 */
public record ValidatedPeerHttpAddress(GossipAddress address, boolean secure) {

    private static final String SECURE = "https://";

    /**
     * Returns the validated address of a live member.
     *
     * @param other the member to query
     * @return the address to query
     * @throws HttpProblemException 409 with the rule that forbids querying the member
     */
    static ValidatedPeerHttpAddress of(NodeIdentity self, MemberPicture other) {
        if (other.identity().equals(self)) {
            throw conflict("cannot compare the node with itself; choose another member");
        }
        if (!other.isLive()) {
            throw conflict("the member is not live; choose a live member");
        }
        String advertised = other.value(ReservedKeys.HTTP)
                .orElseThrow(() -> conflict("the member does not advertise an HTTP address in " + ReservedKeys.HTTP
                        + "; run its web interface on a host other than loopback (GossipWebOptions.setHost),"
                        + " or set its --http-advertise-addr if a proxy forwards to it"));
        boolean secure = advertised.startsWith(SECURE);
        GossipAddress address = parse(secure ? advertised.substring(SECURE.length()) : advertised);
        if (!Arrays.equals(address.ip(), other.identity().gossipAddress().ip())) {
            throw conflict("the member's advertised HTTP address does not have its gossip IP address;"
                    + " set its --http-advertise-addr to IP:PORT, with that IP address and its HTTP port");
        }
        checkScope(self.gossipAddress(), address);
        return new ValidatedPeerHttpAddress(address, secure);
    }

    @Override
    public String toString() {
        return (secure ? SECURE : "") + address;
    }

    private static GossipAddress parse(String text) {
        try {
            GossipAddress address = GossipAddress.parse(text);
            if (address.port() > 0) {
                return address;
            }
        } catch (IllegalArgumentException notAnAddress) {
            // reported below
        }
        throw conflict("the member's key " + ReservedKeys.HTTP + " is not an IP address with a port;"
                + " set its --http-advertise-addr to IP:PORT");
    }

    private static void checkScope(GossipAddress local, GossipAddress remote) {
        IpAddressScope scope = IpAddressScope.of(remote);
        if (scope == IpAddressScope.NONE) {
            throw conflict("the member advertises a wildcard, multicast or reserved address;"
                    + " correct its --advertise-addr and --http-advertise-addr");
        }
        if (scope.compareTo(IpAddressScope.of(local)) < 0) {
            throw conflict("the member advertises a loopback, link-local or private address with a narrower scope"
                    + " than this node's address;"
                    + " send the request to that member instead, and compare it with this one");
        }
    }

    private static HttpProblemException conflict(String detail) {
        return new HttpProblemException(409, detail);
    }
}
