/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.law;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.Input;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A member that was live all through a wait, still runs, and is not named at its end, has got what was waited for. */
final class ReceiptChecker {
    private record Wait(NodeIdentity writer, long version, Set<NodeIdentity> readers) {}

    private final ViolationLog log;
    private final WriteHistories histories;
    private final Map<Long, Wait> waits = new HashMap<>();

    /** By watched reader and writer: the greatest version that it ever had. It may have forgotten the writer since. */
    private final Map<NodeIdentity, Map<NodeIdentity, Long>> reached = new HashMap<>();

    private long lastId;

    ReceiptChecker(ViolationLog log, WriteHistories histories) {
        this.log = log;
        this.histories = histories;
    }

    void watch(NodeIdentity reader) {
        reached.putIfAbsent(reader, new HashMap<>());
    }

    Input.KnowledgeAwaited awaits(ClusterSnapshot snapshot, Duration timeout) {
        long version = 0;
        Set<NodeIdentity> readers = new HashSet<>();
        for (MemberSnapshot member : snapshot.members()) {
            NodeIdentity identity = member.node().identity();
            if (identity.equals(snapshot.self())) {
                version = member.node().maxVersion();
            } else if (member.state() == MemberState.LIVE && reached.containsKey(identity)) {
                readers.add(identity);
            }
        }
        waits.put(++lastId, new Wait(snapshot.self(), version, readers));
        return new Input.KnowledgeAwaited(lastId, version, Set.of(), timeout.toNanos());
    }

    void changed(NodeIdentity self, ClusterEvent event) {
        Map<NodeIdentity, Long> versions = reached.get(self);
        if (event instanceof ClusterEvent.KeysChanged keys) {
            if (versions != null) {
                versions.merge(keys.identity(), keys.maxVersion(), Math::max);
            }
        } else if (!(event instanceof ClusterEvent.MemberAlive)) {
            waits.values().stream()
                    .filter(wait -> wait.writer.equals(self))
                    .forEach(wait -> wait.readers.remove(event.identity()));
        }
    }

    void settled(Effect.KnowledgeSettled settled) {
        Wait wait = waits.remove(settled.id());
        if (wait == null) {
            log.report(LawBook.CONFIRMED_IS_KNOWN, "a wait has ended twice");
            return;
        }
        for (NodeIdentity reader : wait.readers) {
            long had = reached.getOrDefault(reader, Map.of()).getOrDefault(wait.writer, 0L);
            if (had < wait.version
                    && histories.isRunning(reader)
                    && !settled.missing().contains(reader)) {
                log.report(
                        LawBook.CONFIRMED_IS_KNOWN,
                        "%s takes its version %d for known to %s, which has had %d"
                                .formatted(wait.writer, wait.version, reader, had));
            }
        }
    }
}
