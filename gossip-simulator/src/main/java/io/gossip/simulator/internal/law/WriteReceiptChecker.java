/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.engine.Effect;
import io.gossip.core.engine.Input;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks {@code confirmed-is-known}. A member must have received the awaited writes if it was live throughout the wait,
 * is still running, and is not reported as missing.
 *
 * <p>A reader that has removed the writer from its list still stores the writer's keys, but reports them only when it lists
 * the writer again. Its confirmation is checked then.
 */
final class WriteReceiptChecker {
    private record Wait(NodeIdentity writer, long version, Set<NodeIdentity> readers) {}

    private record Pair(NodeIdentity writer, NodeIdentity reader) {}

    private final ViolationLog log;
    private final ActiveInvariantWaivers waivers;
    private final WriteHistoryTable histories;
    private final Map<Long, Wait> waits = new HashMap<>();

    /**
     * The highest version that each watched reader has ever had of each writer. The reader may have removed the writer
     * since.
     */
    private final Map<NodeIdentity, Map<NodeIdentity, Long>> reached = new HashMap<>();

    /** The pairs for which the writer has ever waited. An engine retains what such a reader confirmed for later waits. */
    private final Set<Pair> awaited = new HashSet<>();
    /** The highest version that a forged datagram can have confirmed, which is the writer's version at that time. */
    private final Map<Pair, Long> forgedUpTo = new HashMap<>();

    /** The pairs whose reader has removed the writer, each with the highest version that it has confirmed since. */
    private final Map<Pair, Long> unlisted = new HashMap<>();

    private long lastId;

    WriteReceiptChecker(ViolationLog log, ActiveInvariantWaivers waivers, WriteHistoryTable histories) {
        this.waivers = waivers;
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
                awaited.add(new Pair(snapshot.self(), identity));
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
                Pair pair = new Pair(keys.identity(), self);
                Long confirmed = unlisted.remove(pair);
                if (confirmed != null) {
                    check(pair, confirmed);
                }
            }
        } else if (!(event instanceof ClusterEvent.MemberAlive)) {
            if (event instanceof ClusterEvent.MemberRemoved && versions != null) {
                unlisted.putIfAbsent(new Pair(event.identity(), self), 0L);
            }
            waits.values().stream()
                    .filter(wait -> wait.writer.equals(self))
                    .forEach(wait -> wait.readers.remove(event.identity()));
        }
    }

    /** Notes that a writer receives a forged datagram, which can confirm its writes in the name of the member at the source. */
    void forged(NodeIdentity writer, GossipAddress source) {
        WriteHistoryTable.History history = histories.of(writer);
        if (history == null || !waivers.permits(LawBook.CONFIRMED_IS_KNOWN)) {
            return;
        }
        for (Pair pair : awaited) {
            if (pair.writer.equals(writer) && pair.reader.gossipAddress().equals(source)) {
                forgedUpTo.put(pair, history.latestRun().maxVersion());
            }
        }
        reviewWaivers();
    }

    /** Waives the invariant for each writer that may hold a forged receipt for a version that its reader still lacks. */
    void reviewWaivers() {
        Map<NodeIdentity, Boolean> affected = new HashMap<>();
        forgedUpTo.forEach((pair, version) -> affected.merge(
                pair.writer,
                histories.isRunning(pair.writer) && histories.isRunning(pair.reader) && reached(pair) < version,
                Boolean::logicalOr));
        affected.forEach((writer, isAffected) -> {
            if (isAffected) {
                waivers.open(LawBook.CONFIRMED_IS_KNOWN, writer);
            } else {
                waivers.close(LawBook.CONFIRMED_IS_KNOWN, writer);
            }
        });
    }

    private long reached(Pair pair) {
        return reached.getOrDefault(pair.reader, Map.of()).getOrDefault(pair.writer, 0L);
    }

    void settled(Effect.KnowledgeSettled settled) {
        reviewWaivers();
        Wait wait = waits.remove(settled.id());
        if (wait == null) {
            log.report(
                    LawBook.CONFIRMED_IS_KNOWN,
                    "an engine reports the end of 'await' number " + settled.id()
                            + ", which has already ended or never began");
            return;
        }
        for (NodeIdentity reader : wait.readers) {
            Pair pair = new Pair(wait.writer, reader);
            if (histories.isRunning(reader) && !settled.missing().contains(reader)) {
                if (unlisted.containsKey(pair)) {
                    unlisted.merge(pair, wait.version, Math::max);
                } else {
                    check(pair, wait.version);
                }
            }
        }
    }

    private void check(Pair pair, long confirmed) {
        long had = reached(pair);
        if (had < confirmed) {
            boolean mayBeForged = confirmed <= forgedUpTo.getOrDefault(pair, 0L);
            log.report(
                    LawBook.CONFIRMED_IS_KNOWN,
                    waivers.covers(LawBook.CONFIRMED_IS_KNOWN, mayBeForged ? pair.writer : null),
                    "%s reports its version %d as confirmed by %s, which has reached only version %d"
                            .formatted(pair.writer, confirmed, pair.reader, had));
        }
    }
}
