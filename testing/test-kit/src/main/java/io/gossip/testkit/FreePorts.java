/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.testkit;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds free loopback ports below the ephemeral range, so that the system cannot assign one before it is used.
 *
 * <p>Nor can another test JVM: each claims a block of ports, by listening on the first of them until it exits. It hands out the others
 * in turn, so a port that a test has released for a restart stays free.
 */
public final class FreePorts {
    private static final int FIRST = 22_000; // above the fixed ports of the scripts in .ci
    private static final int BLOCKS = 32;
    private static final int BLOCK_SIZE = 250;

    private static final ServerSocket CLAIM = claimBlock();
    private static final AtomicInteger NEXT = new AtomicInteger();

    private FreePorts() {}

    /** Returns a port that is free for both TCP and UDP. */
    public static int next() {
        for (int attempt = 0; attempt < BLOCK_SIZE; attempt++) {
            int port = CLAIM.getLocalPort() + 1 + NEXT.getAndIncrement() % (BLOCK_SIZE - 1);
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

    private static ServerSocket claimBlock() {
        // Consecutive JVMs begin at different blocks, in case the children of the previous one are still ending.
        long start = ProcessHandle.current().pid();
        for (int i = 0; i < BLOCKS; i++) {
            int port = FIRST + Math.floorMod(start + i, BLOCKS) * BLOCK_SIZE;
            try {
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (IOException taken) {
                // try the next block
            }
        }
        throw new AssertionError("Cannot listen on any of the " + BLOCKS + " blocks of loopback ports from " + FIRST);
    }
}
