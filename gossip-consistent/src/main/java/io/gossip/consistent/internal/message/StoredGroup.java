/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.internal.message;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member's stored description of its group, with or without a replica.
 *
 * @param name the name of the group
 * @param superseded the rivals that were given up for it
 * @param voters the last known voters
 * @param rival the group beside which the replica is suspended, or null
 * @param isStale whether this is the group of a backup whose state no quorum has confirmed
 */
public record StoredGroup(
        String name,
        List<String> superseded,
        List<String> voters,
        @Nullable String rival,
        boolean isStale) implements StoredRecord {
    public StoredGroup {
        superseded = List.copyOf(superseded);
        voters = List.copyOf(voters);
    }

    /** Describes the group of a log. */
    public StoredGroup(String name, List<String> superseded, List<String> voters, @Nullable String rival) {
        this(name, superseded, voters, rival, false);
    }

    /** Describes a group without a rival. */
    public StoredGroup(String name, List<String> superseded, List<String> voters) {
        this(name, superseded, voters, null);
    }
}
