/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import static io.gossip.interop.InteropCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.reconcile.NodeDigest;
import io.gossip.testkit.Waiting;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A member that only sends heartbeats, which is enough for its one target to consider it live. */
final class FakeMember implements AutoCloseable {
    private static final long BEAT_MILLIS = 30;

    private final RawGossipSocket socket;
    private final NodeIdentity identity;
    private final GossipAddress target;
    private final ScheduledExecutorService beats = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "fake member");
        thread.setDaemon(true);
        return thread;
    });
    private long heartbeat;

    /** Starts a fake member and waits until {@code peer} considers it live. */
    static FakeMember liveAt(RunningMember peer, NetworkVariant variant) {
        FakeMember fake = new FakeMember(new RawGossipSocket(variant), peer.address());
        Future<?> beating = fake.beats.scheduleAtFixedRate(fake::beat, 0, BEAT_MILLIS, TimeUnit.MILLISECONDS);
        Waiting.untilPasses(TIMEOUT, () -> {
            assertThat(beating).as("the fake member still beats").isNotDone();
            assertThat(peer.view().live()).contains(fake.identity);
        });
        return fake;
    }

    private FakeMember(RawGossipSocket socket, GossipAddress target) {
        this.socket = socket;
        this.identity = new NodeIdentity("fake", 1, socket.address());
        this.target = target;
    }

    NodeIdentity identity() {
        return identity;
    }

    /** Returns the socket from which it sends. */
    RawGossipSocket socket() {
        return socket;
    }

    private void beat() {
        heartbeat++;
        socket.syn(target, List.of(new NodeDigest(identity, heartbeat, 0, 0)));
    }

    @Override
    public void close() {
        beats.shutdownNow();
        socket.close();
    }
}
