/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus;

import io.gossip.transport.HostPort;
import java.util.Optional;

/**
 * The HTTP address that a member advertises in the reserved key {@code gossip:http}. The text form is
 * {@code host:port}, with the prefix {@code https://} for TLS.
 *
 * @param address the host and port
 * @param secure whether the server uses TLS
 */
public record HttpAddress(HostPort address, boolean secure) {
    private static final String SECURE = "https://";

    /**
     * Parses the value of the key. Other members can write any value, so this never throws.
     *
     * @return the address, or empty if it is malformed, is a wildcard address or has port 0
     */
    public static Optional<HttpAddress> parse(String text) {
        boolean secure = text.startsWith(SECURE);
        try {
            HostPort address = HostPort.parse("gossip:http", secure ? text.substring(SECURE.length()) : text);
            boolean usable = address.port() != 0
                    && address.literal().filter(ip -> ip.isWildcard()).isEmpty();
            return usable ? Optional.of(new HttpAddress(address, secure)) : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** {@return the text form, which {@link #parse} reads} */
    @Override
    public String toString() {
        return (secure ? SECURE : "") + address;
    }
}
