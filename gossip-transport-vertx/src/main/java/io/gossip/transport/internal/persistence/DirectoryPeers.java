/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.persistence;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.store.MemberMemory.Peer;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The peers that only {@code consistent-data-dir} remembers. A copy of the directory that contacted them would displace the
 * original's voter. So a member with seed nodes contacts them only from the address at which it met them.
 *
 * <p>That address is the last entry of the stored list, under the member's own node id. One record thus holds both, and a power
 * cut cannot separate them. A stored list may lack that entry. Then the voters in the Raft log can {@linkplain #confirm confirm} the address.
 *
 * <p><b>Threads:</b> confined to the node's context, except for {@link #withOwnAddress}.
 */
final class DirectoryPeers {
    private final NodeIdentity self;
    private final Consumer<List<Peer>> contact;
    private List<Peer> withheld;

    /** Passes the stored peers to {@code contact}, unless they must be withheld. */
    DirectoryPeers(NodeIdentity self, boolean hasSeeds, List<Peer> stored, Consumer<List<Peer>> contact) {
        this.self = self;
        this.contact = contact;
        this.withheld = stored;
        if (!hasSeeds || stored.contains(ownEntry())) {
            release();
        }
    }

    private Peer ownEntry() {
        return new Peer(self.nodeId(), self.gossipAddress(), Instant.EPOCH);
    }

    private void release() {
        contact.accept(withheld);
        withheld = List.of();
    }

    /**
     * {@return whether the stored list must be emptied before the node starts} A copy soon writes its own address into the Raft log,
     * which would confirm the list at its second start.
     */
    boolean areWithheld() {
        return !withheld.isEmpty();
    }

    /** Releases the withheld peers if one of the voters that earlier runs have stored is this node at its present address. */
    void confirm(List<String> voters) {
        Pattern earlierRun = Pattern.compile(
                Pattern.quote(self.nodeId() + "/") + "\\d+" + Pattern.quote("@" + self.gossipAddress()));
        if (voters.stream().anyMatch(earlierRun.asMatchPredicate())) {
            release();
        }
    }

    /** {@return the list to store} In a full list, the own address displaces the peer that was seen least recently. */
    List<Peer> withOwnAddress(List<Peer> peers) {
        return Stream.concat(peers.stream().limit(RejoinPeerTracker.MAX_PEERS - 1), Stream.of(ownEntry()))
                .toList();
    }
}
