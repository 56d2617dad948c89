/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.messaging.internal.peers;

import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.eventbus.ClusterPicture;
import io.gossip.eventbus.HttpAddress;
import io.gossip.eventbus.MemberPicture;
import io.gossip.messaging.frame.PeerId;
import io.gossip.messaging.internal.frame.FrameCodec;
import io.gossip.transport.HostPort;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The other members that accept messages, according to one snapshot of the cluster. */
public final class PeerDirectory {
    /** The directory without peers. */
    public static final PeerDirectory EMPTY = new PeerDirectory();

    private final Map<PeerId, AdvertisedPeer> live = new LinkedHashMap<>();
    private final Map<PeerId, MemberState> known = new HashMap<>(); // keyed with run 0, which stands for any session
    private final Map<PeerId, Long> runs = new HashMap<>();
    private final Map<String, PeerId> liveByNodeId = new HashMap<>();
    private Set<PeerId> receivers = Set.of();
    private final Set<HostPort> advertisedAddresses = new HashSet<>();
    private int maxPayloadBytesOfProxies = MessagingAdvertisement.UNLIMITED;

    private PeerDirectory() {}

    /** Builds the directory from a snapshot of the cluster. */
    public static PeerDirectory of(ClusterPicture snapshot) {
        PeerDirectory directory = new PeerDirectory();
        NodeIdentity self = snapshot.self();
        for (MemberPicture member : snapshot.members()) {
            if (!member.identity().equals(self)
                    && FrameCodec.canName(member.identity().nodeId())) {
                directory.add(member);
            }
        }
        directory.receivers = directory.live.values().stream()
                .filter(peer -> !peer.advertisement().isProxy())
                .map(AdvertisedPeer::id)
                .collect(Collectors.toUnmodifiableSet());
        return directory;
    }

    // Members are sorted by identity, so the lookup by node id finds the highest live generation.
    private void add(MemberPicture member) {
        PeerId anyRun = PeerId.of(member.identity(), 0);
        known.put(anyRun, member.state());
        member.value(MessagingAdvertisement.KEY)
                .flatMap(MessagingAdvertisement::parse)
                .ifPresent(advertisement -> {
                    runs.put(anyRun, advertisement.run());
                    if (member.isLive()) {
                        AdvertisedPeer peer = new AdvertisedPeer(member.identity(), advertisement, http(member));
                        live.put(peer.id(), peer);
                        liveByNodeId.put(peer.id().nodeId(), peer.id());
                        advertisedAddresses.add(advertisement.address());
                        advertisedAddresses.addAll(advertisement.proxies());
                        if (advertisement.isProxy()) {
                            maxPayloadBytesOfProxies =
                                    Math.min(maxPayloadBytesOfProxies, advertisement.maxPayloadBytes());
                        }
                    }
                });
    }

    private static @Nullable HttpAddress http(MemberPicture member) {
        return member.value(ReservedKeys.HTTP).flatMap(HttpAddress::parse).orElse(null);
    }

    /** Returns all live peers, including proxies. The caller must not modify the map. */
    public Map<PeerId, AdvertisedPeer> live() {
        return live;
    }

    /** Returns the immutable set of live peers that are not proxies. They are the receivers of a broadcast. */
    public Set<PeerId> receivers() {
        return receivers;
    }

    /** Returns whether a peer is live and accepts messages. */
    public boolean isLive(PeerId peer) {
        return live.containsKey(peer);
    }

    /**
     * Returns whether a peer is unreachable but may recover. It cannot if it left, was removed or started a new
     * session.
     */
    public boolean mayReturn(PeerId peer) {
        PeerId member = new PeerId(peer.nodeId(), peer.generation(), 0);
        MemberState state = known.get(member);
        return state != null
                && state != MemberState.LEFT
                && runs.getOrDefault(member, peer.run()) == peer.run()
                && !liveByNodeId.containsKey(peer.nodeId());
    }

    /** Returns whether a live member advertises an address, as its own or as that of a proxy. */
    public boolean isAdvertised(HostPort address) {
        return advertisedAddresses.contains(address);
    }

    /** Returns the largest payload that a peer accepts, in bytes. */
    public int maxPayloadBytes(PeerId peer) {
        AdvertisedPeer known = live.get(peer);
        return known == null
                ? MessagingAdvertisement.UNLIMITED
                : known.advertisement().maxPayloadBytes();
    }

    /** Returns the smallest payload limit of all proxies, in bytes. A proxied message may pass through any of them. */
    public int maxPayloadBytesOfProxies() {
        return maxPayloadBytesOfProxies;
    }

    /** Returns the live peer with a node id and the highest generation, or null if there is none. */
    public @Nullable PeerId liveByNodeId(String nodeId) {
        return liveByNodeId.get(nodeId);
    }
}
