/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import io.gossip.simulator.scenario.Action;
import io.gossip.simulator.scenario.MemberSet;
import java.time.Duration;

/** The fault that affects one member after the warm-up of a failure detection study. */
public sealed interface Event {
    /** {@return a short description for a table} */
    String text();

    /**
     * Converts the event into a scenario action.
     *
     * @param members the cluster size; the last member is affected
     */
    Action action(int members);

    /** The member crashes and does not restart. */
    record Crash() implements Event {
        @Override
        public String text() {
            return "crash";
        }

        @Override
        public Action action(int members) {
            return new Action.Crash(affected(members));
        }
    }

    /**
     * The member is paused.
     *
     * @param forHow the duration of the pause
     */
    record Pause(Duration forHow) implements Event {
        @Override
        public String text() {
            return "pause of " + forHow.toSeconds() + " s";
        }

        @Override
        public Action action(int members) {
            return new Action.Pause(affected(members), forHow);
        }
    }

    /** The member loses a fraction of its incoming datagrams, from 0 to 1. Its outgoing datagrams are not affected. */
    record Deaf(double loss) implements Event {
        @Override
        public String text() {
            return "hears %.0f %%".formatted(100 * (1 - loss));
        }

        @Override
        public Action action(int members) {
            return new Action.Link(MemberSet.range(1, members - 1), affected(members), loss);
        }
    }

    private static MemberSet affected(int members) {
        return MemberSet.range(members, members);
    }
}
