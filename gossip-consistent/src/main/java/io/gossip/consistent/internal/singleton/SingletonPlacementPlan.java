/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.singleton;

import io.gossip.core.identity.NodeIdentity;
import io.gossip.transport.internal.node.SingletonCandidateAnnouncement;
import io.gossip.transport.internal.node.SingletonCandidateAnnouncement.State;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The placement of each singleton when it next becomes free: its preferred next holder. Members with the same view
 * compute the same plan. Immutable.
 *
 * <p>The singletons of one holder become free together, so each is assigned as if the ones before it had already moved. Ties go to
 * the newest member, which a rolling update has already replaced or will replace last.
 *
 * <p>Shortly after a candidate has arrived, a rolling update may be under way, and an idle old member may be the next to stop. The
 * members that started last then come first, whatever their load. They are recognized by their generation, which is the start time
 * by default, so that all members agree on them.
 */
final class SingletonPlacementPlan {
    private static final Comparator<NodeIdentity> OLDEST_FIRST = Comparator.comparing(
                    NodeIdentity::generation, Long::compareUnsigned)
            .thenComparing(NodeIdentity::toString);

    /** Members that start within this time of each other belong to one step of a rolling update, and share the load. */
    private static final long STEP_MILLIS = 5_000;

    private final boolean prefersNewest;
    private final Map<String, List<SingletonCandidateAnnouncement>> keys;
    private final Map<String, NodeIdentity> holders = new TreeMap<>();
    private final Map<NodeIdentity, Integer> loads = new HashMap<>();
    private final Map<String, SingletonCandidateAnnouncement> successors = new HashMap<>();

    SingletonPlacementPlan(List<SingletonCandidateAnnouncement> announcements, boolean prefersNewest) {
        this.prefersNewest = prefersNewest;
        keys = SingletonCandidateAnnouncement.byName(announcements);
        keys.forEach((name, candidates) -> SingletonCandidateAnnouncement.holder(candidates)
                .ifPresent(holder -> {
                    holders.put(name, holder.member());
                    loads.merge(holder.member(), 1, Integer::sum);
                }));
        Map<Optional<NodeIdentity>, Map<NodeIdentity, Integer>> loadsByHolder = new HashMap<>();
        keys.forEach((name, candidates) -> assign(
                name,
                candidates,
                loadsByHolder.computeIfAbsent(Optional.ofNullable(holders.get(name)), added -> new HashMap<>(loads))));
    }

    private void assign(
            String name, List<SingletonCandidateAnnouncement> candidates, Map<NodeIdentity, Integer> plannedLoads) {
        boolean isHeld = holders.containsKey(name);
        long newest = candidates.stream()
                .map(SingletonCandidateAnnouncement::member)
                .max(OLDEST_FIRST)
                .orElseThrow()
                .generation();
        candidates.stream()
                .filter(key -> !key.holdsLock() && (key.number() > 0 || !isHeld))
                .min(Comparator.comparing((SingletonCandidateAnnouncement key) -> key.state() == State.FAILED)
                        .thenComparing(key -> prefersNewest
                                && isHeld
                                && Long.compareUnsigned(newest - key.member().generation(), STEP_MILLIS) > 0)
                        .thenComparingInt(key -> plannedLoads.getOrDefault(key.member(), 0))
                        .thenComparing(SingletonCandidateAnnouncement::member, OLDEST_FIRST.reversed()))
                .ifPresent(successor -> {
                    successors.put(name, successor);
                    plannedLoads.merge(successor.member(), 1, Integer::sum);
                });
    }

    /** {@return the announcement of the member that should be first in the queue, or null if no member waits} */
    @Nullable
    SingletonCandidateAnnouncement successor(String name) {
        return successors.get(name);
    }

    boolean prefersNewest() {
        return prefersNewest;
    }

    /** {@return the holder of each singleton that has one} */
    Map<String, NodeIdentity> holders() {
        return holders;
    }

    /** {@return the members that have deployed each singleton} */
    Map<String, Set<NodeIdentity>> candidates() {
        return keys.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(
                        SingletonCandidateAnnouncement::name,
                        Collectors.mapping(SingletonCandidateAnnouncement::member, Collectors.toSet())));
    }

    /** {@return the one singleton that should move next} Each such move lowers the sum of the squared loads, so the moves end. */
    Optional<String> nextMove() {
        return holders.entrySet().stream()
                .filter(held -> {
                    SingletonCandidateAnnouncement next = successors.get(held.getKey());
                    return next != null
                            && next.state() == State.STANDBY
                            && load(held.getValue()) - load(next.member()) >= 2;
                })
                .max(Comparator.comparingInt((Map.Entry<String, NodeIdentity> held) -> load(held.getValue()))
                        .thenComparing(Map.Entry::getKey, Comparator.reverseOrder()))
                .map(Map.Entry::getKey);
    }

    private int load(NodeIdentity member) {
        return loads.getOrDefault(member, 0);
    }
}
