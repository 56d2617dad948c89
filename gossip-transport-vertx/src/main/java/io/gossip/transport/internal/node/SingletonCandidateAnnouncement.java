/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.internal.node;

import io.gossip.core.engine.ClusterAccess;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.internal.keys.ReservedKeys;
import io.gossip.core.state.EntryStatus;
import io.gossip.transport.group.SingletonStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A member's announcement about one singleton, in a key that starts with {@link ReservedKeys#SINGLETONS}.
 *
 * @param name the name of the singleton
 * @param member the member that has deployed it
 * @param state the state of that member
 * @param number the fencing token of a member that holds the lock. For another one, 0 if it is not in the lock's queue,
 *     and otherwise a number that changes each time it queues
 */
public record SingletonCandidateAnnouncement(String name, NodeIdentity member, State state, long number) {
    private static final Pattern VALUE = Pattern.compile("(standby|failed|starting|running) ([0-9]{1,19})");

    /** The state of a candidate. */
    public enum State {
        /** It waits for the lock. */
        STANDBY,
        /** It waits for the lock, and its last instance failed or its member has a blocked event loop. */
        FAILED,
        /** It holds the lock, and its instance has not finished starting. */
        STARTING,
        /** It holds the lock, and its instance has started and has not finished stopping. */
        RUNNING
    }

    /** {@return the value of the key} */
    public String write() {
        return state.name().toLowerCase(Locale.ROOT) + " " + number;
    }

    /** {@return whether the member claims to hold the lock} */
    public boolean holdsLock() {
        return state == State.STARTING || state == State.RUNNING;
    }

    /** {@return the announcement in a key and its value; empty if the key is another one, or the value is malformed} */
    public static Optional<SingletonCandidateAnnouncement> read(NodeIdentity member, String key, String value) {
        if (!key.startsWith(ReservedKeys.SINGLETONS)) {
            return Optional.empty();
        }
        Matcher words = VALUE.matcher(value);
        long number = words.matches() ? Long.parseUnsignedLong(words.group(2)) : -1;
        return number < 0
                ? Optional.empty()
                : Optional.of(new SingletonCandidateAnnouncement(
                        key.substring(ReservedKeys.SINGLETONS.length()),
                        member,
                        State.valueOf(words.group(1).toUpperCase(Locale.ROOT)),
                        number));
    }

    /** {@return the announcements of all live members, including this one} */
    public static List<SingletonCandidateAnnouncement> readAll(ClusterAccess access) {
        return access.liveNodes().stream()
                .flatMap(member -> access.keys(member, ReservedKeys.SINGLETONS).stream()
                        .filter(entry -> entry.status() != EntryStatus.TOMBSTONE)
                        .flatMap(entry -> read(member, entry.key(), entry.value()).stream()))
                .toList();
    }

    /** {@return whether these events can change the result of {@link #readAll}} */
    public static boolean areAffectedBy(List<ClusterEvent> events) {
        return events.stream()
                .anyMatch(event -> !(event instanceof ClusterEvent.KeysChanged keys)
                        || keys.reset()
                        || keys.changes().stream()
                                .anyMatch(change -> change.key().startsWith(ReservedKeys.SINGLETONS)));
    }

    /** {@return the announcements of each singleton, in the order of the names} */
    public static Map<String, List<SingletonCandidateAnnouncement>> byName(List<SingletonCandidateAnnouncement> keys) {
        return keys.stream()
                .collect(
                        Collectors.groupingBy(SingletonCandidateAnnouncement::name, TreeMap::new, Collectors.toList()));
    }

    /** {@return the holder with the highest token among the announcements of one singleton} Lower tokens are out of date. */
    public static Optional<SingletonCandidateAnnouncement> holder(List<SingletonCandidateAnnouncement> keys) {
        return keys.stream()
                .filter(SingletonCandidateAnnouncement::holdsLock)
                .max(Comparator.comparingLong(SingletonCandidateAnnouncement::number));
    }

    /** {@return the status of each singleton that is announced, in the order of the names} */
    public static List<SingletonStatus> statuses(List<SingletonCandidateAnnouncement> keys) {
        return byName(keys).entrySet().stream()
                .map(singleton -> status(singleton.getKey(), singleton.getValue()))
                .toList();
    }

    /** {@return the status of one singleton, from its announcements} */
    public static SingletonStatus status(String name, List<SingletonCandidateAnnouncement> keys) {
        Optional<SingletonCandidateAnnouncement> running =
                holder(keys).filter(holder -> holder.state() == State.RUNNING);
        return new SingletonStatus(
                name,
                running.map(holder -> holder.member().nodeId()).orElse(null),
                running.map(SingletonCandidateAnnouncement::number).orElse(0L),
                nodeIds(keys),
                nodeIds(keys.stream().filter(key -> key.state() == State.FAILED).toList()));
    }

    private static List<String> nodeIds(List<SingletonCandidateAnnouncement> keys) {
        return keys.stream()
                .map(key -> key.member().nodeId())
                .distinct()
                .sorted()
                .toList();
    }
}
