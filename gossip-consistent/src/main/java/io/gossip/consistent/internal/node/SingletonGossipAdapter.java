/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.node;

import io.gossip.consistent.internal.singleton.SingletonCandidacyManager;
import io.gossip.core.engine.RefusedWriteException;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.SingletonCandidateAnnouncement;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/** Connects a member's {@link SingletonCandidacyManager} to gossip. Confined to the node's context, except for {@link #execute}. */
public final class SingletonGossipAdapter {
    private final GossipNode node;
    private final GossipRaftMemberEnvironment environment;
    private final SingletonCandidacyManager candidacyManager;
    private boolean isObserving;
    private boolean isRefreshDue;

    public SingletonGossipAdapter(GossipNode node, GossipRaftMemberEnvironment environment) {
        this.node = node;
        this.environment = environment;
        this.candidacyManager =
                new SingletonCandidacyManager(node.self(), environment.member(), environment, this::announce);
    }

    /** {@return the coordinator, which follows gossip from the first call on} */
    public SingletonCandidacyManager coordinator() {
        if (!isObserving) {
            isObserving = true;
            node.observe(first -> refresh(), changes -> {
                if (SingletonCandidateAnnouncement.areAffectedBy(changes)) {
                    refresh();
                }
            });
        }
        return candidacyManager;
    }

    public CompletableFuture<Void> close() {
        return candidacyManager.close();
    }

    /** Runs a task on the node's context, unless that has ended. */
    public void execute(Runnable task) {
        try {
            environment.context().runOnContext(now -> task.run());
        } catch (RejectedExecutionException closed) {
            // Nothing is left to schedule.
        }
    }

    /** Merges bursts, because every candidate announces every singleton again when the plan changes. */
    private void refresh() {
        if (!isRefreshDue) {
            isRefreshDue = true;
            environment.setTimer(50, () -> {
                isRefreshDue = false;
                node.withState(SingletonCandidateAnnouncement::readAll).onSuccess(candidacyManager::update);
            });
        }
    }

    private void announce(String name, Optional<String> value) {
        node.withState(access -> access.setReserved(ReservedKeys.SINGLETONS + name, value))
                .onFailure(failure -> {
                    if (failure instanceof RefusedWriteException) { // otherwise the node is closed
                        environment.warn("Cannot write the gossip key of the singleton '" + name
                                + "', so members may show an outdated owner: " + failure.getMessage());
                    }
                });
    }
}
