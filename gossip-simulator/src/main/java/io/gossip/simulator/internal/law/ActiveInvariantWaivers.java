/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.simulator.law.RunWaiverTotals;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The waivers that are in effect, and the member-time that they have covered.
 *
 * <p>A whole-run waiver covers every member at all times. A scoped waiver covers one invariant for the state of one identity,
 * the <i>subject</i>, from {@link #open} until {@link #close}. It can be opened only if the scenario permits it.
 */
final class ActiveInvariantWaivers {
    private record Scope(String invariant, NodeIdentity subject) {}

    private final int members;
    private final Set<String> wholeRun;
    private final Set<String> permitted;
    private final Set<Scope> open = new HashSet<>();
    /** All generations of a member share its address. Identities that are invented at other addresses add no member-time. */
    private final Set<GossipAddress> memberAddresses = new HashSet<>();

    private long opened;
    private long nowNanos;
    private long affectedMembers;
    private double memberSeconds;

    ActiveInvariantWaivers(int members, Set<String> wholeRun, Set<String> permitted) {
        this.members = members;
        this.wholeRun = wholeRun;
        this.permitted = permitted;
    }

    void now(long nanos) {
        memberSeconds += affectedMembers * ((nanos - nowNanos) / 1e9);
        nowNanos = nanos;
    }

    void started(NodeIdentity member) {
        memberAddresses.add(member.gossipAddress());
    }

    boolean isMemberAddress(GossipAddress address) {
        return memberAddresses.contains(address);
    }

    boolean permits(String invariant) {
        return permitted.contains(invariant);
    }

    void open(String invariant, NodeIdentity subject) {
        if (permits(invariant) && open.add(new Scope(invariant, subject))) {
            opened++;
            countAffectedMembers();
        }
    }

    void close(String invariant, NodeIdentity subject) {
        if (open.remove(new Scope(invariant, subject))) {
            countAffectedMembers();
        }
    }

    private void countAffectedMembers() {
        affectedMembers = open.stream()
                .map(scope -> scope.subject().gossipAddress())
                .filter(memberAddresses::contains)
                .distinct()
                .count();
    }

    /** {@return whether the invariant is waived now} Without a subject, only a whole-run waiver applies. */
    boolean covers(String invariant, @Nullable NodeIdentity subject) {
        return wholeRun.contains(invariant) || (subject != null && open.contains(new Scope(invariant, subject)));
    }

    RunWaiverTotals totals() {
        return new RunWaiverTotals(
                opened + wholeRun.size(), wholeRun.isEmpty() ? memberSeconds : members * (nowNanos / 1e9));
    }
}
