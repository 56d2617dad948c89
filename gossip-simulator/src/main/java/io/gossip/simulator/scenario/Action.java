/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Something that is done to the cluster at a moment, or for a while. */
public sealed interface Action {
    /** {@return how long it goes on after its moment} */
    default Duration lasts() {
        return Duration.ZERO;
    }

    /** {@return the members that it is done to, where it names them} */
    default MemberSet who() {
        return new MemberSet(List.of());
    }

    /**
     * Members set one of their keys, to a value as {@link ValueText} has it; {@code limited}: to be collected later.
     */
    record Write(MemberSet who, String key, String value, boolean limited) implements Action {}

    /** Members delete one of their keys. */
    record Delete(MemberSet who, String key) implements Action {}

    /**
     * Members write, delete and touch so many keys of their own at random; {@code perSecond} is for the whole cluster.
     */
    record Writes(double perSecond, Duration forHow, int keys) implements Action {
        @Override
        public Duration lasts() {
            return forHow;
        }
    }

    /** Members wait until those that they take for live know all that they have written, at most for so long. */
    record Await(MemberSet who, Duration forHow) implements Action {
        @Override
        public Duration lasts() {
            return forHow;
        }
    }

    /** The network behaves differently from now on. */
    record Network(NetworkSettings.Change change) implements Action {}

    /** Only members of the same group reach each other (disjoint); those in no group are one more group. */
    record Partition(List<MemberSet> groups) implements Action {
        /** Copies the list. */
        public Partition {
            groups = List.copyOf(groups);
        }
    }

    /** Some links, in one direction, lose a share of 0 to 1, more than the others. */
    record Link(MemberSet from, MemberSet to, double loss) implements Action {}

    /** Partition and faulty links are gone. */
    record Heal() implements Action {}

    /** Members stop at once, without a word. */
    record Crash(MemberSet who) implements Action {}

    /**
     * Members start again with nothing but their initial keys; running ones crash before. They have the generation
     * they had, or their wall clock's milliseconds.
     */
    record Restart(MemberSet who, boolean sameGeneration) implements Action {}

    /** Members say goodbye and stop two seconds later. */
    record Leave(MemberSet who) implements Action {}

    /** Members are frozen, as by SIGSTOP: no rounds, datagrams wait (256 at most). Clocks go on. */
    record Pause(MemberSet who, Duration forHow) implements Action {
        @Override
        public Duration lasts() {
            return forHow;
        }
    }

    /** The clocks of members run {@code factor} times as fast from now on, 0.1 to 10, and their timers with them. */
    record Drift(MemberSet who, double factor) implements Action {}

    /** The monotonic clocks of members jump ahead. */
    record Jump(MemberSet who, Duration by) implements Action {}

    /**
     * The wall clocks of members jump ahead, or back by a negative time; seen in the generation of their next start.
     */
    record WallJump(MemberSet who, Duration by) implements Action {}

    /** Members take in so many datagrams per second, 0: as many as come; what waits is bounded, the rest dropped. */
    record Slow(MemberSet who, double perSecond, int queue) implements Action {}

    /** Operators of members take every dead member off the list. */
    record Forget(MemberSet who) implements Action {}

    /**
     * Random members crash, but for those spared, and come back with a new generation after 1 to 5 intervals; at the
     * end all are back.
     */
    record Churn(double perSecond, Duration forHow, MemberSet spared) implements Action {
        @Override
        public Duration lasts() {
            return forHow;
        }
    }

    /** Someone attacks the cluster, with so many datagrams per second. */
    record Hostile(Attack kind, double perSecond, Duration forHow) implements Action {
        @Override
        public Duration lasts() {
            return forHow;
        }
    }

    /** What an attacker does. */
    enum Attack {
        /** Random bytes from an address of its own. */
        GARBAGE,
        /** Datagrams that members sent, with some bytes changed, from an address of its own. */
        MUTATE,
        /** The same with the source address of the member that sent them. */
        SPOOF,
        /** Well-formed messages from an address of its own that invent members and their keys. */
        INVENT,
        /** Members that do not exist, each at an address of its own, which answer once when they are asked. */
        ANSWER,
        /** Well-formed messages in the name of a member, with heartbeats and versions beyond what is true. */
        LIE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
