/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** An outcome that a scenario requires in addition to the invariants of every run. */
public sealed interface Expectation {
    /**
     * After the last action, all running members see each other as live and hold the same keys.
     *
     * @param within the time limit, from the end of the last action
     */
    record Converged(Duration within) implements Expectation {}

    /** No running member is ever declared dead. */
    record NoFalseDeaths() implements Expectation {}

    /**
     * Some members never declare certain other members dead while those are running.
     *
     * @param who the observers
     * @param whom the members that they must not declare dead
     */
    record Spares(MemberSet who, MemberSet whom) implements Expectation {}

    /**
     * Members see other members as live, or as not live.
     *
     * @param at the virtual time at which checking starts
     * @param who the observers; those that are stopped, leaving or paused are skipped
     * @param seen the observed members
     * @param live whether they must be seen as live
     * @param within the time limit, from {@code at}
     */
    record Sees(Duration at, MemberSet who, MemberSet seen, boolean live, Duration within) implements Expectation {}

    /**
     * Members read a value for a key of another member.
     *
     * @param at the virtual time at which checking starts
     * @param who the readers; those that are stopped, leaving or paused are skipped
     * @param owner the number of the member that owns the key
     * @param key the key
     * @param value the expected value, or null if the key must be absent
     * @param within the time limit, from {@code at}
     */
    record Reads(
            Duration at,
            MemberSet who,
            int owner,
            String key,
            @Nullable String value,
            Duration within) implements Expectation {}
}
