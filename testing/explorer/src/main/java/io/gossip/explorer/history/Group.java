/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One Raft group, as the logs of its voters show it. A bootstrap begins a group, and so does each recovery or restart. */
public final class Group {
    /**
     * The voters at some time. While they change, progress may need a majority of both sets.
     *
     * @param committed those of the last committed configuration
     * @param latest those of the last configuration in any log
     * @param leader the leader of the highest term; null if there is none
     */
    public record Voters(
            Set<Life> committed, Set<Life> latest, @Nullable Life leader) {
        public boolean haveMajority(Predicate<Life> counts) {
            return Stream.of(committed, latest)
                    .allMatch(set -> 2 * set.stream().filter(counts).count() > set.size());
        }

        /** {@return the voters of both sets} */
        public List<Life> all() {
            return Stream.concat(committed.stream(), latest.stream()).distinct().toList();
        }
    }

    public final String name;
    public final double born;

    /** The first member that was seen with its log. */
    public final Life founder;

    /** The group that the founder has recovered or restarted; null after a bootstrap. */
    public final @Nullable Group parent;

    /** Each change of the voters or the leader, by its time. The first is at the birth. */
    public final NavigableMap<Double, Voters> voters = new TreeMap<>();

    /** For each process, the time up to which it has had all acknowledged writes. */
    public final Map<Life, Double> copied = new HashMap<>();

    /** Whether a property of Raft was violated after an {@linkplain Life#isOutdated outdated} replica had taken part. */
    public boolean hasDiverged;

    public Group(String name, double born, Life founder, @Nullable Group parent, Voters first) {
        this.name = name;
        this.born = born;
        this.founder = founder;
        this.parent = parent;
        voters.put(born, first);
    }

    public Voters votersAt(double time) {
        return Objects.requireNonNull(voters.floorEntry(Math.max(born, time))).getValue();
    }

    /** {@return all states that were in force at some time in the interval} */
    public Collection<Voters> votersDuring(double from, double to) {
        return voters.subMap(
                        Objects.requireNonNull(voters.floorKey(Math.max(born, from))), true, Math.max(born, to), true)
                .values();
    }

    /** {@return whether a process ran and belonged to this group} */
    public boolean has(Life life, double time) {
        return life.ended > time && equals(life.groupAt(time));
    }

    @Override
    public String toString() {
        return "the group " + name + " (founded by " + founder + " at " + History.format(born) + ")";
    }
}
