/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.microraft;

import static io.gossip.consistent.internal.microraft.PatchedMicroRaftNode.FACTORY;

import io.microraft.model.message.InstallSnapshotRequest;
import io.microraft.model.message.InstallSnapshotResponse;

/** Keeps MicroRaft's snapshot transfer to one follower going over a slow link. Not thread-safe. */
final class SlowSnapshotTransferWorkaround {
    // The flow control numbers of the latest request, and of the last two that had a chunk.
    private long latest;
    private long lastChunk;
    private long previousChunk;

    private int lastChunkIndex;

    void sent(InstallSnapshotRequest request) {
        latest = request.getFlowControlSequenceNumber();
        if (request.getSnapshotChunk() != null) {
            previousChunk = lastChunk;
            lastChunk = latest;
            lastChunkIndex = request.getSnapshotChunk().getSnapshotChunkIndex();
        }
    }

    /**
     * {@return a late response, renumbered as if it belonged to the latest request} That causes another chunk to be sent, so it is
     * left as it is while that chunk or two others are in flight. More would only delay the other messages on the link.
     *
     * <p><b>Upstream behaviour:</b> the leader repeats its request after at most two heartbeat periods, and ignores
     * responses to earlier ones. A follower whose round trip is longer than that never gets a chunk.
     *
     * <p><b>Report:</b> MICRORAFT.md#a-follower-with-a-slow-link-never-gets-a-snapshot
     */
    InstallSnapshotResponse renumbered(InstallSnapshotResponse response) {
        long number = response.getFlowControlSequenceNumber();
        boolean isInFlight = number < lastChunk && response.getRequestedSnapshotChunkIndex() == lastChunkIndex;
        if (number >= latest || number < previousChunk || isInFlight) {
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
