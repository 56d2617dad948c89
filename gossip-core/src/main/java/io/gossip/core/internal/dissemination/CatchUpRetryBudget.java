/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.dissemination;

/**
 * Bounds the retries of all transfers together, in packets. Received data earns as many packets as it took, so forged
 * responses gain no amplification. A small allowance per round covers transfers whose first response is lost. That
 * allowance backs off exponentially while retries bring nothing, so that data which can never arrive costs little.
 */
final class CatchUpRetryBudget {
    private static final int PACKETS_PER_ROUND = 16;
    private static final int MAX_PACKETS = 64;
    private static final int MAX_PAUSE_ROUNDS = 32;

    private int packets;
    private int pauseRounds = 1;
    private int roundsUntilRefill;

    void roundBegins() {
        if (roundsUntilRefill > 0) {
            roundsUntilRefill--;
        } else {
            packets = Math.max(packets, PACKETS_PER_ROUND);
        }
    }

    /** Credits a datagram that brought new entries. */
    void earn(int datagramBytes) {
        packets = Math.min(MAX_PACKETS, packets + packetsOf(datagramBytes));
    }

    boolean isEmpty() {
        return packets == 0;
    }

    /** Returns whether the budget sufficed for the datagram. */
    boolean trySpend(int datagramBytes) {
        int cost = packetsOf(datagramBytes);
        if (cost > packets) {
            return false;
        }
        packets -= cost;
        return true;
    }

    void retriesSucceeded() {
        pauseRounds = 1;
        roundsUntilRefill = 0;
    }

    void retriesFailed() {
        pauseRounds = Math.min(MAX_PAUSE_ROUNDS, 2 * pauseRounds);
        roundsUntilRefill = pauseRounds;
    }

    private static int packetsOf(int datagramBytes) {
        return (datagramBytes + OutgoingMessageEncoder.UNFRAGMENTED_BYTES - 1)
                / OutgoingMessageEncoder.UNFRAGMENTED_BYTES;
    }
}
