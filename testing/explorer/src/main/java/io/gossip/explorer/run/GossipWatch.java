/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.core.state.NodeState;
import io.gossip.explorer.check.Findings;
import io.gossip.explorer.invariant.GossipInvariants;
import io.gossip.transport.GossipNode;
import io.gossip.transport.internal.node.NodeInternals;
import java.util.List;
import java.util.Objects;

/** Shows the engines and the member tables to their invariants. A fault in either lasts, so each sample takes one process in turn. */
final class GossipWatch {
    private final Findings findings;
    private int turn;

    GossipWatch(Findings findings) {
        this.findings = findings;
    }

    void sample(List<Application> processes) {
        List<Application> running = processes.stream()
                .filter(process -> process.replica().node() != null
                        && NodeInternals.of(node(process)).isRunning())
                .toList();
        if (running.isEmpty()) {
            return;
        }
        Application observer = running.get(turn++ % running.size());
        GossipInvariants invariants = new GossipInvariants(observer.life(), findings);
        MemberLifecycleRegistry engine = engine(observer);
        MemberTable table = NodeInternals.of(node(observer)).members();
        for (Member listed : table.others(true).toList()) {
            TrackedMember tracked = engine.find(listed.identity());
            invariants.lists(listed.identity(), listed.isLiveOrPaused(), tracked != null && tracked.isLive());
        }
        for (TrackedMember tracked : engine.inOrder()) {
            if (table.find(tracked.identity()) == null) {
                invariants.lists(tracked.identity(), false, tracked.isLive());
            }
        }
        for (Application owner : running) {
            NodeState original = engine(owner).self;
            TrackedMember tracked = engine.find(original.identity());
            if (tracked != null
                    && tracked.isLive()
                    && tracked.node.isComplete()
                    && tracked.node.maxVersion() == original.maxVersion()) {
                invariants.holds(tracked.node.snapshot(), original.snapshot());
            }
        }
    }

    private static GossipNode node(Application process) {
        return Objects.requireNonNull(process.replica().node());
    }

    private static MemberLifecycleRegistry engine(Application process) {
        return (MemberLifecycleRegistry) Fields.get(node(process), "driver", "engine", "members");
    }
}
