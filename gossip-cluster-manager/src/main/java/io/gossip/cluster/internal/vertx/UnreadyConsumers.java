/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster.internal.vertx;

import io.gossip.common.internal.keys.EventBusReservedKeys;
import io.gossip.core.state.KeyMutation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * For each address that is offered as a service, the members whose offer is not ready. It mirrors their keys
 * {@link EventBusReservedKeys#UNREADY}.
 *
 * <p>A member deletes its key just after its last consumer, and the bus learns of the latter on another thread. So a member is avoided
 * at once, but {@linkplain #takeLifts ceases to be} only behind the updates of the bus's routes.
 *
 * <p><b>Threads:</b> thread-safe. Senders take no lock.
 */
public final class UnreadyConsumers {
    /** Immutable sets of Vert.x node ids. */
    record Members(Set<String> unlisted, Set<String> busy) {
        static final Members NONE = new Members(Set.of(), Set.of());

        boolean isEmpty() {
            return unlisted.isEmpty() && busy.isEmpty();
        }
    }

    private final Map<String, Members> byAddress = new ConcurrentHashMap<>();

    /** The values of each member's keys, by address. */
    private final Map<String, Map<String, String>> byMember = new HashMap<>();

    private record Key(String nodeId, String address) {}

    /** The deleted keys that are still in effect, each with the number of its latest deletion. */
    private final Map<Key, Long> lifting = new HashMap<>();

    private final List<Map.Entry<Key, Long>> untaken = new ArrayList<>();
    private long deletions;

    boolean isEmpty() {
        return byAddress.isEmpty();
    }

    Members of(String address) {
        return byAddress.getOrDefault(address, Members.NONE);
    }

    /**
     * Takes the current keys of a member.
     *
     * @param isPartial whether its keys are arriving again, so that an absent one may still exist
     */
    public synchronized void update(String nodeId, List<KeyMutation> keys, boolean isPartial) {
        Map<String, String> before = byMember.getOrDefault(nodeId, Map.of());
        Map<String, String> after = new HashMap<>(isPartial ? before : Map.of());
        keys.forEach(entry -> after.put(entry.key().substring(EventBusReservedKeys.UNREADY.length()), entry.value()));
        after.forEach((address, value) -> {
            if (!value.equals(before.get(address))) {
                lifting.remove(new Key(nodeId, address));
                set(nodeId, address, value);
            }
        });
        for (String address : before.keySet()) {
            if (!after.containsKey(address)) {
                Key key = new Key(nodeId, address);
                lifting.put(key, ++deletions);
                untaken.add(Map.entry(key, deletions));
            }
        }
        byMember.compute(nodeId, (same, former) -> after.isEmpty() ? null : after);
    }

    /** {@return what applies the deletions since the last call; empty if there were none} */
    public synchronized Optional<Runnable> takeLifts() {
        if (untaken.isEmpty()) {
            return Optional.empty();
        }
        List<Map.Entry<Key, Long>> taken = List.copyOf(untaken);
        untaken.clear();
        return Optional.of(() -> taken.forEach(deletion -> lift(deletion.getKey(), deletion.getValue())));
    }

    private synchronized void lift(Key key, long deletion) {
        if (lifting.remove(key, deletion)) {
            set(key.nodeId(), key.address(), null);
        }
    }

    private void set(String nodeId, String address, @Nullable String value) {
        boolean isBusy = EventBusReservedKeys.BUSY.equals(value);
        Members former = of(address);
        Members next = new Members(
                with(former.unlisted(), nodeId, value != null && !isBusy), with(former.busy(), nodeId, isBusy));
        byAddress.compute(address, (same, replaced) -> next.isEmpty() ? null : next);
    }

    private static Set<String> with(Set<String> members, String nodeId, boolean isContained) {
        Set<String> next = new HashSet<>(members);
        boolean hasChanged = isContained ? next.add(nodeId) : next.remove(nodeId);
        return hasChanged ? Set.copyOf(next) : members;
    }
}
