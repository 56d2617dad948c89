/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.consistent.group;

import io.gossip.consistent.group.World.Machine;
import io.gossip.consistent.state.Answer;
import io.gossip.consistent.state.Command;
import io.gossip.consistent.state.Command.Verb;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the machines of a world have their group do all the time, and whether it keeps its word. */
@SuppressWarnings("FutureReturnValueIgnored") // goes on by itself
final class Load {
    private final World world;
    private final long sessionMillis;
    private final Set<Long> counted = new HashSet<>();
    private final Map<String, String> winners = new HashMap<>();
    private final List<Holder> holders = new ArrayList<>();
    final List<String> broken = new ArrayList<>();
    private long highest;
    private long begun;
    private int race;
    int locked;
    private boolean isStopped;

    private record Holder(Machine machine, HeldLock lock) {}

    Load(World world, long sessionMillis) {
        this.world = world;
        this.sessionMillis = sessionMillis;
        world.later(50, this::nextRace);
    }

    void on(Machine machine) {
        count(machine);
        read(machine);
        race(machine);
        lock(machine);
    }

    void stop() {
        isStopped = true;
    }

    private void again(Machine machine, Runnable task) {
        if (isStopped) {
            return;
        }
        machine.setTimer(world.random.nextLong(5, 60), task);
    }

    private void count(Machine machine) {
        begun++;
        machine.member.call(Command.add("counter", 1)).whenComplete((answer, failure) -> {
            if (failure == null && !counted.add(answer.number())) {
                broken.add("two increments gave " + answer.number());
            }
            highest = failure == null ? Math.max(highest, answer.number()) : highest;
            again(machine, () -> count(machine));
        });
    }

    private void read(Machine machine) {
        long before = highest;
        machine.member.call(Command.count("counter")).whenComplete((answer, failure) -> {
            if (failure == null && answer.number() < before) {
                broken.add("read " + answer.number() + " when " + before + " was confirmed before");
            }
            again(machine, () -> read(machine));
        });
    }

    private void nextRace() {
        race++;
        world.later(50, this::nextRace);
    }

    private void race(Machine machine) {
        String key = "key " + race;
        String former = winners.get(key);
        machine.member
                .call(Command.put(Verb.PUT_IF_ABSENT, "map", key, null, machine.name, 0))
                .whenComplete((answer, failure) -> {
                    if (failure == null) {
                        judge(machine, key, former, answer);
                    }
                    again(machine, () -> race(machine));
                });
    }

    private void judge(Machine machine, String key, @Nullable String former, Answer answer) {
        String winner = answer.isDone() ? machine.name : String.valueOf(answer.text());
        String known = winners.putIfAbsent(key, winner);
        if ((known != null && !known.equals(winner)) || (former != null && answer.isDone())) {
            // One machine may ask twice, and win once.
            broken.add(key + " was won by " + known + " and by " + winner);
        }
    }

    private void lock(Machine machine) {
        machine.member.acquire("lock", 2_000).whenComplete((lock, failure) -> {
            if (failure != null) {
                again(machine, () -> lock(machine));
                return;
            }
            locked++;
            holders.removeIf(other -> other.machine.isKilled());
            for (Holder other : holders) {
                if (!other.machine.wasFrozen(sessionMillis / 2) || other.lock.token() >= lock.token()) {
                    broken.add(machine.name + " got the lock by " + lock.token() + " while " + other.machine.name
                            + " held it by " + other.lock.token());
                }
            }
            Holder holder = new Holder(machine, lock);
            holders.add(holder);
            lock.lost().thenRun(() -> holders.remove(holder));
            machine.setTimer(world.random.nextLong(1, 50), () -> {
                holders.remove(holder);
                lock.release();
                again(machine, () -> lock(machine));
            });
        });
    }

    /** To be called when all has been quiet: {@code last} is what an increment gives now. */
    void judgeCounter(long last) {
        if (last < highest || last - 1 < counted.size() || last - 1 > begun) {
            broken.add("the counter is at " + last + " after " + counted.size() + " confirmed increments, the highest "
                    + highest + ", of " + begun);
        }
    }

    int confirmed() {
        return counted.size();
    }
}
