/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/** Finds free loopback ports below the ephemeral range, so that the system cannot assign one before it is used. */
public final class FreePorts {
    private static final int FIRST = 22_000; // above the fixed ports of the scripts in .ci
    private static final int COUNT = 8_000;
    private static final int ATTEMPTS = 100;

    // Ensures that no two callers get the same port.
    private static final AtomicInteger NEXT = new AtomicInteger(new Random().nextInt(COUNT));

    private FreePorts() {}

    /** Returns a port that is free for both TCP and UDP. */
    public static int next() {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
            try (ServerSocket tcp = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                    DatagramSocket udp = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
                if (tcp.isBound() && udp.isBound()) {
                    return port;
                }
            } catch (IOException taken) {
                // try the next port
            }
        }
        throw new AssertionError("no free port");
    }
}
