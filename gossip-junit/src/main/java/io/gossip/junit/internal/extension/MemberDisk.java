/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.extension;

import io.gossip.junit.Fault;
import io.gossip.junit.TestDisk;
import java.time.Duration;

/** The disk of a member on its current host. The cluster heals its faults. */
record MemberDisk(SimulatedCluster cluster, SimulatedMember member) implements TestDisk {
    @Override
    public Fault slow(Duration latency) {
        return cluster.track(disk().slow(latency));
    }

    @Override
    public Fault fill() {
        return cluster.track(disk().fill());
    }

    @Override
    public Fault fail() {
        return cluster.track(disk().fail());
    }

    @Override
    public void corrupt() {
        disk().corrupt();
    }

    @Override
    public void wipe() {
        disk().wipe();
    }

    private TestDisk disk() {
        cluster.simulation(); // rejects other threads
        return member.host().disk();
    }
}
