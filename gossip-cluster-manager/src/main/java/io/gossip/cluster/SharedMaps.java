/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cluster;

import io.gossip.core.engine.ReservedKeys;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.event.ClusterSnapshot;
import io.gossip.core.event.MemberSnapshot;
import io.gossip.core.event.MemberState;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.transport.bus.BusKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All entries of all shared maps, as the members' keys say: {@code gossip:map/MAP/KEY}.
 *
 * <p>Each member writes under its own keys; of several writes for one entry the latest holds. What somebody wrote who has
 * gone since, another member takes over as it was: the next living one on the bus, in the order of identities. So entries outlive the
 * member that wrote them, and a rolling restart loses none. A member drops what a later write of another one replaces.
 *
 * <p><b>Threads:</b> confined to the context of the node.
 */
final class SharedMaps {
    static final String PREFIX = ReservedKeys.MAPS;

    private final NodeIdentity self;
    private final Map<String, Copies> copies = new HashMap<>();
    private final TreeSet<NodeIdentity> alive = new TreeSet<>();
    private final Set<NodeIdentity> onBus = new HashSet<>();
    private final Map<String, Optional<String>> chores = new LinkedHashMap<>();

    SharedMaps(NodeIdentity self) {
        this.self = self;
        alive.add(self);
    }

    /** {@return the reserved key of an entry} */
    static String key(String map, String key) {
        return prefix(map) + key;
    }

    /** {@return what the keys of all entries of a map begin with} */
    static String prefix(String map) {
        return PREFIX + map.length() + "/" + map + "/";
    }

    void begin(ClusterSnapshot snapshot) {
        for (MemberSnapshot member : snapshot.members()) {
            if (member.state() == MemberState.LIVE) {
                alive.add(member.identity());
            }
            for (KeyMutation entry : member.node().entries()) {
                changed(member.identity(), entry.key(), entry.status() == EntryStatus.TOMBSTONE ? null : entry.value());
            }
        }
    }

    void changed(List<ClusterEvent> events, long nowMillis) {
        for (ClusterEvent event : events) {
            NodeIdentity member = event.identity();
            if (event instanceof ClusterEvent.KeysChanged keys) {
                if (keys.reset()) {
                    forget(member);
                }
                for (KeyChange change : keys.changes()) {
                    boolean gone = change.kind() == KeyChange.Kind.DELETED || change.kind() == KeyChange.Kind.EXPIRED;
                    changed(member, change.key(), gone ? null : change.value());
                }
            } else if (event instanceof ClusterEvent.MemberAlive) {
                alive.add(member);
            } else if (!(event instanceof ClusterEvent.MemberJoined) && !member.equals(self)) {
                alive.remove(member);
                // Of all who are gone: this one may have died before it took over from another.
                copies.forEach((key, all) -> takeOver(key, all, nowMillis));
                if (event instanceof ClusterEvent.MemberRemoved) {
                    forget(member);
                }
            }
        }
    }

    private void changed(NodeIdentity member, String key, @Nullable String value) {
        if (key.equals(BusKeys.NODE)) {
            if (value == null) {
                onBus.remove(member);
            } else {
                onBus.add(member);
            }
        }
        if (!key.startsWith(PREFIX)) {
            return;
        }
        if (member.equals(self)) {
            chores.remove(key); // was meant for what stood here before
        }
        Optional<SharedEntry> entry = Optional.ofNullable(value).flatMap(SharedEntry::read);
        if (entry.isEmpty()) {
            drop(member, key);
            return;
        }
        Copies all = copies.computeIfAbsent(key, same -> new Copies(entry.get()));
        all.put(member, entry.get());
        if (all.isOutdatedAt(self)) {
            chores.put(key, Optional.empty());
        }
    }

    private void drop(NodeIdentity member, String key) {
        Copies all = copies.get(key);
        if (all != null) {
            all.drop(member);
        }
    }

    private void forget(NodeIdentity member) {
        onBus.remove(member);
        copies.values().forEach(all -> all.drop(member));
    }

    private NodeIdentity successor(NodeIdentity gone) {
        return Stream.concat(alive.tailSet(gone, false).stream(), alive.stream())
                .filter(member -> member.equals(self) || canInherit(member, gone))
                .findFirst()
                .orElseThrow();
    }

    /** A member that only gossips does no chores, and a restarted one is not sent the keys of its earlier run. */
    private boolean canInherit(NodeIdentity member, NodeIdentity gone) {
        return onBus.contains(member)
                && !member.nodeId().equals(gone.nodeId())
                && !member.gossipAddress().equals(gone.gossipAddress());
    }

    private void takeOver(String key, Copies all, long nowMillis) {
        if (all.holders().stream().noneMatch(alive::contains)
                && all.holders().stream().map(this::successor).anyMatch(self::equals)
                && all.isNeeded(nowMillis)) {
            chores.put(key, Optional.of(all.latest().write()));
        }
    }

    boolean hasChores() {
        return !chores.isEmpty();
    }

    /** {@return what this member has to write or delete because of what happened, by key; the caller does it} */
    Map<String, Optional<String>> chores() {
        Map<String, Optional<String>> due = Map.copyOf(chores);
        chores.clear();
        return due;
    }

    /** Finds what this member need no longer keep, and what it has to take over though it saw nobody go. */
    void sweep(long nowMillis) {
        copies.values().removeIf(Copies::sweep);
        copies.forEach((key, all) -> {
            if (all.holders().contains(self) && !all.isNeeded(nowMillis)) {
                chores.put(key, Optional.empty());
            } else {
                takeOver(key, all, nowMillis);
            }
        });
    }

    /** {@return the write that holds for a key; null if there is none} */
    @Nullable
    SharedEntry latest(String key) {
        Copies all = copies.get(key);
        return all == null ? null : all.latest();
    }

    /** {@return the entries of a map that hold now: text of the key, text of the value} */
    Map<String, String> visible(String map, long nowMillis) {
        Map<String, String> visible = new HashMap<>();
        String prefix = prefix(map);
        for (String key : copies.keySet()) {
            SharedEntry latest = key.startsWith(prefix) ? latest(key) : null;
            String value = latest != null && latest.isVisible(nowMillis) ? latest.value() : null;
            if (value != null) {
                visible.put(key.substring(prefix.length()), value);
            }
        }
        return visible;
    }
}
