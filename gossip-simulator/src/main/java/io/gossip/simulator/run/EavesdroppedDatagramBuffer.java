/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A ring buffer of recently sent datagrams, which attackers copy and modify. */
final class EavesdroppedDatagramBuffer {
    private static final int MAX_KEPT = 64;

    record Overheard(int sender, byte[] datagram) {}

    private final int[] senders = new int[MAX_KEPT];
    private final byte[][] datagrams = new byte[MAX_KEPT][0];
    private int next;

    void add(int sender, byte[] datagram) {
        senders[next] = sender;
        datagrams[next] = datagram;
        next = (next + 1) % MAX_KEPT;
    }

    @Nullable
    Overheard pick(RandomGenerator random) {
        int index = random.nextInt(MAX_KEPT);
        byte[] datagram = datagrams[index];
        return datagram.length == 0 ? null : new Overheard(senders[index], datagram);
    }
}
