/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.liveness;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.internal.table.Member;
import io.gossip.core.internal.table.MemberEvent;
import io.gossip.core.internal.table.MemberTable;
import io.gossip.transport.internal.timer.TimerHandle;
import io.gossip.transport.internal.timer.TimerScheduler;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The key {@link ReservedKeys#SILENT} of this node and of the others. A report only asks for a check, and lasts a few
 * seconds. Confined to the node's context.
 */
final class SilenceReports {
    /** Bounds the probes when half of a large cluster falls silent. The phi accrual detector finds the other members. */
    private static final int MAX_SUSPECTS = 32;

    private static final Member.Key<List<String>> NAMES = new Member.Key<>(
            ReservedKeys.SILENT,
            value -> value == null
                    ? List.of()
                    : value.lines().limit(MemberTable.MAX_REPORTED).toList());

    private final MemberTable members;
    private final LivenessRing ring;
    private final TimerScheduler timers;
    private final Consumer<String> writer;
    private final Set<Member> authors = new LinkedHashSet<>();
    private final Map<NodeIdentity, TimerHandle> own = new LinkedHashMap<>();

    SilenceReports(MemberTable members, LivenessRing ring, TimerScheduler timers, Consumer<String> writer) {
        this.members = members;
        this.ring = ring;
        this.timers = timers;
        this.writer = writer;
    }

    void changed(List<MemberEvent> events) {
        for (MemberEvent event : events) {
            Member member = event.member();
            if (member.isLive() && !member.announced(NAMES).isEmpty()) {
                authors.add(member);
            } else {
                authors.remove(member);
            }
        }
    }

    /** {@return the members on the ring that a live member reports, which may be this node} */
    Set<NodeIdentity> suspects() {
        return authors.stream()
                .flatMap(author -> author.announced(NAMES).stream())
                .distinct()
                .map(members::named)
                .filter(Objects::nonNull)
                .filter(ring::contains)
                .limit(MAX_SUSPECTS)
                .map(Member::identity)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    boolean isOwn(NodeIdentity member) {
        return own.containsKey(member);
    }

    void add(NodeIdentity member, long lifetimeMillis) {
        if (!own.containsKey(member)) {
            own.put(member, timers.setTimer(lifetimeMillis, () -> withdraw(member)));
            write();
        }
    }

    void withdraw(NodeIdentity member) {
        TimerHandle expiry = own.remove(member);
        if (expiry != null) {
            expiry.cancel();
            write();
        }
    }

    private void write() {
        writer.accept(own.keySet().stream().map(NodeIdentity::toString).collect(Collectors.joining("\n")));
    }

    void stop() {
        own.values().forEach(TimerHandle::cancel);
        own.clear();
    }
}
