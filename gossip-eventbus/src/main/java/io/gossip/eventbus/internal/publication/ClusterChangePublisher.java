/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.publication;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.NodeSnapshot;
import io.gossip.eventbus.ClusterPublication;
import io.gossip.eventbus.KeysPublication;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Turns the events of each protocol step into numbered publications. Consecutive membership events are merged as long
 * as that preserves their order, and each change of keys is a separate publication. {@linkplain ReservedKeys#isSecret
 * Secret} keys are omitted, so subscribers see only that the member's version has increased.
 *
 * <p>The first publications describe the node's state at startup. Their low sequence numbers also tell a subscriber of
 * an earlier node with the same prefix that the node has been replaced.
 *
 * <p><b>Threads:</b> confined to the node's context.
 */
public final class ClusterChangePublisher {
    private final String clusterId;
    private final Consumer<ClusterPublication> bus;
    private final TreeSet<NodeIdentity> live = new TreeSet<>();
    private MembershipEventBatch pending = new MembershipEventBatch();
    private long sequence;

    public ClusterChangePublisher(String clusterId, Consumer<ClusterPublication> bus) {
        this.clusterId = clusterId;
        this.bus = bus;
    }

    /** Returns the sequence number of the last publication, or 0 if there has been none. */
    public long sequence() {
        return sequence;
    }

    /** Publishes the initial state. Call this once, before any events. */
    public void publishInitialState(ClusterSnapshot snapshot) {
        for (MemberSnapshot member : snapshot.members()) {
            change(new ClusterEvent.MemberJoined(member.identity()));
            if (member.state() == MemberState.LIVE) {
                change(new ClusterEvent.MemberAlive(member.identity()));
            } else if (member.state() == MemberState.LEFT) {
                change(new ClusterEvent.MemberLeft(member.identity()));
            }
        }
        flush();
        snapshot.members().forEach(member -> publish(allKeysOf(member.node())));
    }

    /** Publishes the events of one protocol step. */
    public void publish(List<ClusterEvent> step) {
        for (ClusterEvent event : step) {
            if (event instanceof ClusterEvent.KeysChanged keys) {
                flush();
                publish(keys);
            } else {
                change(event);
            }
        }
        flush();
    }

    /** Publishes that a pause has changed. The publication lists no change, but gives the new snapshot its sequence number. */
    public void publishPause() {
        bus.accept(new MembershipEventBatch().publication(++sequence, clusterId, List.copyOf(live)));
    }

    private void change(ClusterEvent event) {
        if (!pending.accepts(event)) {
            flush();
        }
        pending.add(event);
        if (event instanceof ClusterEvent.MemberAlive) {
            live.add(event.identity());
        } else {
            live.remove(event.identity());
        }
    }

    private void flush() {
        if (!pending.isEmpty()) {
            MembershipEventBatch changes = pending;
            pending = new MembershipEventBatch();
            bus.accept(changes.publication(++sequence, clusterId, List.copyOf(live)));
        }
    }

    private void publish(ClusterEvent.KeysChanged event) {
        bus.accept(new KeysPublication(
                ++sequence,
                clusterId,
                event.identity(),
                event.reset(),
                event.maxVersion(),
                event.lastGcVersion(),
                event.changes().stream()
                        .filter(change -> !ReservedKeys.isSecret(change.key()))
                        .toList()));
    }

    private static ClusterEvent.KeysChanged allKeysOf(NodeSnapshot node) {
        List<KeyChange> changes = new ArrayList<>(node.entries().size());
        node.entries().forEach(entry -> changes.add(KeyChange.of(entry)));
        changes.sort(Comparator.comparing(KeyChange::version, Long::compareUnsigned));
        return new ClusterEvent.KeysChanged(node.identity(), true, node.maxVersion(), node.lastGcVersion(), changes);
    }
}
