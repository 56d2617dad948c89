/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Random;

/**
 * Finds unused loopback ports. They are below the ephemeral range, so the operating system does not assign them to
 * another socket before the test uses them.
 */
final class FreePorts {
    private FreePorts() {}

    /** Returns a port that is free for both TCP and UDP. */
    static int next() {
        Random random = new Random();
        for (int attempt = 0; attempt < 100; attempt++) {
            int port = 22_000 + random.nextInt(8_000);
            try (ServerSocket tcp = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                    DatagramSocket udp = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
                if (tcp.isBound() && udp.isBound()) {
                    return port;
                }
            } catch (IOException taken) {
                // Try another port.
            }
        }
        throw new AssertionError("no free port");
    }
}
