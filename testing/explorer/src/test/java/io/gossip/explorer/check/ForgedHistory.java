/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.explorer.check.Exemptions.Reason;
import io.gossip.explorer.history.Disturbance;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Hold;
import io.gossip.explorer.history.Life;
import io.gossip.explorer.history.Life.Ending;
import io.gossip.explorer.history.Operation;
import io.gossip.explorer.scenario.Action;
import io.gossip.explorer.scenario.Step;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A history of three members in one Raft group, to which a test adds records. */
abstract class ForgedHistory {
    final History history = new History();
    final Life one = start(1, 0);
    final Life two = start(2, 0);
    final Life three = start(3, 0);
    final Group first = found("first", 1, null, one, two, three);

    Life start(int member, double seconds) {
        Life life = new Life(member, "m" + member + "@" + seconds, "address " + member, seconds * 1_000);
        life.ready = life.started + 100;
        life.deployed = life.ready;
        life.passedReadiness = life.ready;
        for (Life other : history.lives) {
            life.met.put(other, life.started);
            other.met.put(life, life.started);
        }
        history.lives.add(life);
        return life;
    }

    Life startAlone(int member, double seconds) {
        Life life = start(member, seconds);
        life.met.clear();
        return life;
    }

    /** The first of the voters is the founder and the leader. */
    Group found(String name, double seconds, @Nullable Group parent, Life... voters) {
        Group group = new Group(name, seconds * 1_000, voters[0], parent, voters(voters));
        for (Life voter : voters) {
            voter.groups.put(group.born, group);
            group.copied.put(voter, group.born);
        }
        history.groups.put(name, group);
        return group;
    }

    static Group.Voters voters(Life... voters) {
        return new Group.Voters(Set.of(voters), Set.of(voters), voters[0]);
    }

    static void end(Life life, double seconds, Ending how) {
        life.leaving = seconds * 1_000 - (how == Ending.STOPPED ? 100 : 0);
        life.end(seconds * 1_000, how);
    }

    Operation succeed(
            Life life, double seconds, Operation.Kind kind, @Nullable String argument, @Nullable String result) {
        Operation operation = new Operation(kind, life, kind.name().substring(0, 3), argument, seconds * 1_000);
        operation.returned = operation.invoked + 1;
        operation.result = result;
        operation.group = kind.isConsistent() ? "first" : null;
        history.operations.add(operation);
        return operation;
    }

    Operation fail(Life life, double seconds, Operation.Kind kind, @Nullable String argument) {
        Operation operation = succeed(life, seconds, kind, argument, null);
        operation.failure = "timeout";
        return operation;
    }

    void disturb(Action action, int target, long amount, double fromSeconds, long seconds) {
        Step step = new Step(action, target, amount, seconds * 1_000);
        Set<String> addresses = IntStream.of(target, (int) amount)
                .filter(step::involves)
                .mapToObj(member -> "address " + member)
                .collect(Collectors.toSet());
        history.disturbances.add(new Disturbance(step, addresses, fromSeconds * 1_000));
    }

    Hold hold(Life life, long token, double fromSeconds, double toSeconds) {
        Hold hold = new Hold("lock", life, token, fromSeconds * 1_000);
        hold.released = toSeconds * 1_000;
        hold.group = "first";
        history.holds.add(hold);
        return hold;
    }

    void recover(@Nullable String trouble, boolean awaitedBootstrap, double operatorActed, @Nullable String lasting) {
        history.recovery = new History.Recovery(100_000, trouble, awaitedBootstrap, operatorActed, lasting, 200_000);
    }

    void assertPasses(Checker checker) {
        Verdict verdict = checker.check(history, new Exemptions(history));
        assertThat(verdict.hasPassed()).as(verdict::toString).isTrue();
    }

    void assertFails(Checker checker) {
        Verdict verdict = checker.check(history, new Exemptions(history));
        assertThat(verdict.violations()).isNotEmpty();
        assertThat(verdict.hasPassed()).isFalse();
    }

    void assertExcused(Checker checker, Reason reason) {
        Verdict verdict = checker.check(history, new Exemptions(history));
        assertThat(verdict.violations()).isEmpty();
        assertThat(verdict.forgiven().keySet())
                .extracting(Verdict.Pardon::reason)
                .contains(reason);
    }
}
