/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.transport.group;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The location of a singleton, as one member sees it. Immutable.
 *
 * @param name the name of the singleton
 * @param owner the node id of the member that runs it; null if no instance is known to have started
 * @param token the fencing token of that instance; 0 if there is none
 * @param candidates the sorted node ids of the live members that have deployed it, including the owner
 * @param failed those candidates whose last instance failed, or whose member has given up a singleton on an event loop that is still blocked
 */
public record SingletonStatus(
        String name, @Nullable String owner, long token, List<String> candidates, List<String> failed) {
    /** Copies the lists. */
    public SingletonStatus {
        candidates = List.copyOf(candidates);
        failed = List.copyOf(failed);
    }
}
