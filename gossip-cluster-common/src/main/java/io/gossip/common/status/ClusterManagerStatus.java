/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.status;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * An immutable snapshot of one member's cluster manager: its problems and the size of its eventually consistent maps.
 * Operators see all of it, so it must never contain a key or a value of a map.
 *
 * @param problems the current problems; empty if there are none
 * @param maps the size of each map
 * @param bytes the size of all maps together, as it counts towards the limit
 * @param limitBytes the limit in force, which is the smallest {@code maxMapBytes} among the members
 * @param laggingMembers the node ids of the members that writes do not wait for until they have resynchronized
 * @param fallbackMembers the node ids of the members that receive entries through gossip keys instead of the peer port
 * @param rejectedWrites the number of writes that this member has rejected at a limit since it started
 * @param timeouts the number of timeouts of each operation since the member started; a missing operation is stored as 0
 */
public record ClusterManagerStatus(
        List<Problem> problems,
        List<MapUsage> maps,
        long bytes,
        long limitBytes,
        List<String> laggingMembers,
        List<String> fallbackMembers,
        long rejectedWrites,
        Map<Operation, Long> timeouts) {

    /** Copies the collections. */
    public ClusterManagerStatus {
        problems = List.copyOf(problems);
        maps = List.copyOf(maps);
        laggingMembers = List.copyOf(laggingMembers);
        fallbackMembers = List.copyOf(fallbackMembers);
        Map<Operation, Long> all = new EnumMap<>(Operation.class);
        for (Operation operation : Operation.values()) {
            all.put(operation, timeouts.getOrDefault(operation, 0L));
        }
        timeouts = Collections.unmodifiableMap(all);
    }

    /** {@return whether the member can serve requests, which it can unless a problem is {@linkplain Kind#isDown down}} */
    public boolean isUp() {
        return problems.stream().noneMatch(problem -> problem.kind().isDown());
    }

    /**
     * The size of one map.
     *
     * @param name the name that the application chose; arbitrary text
     * @param entries the number of entries
     * @param bytes the size of keys and values, plus the overhead per entry
     */
    public record MapUsage(String name, long entries, long bytes) {}

    /** An operation in which the cluster manager waits for other members and can time out. */
    public enum Operation {
        /** Joining the cluster. */
        JOIN,
        /** Registering or unregistering an event bus consumer. */
        REGISTRATION,
        /** Writing to a map. */
        WRITE,
        /** Leaving the cluster gracefully. */
        LEAVE;

        /** {@return the name in JSON and in meter tags} */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A condition that an operator should know about.
     *
     * @param kind the category, which decides whether the member is down
     * @param message what is wrong and what to do about it
     */
    public record Problem(Kind kind, String message) {}

    /**
     * The category of a problem. A kind is down only if taking this member out of service helps. A condition that affects
     * all members at once, such as a full map, must not take all of them out of service.
     */
    public enum Kind {
        /** This member knows that it lacks map entries or registrations. */
        MISSING_DATA(true),
        /** This member's control keys, such as its event bus registrations, are rejected. */
        CONTROL_KEYS_REJECTED(true),
        /** This member found no other member within the join timeout. */
        ALONE(false),
        /** This member joined without having heard from every member that it knows of. */
        INCOMPLETE_MEMBERSHIP(false),
        /** The maps are at their limit, so writes that add data fail. */
        MAP_FULL(false),
        /** Some members did not acknowledge a write in time and have not resynchronized yet. */
        LAGGING_MEMBERS(false),
        /** Some members have not confirmed this member's event bus registrations. */
        UNCONFIRMED_REGISTRATIONS(false),
        /** Some members receive map entries through gossip keys instead of the peer port. */
        GOSSIP_FALLBACK(false),
        /** The members' wall clocks differ enough to misorder concurrent writes. */
        CLOCK_SKEW(false),
        /** This member started while the Raft group lacked a voter, and the group still lacks it. */
        MISSING_VOTER(false),
        /** This member could not remember all removals for a member that is out of contact, which may undo some. */
        REMOVALS_FORGOTTEN(false);

        private final boolean down;

        Kind(boolean down) {
            this.down = down;
        }

        /** {@return whether a member with such a problem must not receive requests} */
        public boolean isDown() {
            return down;
        }

        /** {@return the name in JSON and in meter tags} */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
