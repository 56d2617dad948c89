/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.run;

import io.gossip.simulator.scenario.Action;
import io.gossip.simulator.scenario.MemberSet;
import io.gossip.simulator.scenario.NetworkSettings;
import io.gossip.simulator.scenario.NetworkSettings.Latency;
import io.gossip.simulator.scenario.NetworkSettings.Loss;
import io.gossip.simulator.scenario.Regions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Models partitions, loss, duplication and delay, and so decides which datagrams arrive, when, and how often. */
final class NetworkFaultModel {
    private record Link(BitSet from, BitSet to, double loss) {}

    private final SimulatedMember[] members;
    private final RandomGenerator random;
    private final List<Link> links = new ArrayList<>();
    private final int[] regionOf;
    private final long betweenRegionsNanos;
    private NetworkSettings settings;
    private int @Nullable [] groups;

    /** Creates a network for members that are indexed by number. Index 0 is the attacker. */
    NetworkFaultModel(SimulatedMember[] members, NetworkSettings settings, Regions regions, RandomGenerator random) {
        this.members = members;
        this.settings = settings;
        this.random = random;
        this.regionOf = groupOf(regions.groups());
        this.betweenRegionsNanos = regions.latency().toNanos();
    }

    void change(NetworkSettings.Change change) {
        settings = settings.with(change);
    }

    void partition(Action.Partition partition) {
        groups = groupOf(partition.groups());
    }

    private int[] groupOf(List<MemberSet> sets) {
        int[] groupOf = new int[members.length];
        int group = 0;
        for (MemberSet set : sets) {
            group++;
            for (int number : set.numbers()) {
                groupOf[number] = group;
            }
        }
        return groupOf;
    }

    void link(Action.Link link) {
        links.add(new Link(bits(link.from()), bits(link.to()), link.loss()));
    }

    void heal() {
        groups = null;
        links.clear();
    }

    static BitSet bits(MemberSet set) {
        BitSet bits = new BitSet();
        for (int number : set.numbers()) {
            bits.set(number);
        }
        return bits;
    }

    boolean isPartitioned() {
        return groups != null;
    }

    /** {@return whether no network partition separates two members} */
    boolean connects(int from, int to) {
        int[] groupOf = groups;
        return groupOf == null || from == 0 || to == 0 || groupOf[from] == groupOf[to];
    }

    /** {@return the number of copies of a datagram that arrive: 0, 1 or 2} */
    int copies(int from, int to, int bytes) {
        if (bytes > settings.datagramLimit() || !connects(from, to) || isLost(to, bytes)) {
            return 0;
        }
        for (int i = 0; i < links.size(); i++) {
            Link link = links.get(i);
            if (link.from().get(from) && link.to().get(to) && random.nextDouble() < link.loss()) {
                return 0;
            }
        }
        return settings.duplicate() > 0 && random.nextDouble() < settings.duplicate() ? 2 : 1;
    }

    private boolean isLost(int to, int bytes) {
        Loss loss = settings.loss();
        return switch (loss) {
            case Loss.Uniform uniform -> uniform.share() > 0 && random.nextDouble() < uniform.share();
            case Loss.Burst burst -> {
                SimulatedMember receiver = members[to];
                double turn = receiver.inBurst ? burst.leave() : burst.enter();
                if (random.nextDouble() < turn) {
                    receiver.inBurst = !receiver.inBurst;
                }
                yield receiver.inBurst && random.nextDouble() < burst.within();
            }
            case Loss.PerFragment perFragment ->
                random.nextDouble() >= StrictMath.pow(1 - perFragment.share(), perFragment.fragments(bytes));
        };
    }

    /** {@return the delay of one copy, in nanoseconds} */
    long delayNanos(int from, int to) {
        long delay = latencyNanos() + (regionOf[from] == regionOf[to] ? 0 : betweenRegionsNanos);
        if (settings.reorder() > 0 && random.nextDouble() < settings.reorder()) {
            delay += (long) (random.nextDouble() * settings.reorderDelay().toNanos());
        }
        return delay;
    }

    private long latencyNanos() {
        Latency latency = settings.latency();
        return switch (latency) {
            case Latency.Constant constant -> constant.delay().toNanos();
            case Latency.Uniform uniform -> {
                long least = uniform.least().toNanos();
                yield least + (long) (random.nextDouble() * (uniform.most().toNanos() - least));
            }
            case Latency.LogNormal log -> {
                double factor = StrictMath.exp(log.sigma() * random.nextGaussian());
                yield (long) Math.min(60e9, log.median().toNanos() * factor);
            }
        };
    }
}
