/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.interop;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Generates a list of actions for a cluster from a random seed. The outcome of the actions does not depend on the
 * timing of datagrams.
 *
 * <p>Only tombstone collection depends on time, so the generator follows three rules. Tombstones expire only during
 * idle periods, and then all of them do. A key that a member may be about to collect is not written again until all
 * members can receive the write. Writes spread before their writer is killed.
 */
final class Script {
    static final int MEMBERS = 5;
    static final int GRACE_ROUNDS = 60;

    private static final int KEYS = 5;
    private static final int PHASES = 7;
    private static final int SPREAD_ROUNDS = 20;
    private static final int MAX_ROUNDS_BETWEEN_IDLES = GRACE_ROUNDS - 12;
    private static final int BULK_KEYS = 40;
    private static final int BULK_BYTES = 3_000;

    /** One step of a script. */
    sealed interface Action {}

    /** The type of a write. */
    enum Kind {
        SET,
        SET_WITH_TTL,
        DELETE,
        DELETE_AFTER_TTL
    }

    record Write(int member, Kind kind, String key, String value) implements Action {}

    /** Runs gossip rounds, optionally with packet loss. */
    record Rounds(int count, boolean lossy) implements Action {}

    /** Partitions the members of one side from all others. */
    record Partition(Set<Integer> side) implements Action {}

    record Heal() implements Action {}

    record Kill(int member) implements Action {}

    /** Restarts a killed member with the next generation. */
    record Restart(int member) implements Action {}

    /** Runs enough rounds for all changes to spread and be collected, and then checks that all members agree. */
    record Checkpoint() implements Action {}

    private final Random random;
    private final List<Action> actions = new ArrayList<>();
    private final List<Map<String, Kind>> keys = new ArrayList<>(); // per member, the last write of each key
    private final List<Set<String>> frozen = new ArrayList<>();
    private final Set<Integer> dead = new HashSet<>();
    private boolean isPartitioned;
    private int roundsSinceIdle;

    private Script(long randomSeed) {
        this.random = new Random(randomSeed);
        for (int i = 0; i < MEMBERS; i++) {
            keys.add(new HashMap<>());
            frozen.add(new HashSet<>());
        }
    }

    /** {@return the actions for a random seed, which end with a checkpoint} */
    static List<Action> of(long randomSeed) {
        Script script = new Script(randomSeed);
        script.checkpoint();
        for (int i = 0; i < PHASES; i++) {
            script.phase();
        }
        script.heal();
        script.checkpoint();
        return List.copyOf(script.actions);
    }

    private void phase() {
        writes();
        switch (random.nextInt(7)) {
            case 0 -> partition();
            case 1 -> heal();
            case 2 -> kill();
            case 3 -> restart();
            case 4 -> bulk();
            case 5 -> idle();
            default -> {}
        }
        writes();
        if (!isPartitioned && random.nextInt(3) == 0) {
            checkpoint();
        }
    }

    private void writes() {
        for (int i = random.nextInt(40); i > 0; i--) {
            write(random.nextInt(MEMBERS), "k" + random.nextInt(KEYS));
            if (random.nextInt(8) == 0) {
                rounds(1 + random.nextInt(3), true);
            }
        }
    }

    private void write(int member, String key) {
        if (dead.contains(member) || frozen.get(member).contains(key)) {
            return;
        }
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        Kind last = keys.get(member).get(key);
        boolean deletes = kind == Kind.DELETE || kind == Kind.DELETE_AFTER_TTL;
        if (deletes && last == Kind.DELETE) {
            return; // chitchat would write another version; see Deviation
        }
        actions.add(new Write(member, kind, key, "v" + random.nextInt(3)));
        if (!deletes || last != null) {
            keys.get(member).put(key, kind);
        }
    }

    private void bulk() {
        int member = random.nextInt(MEMBERS);
        if (!dead.contains(member)) {
            for (int i = 0; i < BULK_KEYS; i++) {
                String value = random.ints(BULK_BYTES, '!', '~' + 1)
                        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                        .toString();
                actions.add(new Write(member, Kind.SET, "bulk" + i, value));
            }
        }
    }

    private void partition() {
        if (!isPartitioned) {
            rounds(SPREAD_ROUNDS, false);
            List<Integer> all = new ArrayList<>(List.of(0, 1, 2, 3, 4));
            Collections.shuffle(all, random);
            actions.add(new Partition(new TreeSet<>(all.subList(0, 1 + random.nextInt(2)))));
            isPartitioned = true;
            freeze();
        }
    }

    // Some members may collect these keys before others have received later changes.
    private void freeze() {
        for (int i = 0; i < MEMBERS; i++) {
            for (Map.Entry<String, Kind> key : keys.get(i).entrySet()) {
                if (key.getValue() != Kind.SET) {
                    frozen.get(i).add(key.getKey());
                }
            }
        }
    }

    private void heal() {
        if (isPartitioned) {
            actions.add(new Heal());
            isPartitioned = false;
            checkpoint();
        }
    }

    private void kill() {
        if (dead.size() < 2 && !isPartitioned) {
            rounds(SPREAD_ROUNDS, false);
            int member = random.nextInt(MEMBERS);
            if (dead.add(member)) {
                actions.add(new Kill(member));
            }
        }
    }

    private void restart() {
        if (!dead.isEmpty() && !isPartitioned) {
            int member = dead.iterator().next();
            dead.remove(member);
            keys.get(member).clear();
            actions.add(new Restart(member));
            checkpoint();
        }
    }

    private void rounds(int count, boolean lossy) {
        if (roundsSinceIdle + count > MAX_ROUNDS_BETWEEN_IDLES) {
            idle();
        }
        roundsSinceIdle += count;
        actions.add(new Rounds(count, lossy));
    }

    private void idle() {
        actions.add(new Rounds(3 * GRACE_ROUNDS, false));
        afterIdle();
    }

    private void checkpoint() {
        actions.add(new Checkpoint());
        afterIdle();
        frozen.forEach(Set::clear);
    }

    private void afterIdle() {
        roundsSinceIdle = 0;
        for (Map<String, Kind> ofMember : keys) {
            ofMember.values().removeIf(kind -> kind != Kind.SET);
        }
    }
}
