/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;

import io.microraft.RaftEndpoint;
import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Keeps MicroRaft's snapshot transfer going over a slow link. Not thread-safe. */
final class SlowSnapshotTransferWorkaround {

    /** Each accepted response causes another chunk to be sent, so this also limits the chunks in flight. */
    private static final int MAX_RESPONSE_AGE = 8;

    /** The flow control number of the latest snapshot request to each follower. */
    private final Map<RaftEndpoint, Long> latestRequests = new HashMap<>();

    void sent(RaftEndpoint follower, InstallSnapshotRequest request) {
        latestRequests.put(follower, request.getFlowControlSequenceNumber());
    }

    void membersChanged(Collection<RaftEndpoint> members) {
        latestRequests.keySet().retainAll(members);
    }

    /**
     * {@return a late response, renumbered as if it belonged to the latest request}
     *
     * <p><b>Upstream behaviour:</b> the leader repeats its request after at most two heartbeat periods, and ignores
     * responses to earlier ones. A follower whose round trip is longer than that never gets a chunk.
     *
     * <p><b>Report:</b> docs/internals/microraft.md#a-follower-with-a-slow-link-never-gets-a-snapshot
     */
    InstallSnapshotResponse renumbered(InstallSnapshotResponse response) {
        long latest = latestRequests.getOrDefault(response.getSender(), 0L);
        long age = latest - response.getFlowControlSequenceNumber();
        if (age <= 0 || age > MAX_RESPONSE_AGE) {
            return response;
        }
        return FACTORY.createInstallSnapshotResponseBuilder()
                .setGroupId(response.getGroupId())
                .setSender(response.getSender())
                .setTerm(response.getTerm())
                .setSnapshotIndex(response.getSnapshotIndex())
                .setRequestedSnapshotChunkIndex(response.getRequestedSnapshotChunkIndex())
                .setQuerySequenceNumber(response.getQuerySequenceNumber())
                .setFlowControlSequenceNumber(latest)
                .build();
    }
}
