/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent;

import io.gossip.common.internal.status.GroupPort;
import io.gossip.common.internal.status.StorageAdmin;
import io.gossip.common.status.ClusterManagerStatus.Problem;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.node.StaleSeeds;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Offers consistent data to the other modules. */
record RaftGroupPort(
        RaftGroupMember member,
        BoundedOperationDispatcher operations,
        OrphanedLocks orphans,
        StaleSeeds staleSeeds,
        RaftDirectory directory,
        StorageAdmin storage)
        implements GroupPort {
    @Override
    public List<Problem> problems() {
        return Stream.of(orphans.problem(), directory.problem(), staleSeeds.problem())
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public Future<Long> bytes() {
        return operations.run(() -> CompletableFuture.completedFuture(member.stateBytes()));
    }

    @Override
    public boolean mayBeHolder() {
        return member.mayBeHolder();
    }

    @Override
    public void silentMemberLeft() {
        member.silentMemberLeft();
    }

    @Override
    public Future<Void> awaitVoters(boolean isPatient) {
        return operations.run(() -> member.awaitVoters(isPatient));
    }

    @Override
    public List<String> absentVoters() {
        return member.absentVoters();
    }

    @Override
    public boolean hasRestartedGroup() {
        return member.hasRestartedGroup();
    }

    @Override
    public boolean hasResumedGroup() {
        return member.hasResumedGroup();
    }

    @Override
    public Future<Void> drain() {
        return operations.run(member::drain);
    }
}
