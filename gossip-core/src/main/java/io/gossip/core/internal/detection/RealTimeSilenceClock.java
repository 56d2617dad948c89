/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.detection;

/** A clock on which all elapsed time counts as silence, as in chitchat. */
final class RealTimeSilenceClock implements Hearing {
    @Override
    public void roundBegan(long nowNanos, int livePeers) {}

    @Override
    public void heard(long nowNanos) {}

    @Override
    public long listenedNanos(long nowNanos) {
        return nowNanos;
    }

    @Override
    public void paceChanged(long intervalNanos, int fanout, long nowNanos) {}

    @Override
    public boolean isWaking() {
        return false;
    }

    @Override
    public long shortestGapNanos() {
        return 0;
    }
}
