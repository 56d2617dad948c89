/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.law;

import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The writes of every identity, by version. Copies are compared with these histories. */
final class WriteHistoryTable {
    /** The writes of one identity. A version has several writes only if the same generation was started twice. */
    static final class History {
        private final Map<Long, List<KeyMutation>> byVersion = new HashMap<>();
        private final Map<String, Long> latestByKey = new HashMap<>();
        private long maxVersion;
        /** The writes since the latest start, or null if there was only one start. */
        private @Nullable History latestRun;

        int runs;
        boolean running;

        boolean wrote(KeyMutation mutation) {
            return byVersion.getOrDefault(mutation.version(), List.of()).contains(mutation);
        }

        boolean wrote(KeyChange change) {
            KeyMutation mutation = mutation(change);
            return mutation == null ? byVersion.containsKey(change.version()) : wrote(mutation);
        }

        long maxVersion() {
            return maxVersion;
        }

        boolean hasReached(long version) {
            return Long.compareUnsigned(version, maxVersion) <= 0;
        }

        History latestRun() {
            return latestRun == null ? this : latestRun;
        }

        /** {@return the version of the latest write of a key; 0 if there was none} */
        long latest(String key) {
            return latestByKey.getOrDefault(key, 0L);
        }

        /**
         * {@return the writes up to a version that are the latest of their keys, without tombstones and values with a
         * time to live}
         */
        Stream<KeyMutation> latestValuesUpTo(long version) {
            return latestByKey.values().stream()
                    .filter(latest -> Long.compareUnsigned(latest, version) <= 0)
                    .flatMap(latest -> byVersion.getOrDefault(latest, List.of()).stream())
                    .filter(mutation -> mutation.status() == EntryStatus.SET);
        }

        private void add(KeyMutation mutation) {
            List<KeyMutation> atVersion = byVersion.computeIfAbsent(mutation.version(), v -> new ArrayList<>(1));
            if (!atVersion.contains(mutation)) {
                atVersion.add(mutation);
            }
            latestByKey.put(mutation.key(), mutation.version());
            if (latestRun != null) {
                latestRun.add(mutation);
            }
        }
    }

    private final Map<NodeIdentity, History> histories = new HashMap<>();

    @Nullable
    History of(NodeIdentity identity) {
        return histories.get(identity);
    }

    void started(NodeSnapshot own) {
        History history = histories.computeIfAbsent(own.identity(), i -> new History());
        history.runs++;
        history.latestRun = history.runs > 1 ? new History() : null;
        history.latestRun().maxVersion = own.maxVersion();
        history.running = true;
        own.entries().stream()
                .sorted((a, b) -> Long.compareUnsigned(a.version(), b.version()))
                .forEach(history::add);
    }

    void stopped(NodeIdentity identity) {
        History history = histories.get(identity);
        if (history != null) {
            history.running = false;
        }
    }

    boolean isRunning(NodeIdentity identity) {
        History history = histories.get(identity);
        return history != null && history.running;
    }

    void changed(ClusterEvent.KeysChanged own) {
        History history = histories.get(own.identity());
        if (history == null) {
            throw new IllegalStateException("received an event from a member that was never started: " + own.identity()
                    + ". Call LawBook.started before LawBook.changed");
        }
        history.latestRun().maxVersion = own.maxVersion();
        for (KeyChange change : own.changes()) {
            KeyMutation mutation = mutation(change);
            if (mutation != null) {
                history.add(mutation);
            }
        }
    }

    /** {@return the entry that a change stored, or null if it only dropped an expired entry} */
    static @Nullable KeyMutation mutation(KeyChange change) {
        return switch (change.kind()) {
            case SET -> new KeyMutation(change.key(), change.value(), change.version(), EntryStatus.SET);
            case DELETED -> new KeyMutation(change.key(), change.value(), change.version(), EntryStatus.TOMBSTONE);
            case DELETE_AFTER_TTL ->
                new KeyMutation(change.key(), change.value(), change.version(), EntryStatus.DELETE_AFTER_TTL);
            case EXPIRED -> null;
        };
    }
}
