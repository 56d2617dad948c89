/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.group;

/**
 * Measures for how long the leader of a rival group has been running. Not thread-safe.
 *
 * <p>A paused leader cannot withdraw its announcement, and stays live for several seconds. So only the periods in which its
 * gossip heartbeat has risen count. A handshake in each period makes it rise, whatever the gossip interval is.
 *
 * <p>A read at the leader would prove its quorum. But that needs the peer port, and two groups that cannot reach each other
 * there would go on granting the same locks.
 */
final class LeaderWatch {
    private static final int PERIOD_TICKS = 3;

    private final RaftMemberEnvironment environment;
    private long heartbeat;
    private int ticks;
    private int runningTicks;

    LeaderWatch(RaftMemberEnvironment environment) {
        this.environment = environment;
    }

    /** Must be called at each tick at which the rival has a leader. */
    void tick(String leader) {
        if (ticks++ % PERIOD_TICKS == 0) {
            environment.probeHeartbeat(leader, this::observe);
        }
    }

    private void observe(long latest) {
        if (heartbeat != 0 && latest != heartbeat) {
            runningTicks += PERIOD_TICKS;
        }
        heartbeat = latest;
    }

    int runningTicks() {
        return runningTicks;
    }
}
