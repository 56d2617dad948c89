/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.maps.replication;

import io.gossip.cluster.internal.maps.replication.ReplicationGossipKeys.Endpoint;
import io.gossip.cluster.internal.maps.replication.ReplicationGossipKeys.Published;
import io.gossip.cluster.internal.maps.replication.ReplicationGossipKeys.Unreachable;
import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.identity.NodeIdentity;
import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Another member's liveness and its role in map replication, according to its {@linkplain ReplicationGossipKeys gossip keys}. */
public final class GossipedReplicationPeerInfo {
    private static final int NO_ENDPOINT = -1;

    private final NodeIdentity identity;
    private boolean isLive;
    private boolean wasLive;
    private long changedAtMillis;
    private boolean isOnBus;
    private boolean isReady;
    private boolean isClosing;
    private @Nullable Endpoint endpoint;
    private Unreachable unreachable = Unreachable.parse(null);
    private Published published = Published.parse(null);

    public GossipedReplicationPeerInfo(NodeIdentity identity, long nowMillis) {
        this.identity = identity;
        this.changedAtMillis = nowMillis;
    }

    /** Applies a change of one of the member's keys; {@return whether the key is one that matters here} */
    public boolean keyChanged(String key, @Nullable String value) {
        switch (key) {
            case EventBusReservedKeys.NODE -> {
                isOnBus = value != null;
                isReady = value != null && EventBusReservedKeys.readNode(value).isPresent();
            }
            case EventBusReservedKeys.CLOSING -> isClosing = value != null;
            case ReplicationGossipKeys.ENDPOINT_KEY -> endpoint = Endpoint.parse(value);
            case ReplicationGossipKeys.UNREACHABLE_KEY -> unreachable = Unreachable.parse(value);
            case ReplicationGossipKeys.PUBLISHED_KEY -> published = Published.parse(value);
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Forgets all keys, as when the member's signer is no longer trusted. */
    public void clearKeys() {
        for (String key : Set.of(
                EventBusReservedKeys.NODE,
                EventBusReservedKeys.CLOSING,
                ReplicationGossipKeys.ENDPOINT_KEY,
                ReplicationGossipKeys.UNREACHABLE_KEY,
                ReplicationGossipKeys.PUBLISHED_KEY)) {
            keyChanged(key, null);
        }
    }

    public void setLive(boolean live, long nowMillis) {
        changedAtMillis = live == isLive ? changedAtMillis : nowMillis;
        isLive = live;
        wasLive |= live;
    }

    public NodeIdentity identity() {
        return identity;
    }

    public boolean isLive() {
        return isLive;
    }

    /** {@return whether this member has ever seen the other one live} */
    public boolean wasLive() {
        return wasLive;
    }

    /** {@return when the member was first listed, or last became live or dead} */
    public long changedAtMillis() {
        return changedAtMillis;
    }

    /** {@return whether the member is live and has a cluster manager} */
    public boolean isPresent() {
        return isLive && isOnBus;
    }

    /** {@return whether the member has completed its join} Only then does Vert.x announce its event bus address. */
    public boolean isReady() {
        return isReady;
    }

    /** {@return whether the member has a cluster manager that has not begun to close, whether or not it is live} */
    public boolean intendsToStay() {
        return (isOnBus || replicates()) && !isClosing;
    }

    /** {@return whether the member speaks the replication protocol; it announces that before it joins the bus} */
    public boolean replicates() {
        return endpoint != null;
    }

    /** {@return the member's peer port; not above 0 if it has none} */
    public int port() {
        return endpoint == null ? NO_ENDPOINT : endpoint.port();
    }

    public @Nullable String publicKey() {
        return endpoint == null ? null : endpoint.publicKey();
    }

    public boolean cannotReach(NodeIdentity other) {
        return unreachable.contains(other);
    }

    /** {@return whether the member has published its share for a reader; shares add up only if the views are equal} */
    public boolean hasPublishedFor(NodeIdentity reader, Collection<NodeIdentity> view) {
        return published.isFor(reader, view);
    }

    public boolean hasOmittedEntries() {
        return published.hasOmittedEntries();
    }
}
