/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import io.gossip.core.wire.ProtocolVersion;

/** A combination of the protocol version for initiating handshakes and an IP version. */
enum NetworkVariant {
    V0_IPV4(ProtocolVersion.V0, "127.0.0.1"),
    V0_IPV6(ProtocolVersion.V0, "[::1]"),
    V1_IPV4(ProtocolVersion.V1, "127.0.0.1"),
    V1_IPV6(ProtocolVersion.V1, "[::1]");

    final ProtocolVersion protocol;
    final String host;

    NetworkVariant(ProtocolVersion protocol, String host) {
        this.protocol = protocol;
        this.host = host;
    }
}
