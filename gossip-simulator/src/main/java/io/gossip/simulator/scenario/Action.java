/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** A fault or an operation that a scenario applies to the cluster, either at one moment or for a duration. */
public sealed interface Action {
    /** {@return how long the action lasts, or zero if it is instantaneous} */
    default Duration lasts() {
        return Duration.ZERO;
    }

    /** {@return the members that the action applies to, or an empty set if it has no such parameter} */
    default MemberSet who() {
        return new MemberSet(List.of());
    }

    /**
     * Members set one of their keys to a value in which {@code x*500} stands for x repeated 500 times, and
     * {@code random:500} for 500 random ASCII characters. If {@code limited} is true, the
     * value has a time to live.
     */
    record Write(MemberSet who, String key, String value, boolean limited) implements Action {}

    /** Members delete one of their keys. */
    record Delete(MemberSet who, String key) implements Action {}

    /** Random members write, delete and touch {@code keys} of their own keys. The rate is the total for the cluster. */
    record Writes(double perSecond, Duration forHow, int keys) implements Action {
        @Override
        public Duration lasts() {
            return forHow;
        }
    }

    /**
     * Members wait, for at most {@code forHow}, until the members that they consider live have received all their
     * writes.
     */
    record Await(MemberSet who, Duration forHow) implements Action {
        @Override
        public Duration lasts() {
            return forHow;
        }
    }

    /** A network setting changes. */
    record Network(NetworkSettings.Change change) implements Action {}

    /** The network is partitioned into disjoint groups. The members that no group contains form one more group. */
    record Partition(List<MemberSet> groups) implements Action {
        /** Creates a partition with an immutable copy of the list. */
        public Partition {
            groups = List.copyOf(groups);
        }
    }

    /**
     * The links from some members to others lose an additional fraction of datagrams, from 0 to 1, in that direction
     * only.
     */
    record Link(MemberSet from, MemberSet to, double loss) implements Action {}

    /** All network partitions and link faults end. */
    record Heal() implements Action {}

    /** Members stop immediately, without notifying anyone. */
    record Crash(MemberSet who) implements Action {}

    /**
     * Members restart with only their initial keys. A running member crashes first. The generation is either the
     * previous one or the member's wall clock time in milliseconds.
     */
    record Restart(MemberSet who, boolean sameGeneration) implements Action {}

    /** Members leave gracefully and stop two seconds later. */
    record Leave(MemberSet who) implements Action {}

    /**
     * Members are suspended, as by SIGSTOP. They run no rounds and queue up to 256 datagrams, and their clocks keep
     * running.
     */
    record Pause(MemberSet who, Duration forHow) implements Action {
        @Override
        public Duration lasts() {
            return forHow;
        }
    }

    /**
     * The clocks and timers of members run {@code factor} times as fast from now on. The factor is between 0.1 and 10.
     */
    record Drift(MemberSet who, double factor) implements Action {}

    /** The monotonic clocks of members jump forward. */
    record Jump(MemberSet who, Duration by) implements Action {}

    /**
     * The wall clocks of members jump forward, or backward if the duration is negative. This affects their next
     * generation.
     */
    record WallJump(MemberSet who, Duration by) implements Action {}

    /**
     * Members process {@code perSecond} datagrams per second, queue up to {@code queue} and drop the rest. A rate of 0
     * removes the limit.
     */
    record Slow(MemberSet who, double perSecond, int queue) implements Action {}

    /** An operator removes all dead members from the lists of these members. */
    record Forget(MemberSet who) implements Action {}

    /**
     * Random members, except the spared ones, crash and restart with a new generation after 1 to 5 gossip intervals.
     * All of them are running again when the action ends.
     */
    record Churn(double perSecond, Duration forHow, MemberSet spared) implements Action {
        @Override
        public Duration lasts() {
            return forHow;
        }
    }

    /** An attacker sends datagrams at the given rate. */
    record Hostile(Attack kind, double perSecond, Duration forHow) implements Action {
        @Override
        public Duration lasts() {
            return forHow;
        }
    }

    /** The kinds of attack. */
    enum Attack {
        /** Random bytes from the attacker's own address. */
        GARBAGE,
        /** Copies of real datagrams with some bytes changed, from the attacker's own address. */
        MUTATE,
        /** Copies of real datagrams with some bytes changed, from the address of their original sender. */
        SPOOF,
        /** Well-formed messages from the attacker's own address that invent members and their keys. */
        INVENT,
        /** Invented members, each at its own address, that respond once to a request. */
        ANSWER,
        /** Well-formed messages in the name of a member, with heartbeats and versions beyond the true ones. */
        LIE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
