/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport;

import io.gossip.core.identity.GossipAddress;
import io.gossip.transport.internal.security.EncryptedTransport;
import io.gossip.transport.internal.security.ReplayProtectedDatagramEncryption;
import io.gossip.transport.internal.security.SharedSecret;
import java.security.SecureRandom;
import java.util.List;

/** Runs the transport contract on the encrypting decorator. */
class EncryptedTransportTest extends TransportContract {
    private static final List<SharedSecret> SECRETS = List.of(SharedSecret.of("0123456789abcdef0123456789abcdef"));

    @Override
    Transport transport() {
        return new EncryptedTransport(
                new UdpTransport(),
                new ReplayProtectedDatagramEncryption("cluster", SECRETS, new SecureRandom()),
                PlainDatagrams.REFUSE,
                System::nanoTime,
                System.getLogger("seal"));
    }

    @Override
    GossipAddress anyPort() {
        return GossipAddress.parse("127.0.0.1:0");
    }
}
