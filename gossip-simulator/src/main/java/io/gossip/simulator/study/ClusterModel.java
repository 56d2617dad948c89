/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.study;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What modelled members know: for each pair a heartbeat in two bytes, where an engine takes a kilobyte. Among themselves they
 * exchange these as a handshake would, without datagrams, so news reaches an engine as late as it would in a real cluster. They
 * believe everything and judge nobody.
 *
 * <p>Members are numbered in identity order. The last ones are the engines; only these write. All have the same keys.
 */
final class ClusterModel {
    /** As in a cluster that has run for some minutes. */
    private static final char FIRST_HEARTBEAT = 1_000;

    final List<NodeIdentity> identities;
    final int modelled;

    /** What each member has from its start, and as the last entry what an engine writes later. */
    final List<KeyMutation> history;

    private final Map<GossipAddress, Integer> numbers = new HashMap<>();

    /** By who knows, and of whom; 0 for a member that it has not heard of. */
    private final char[][] heartbeats;

    /** By who knows, and of which engine. */
    private final long[][] versions;

    ClusterModel(List<NodeIdentity> identities, int engines, List<KeyMutation> history) {
        this.identities = identities;
        this.modelled = identities.size() - engines;
        this.history = history;
        this.heartbeats = new char[modelled][identities.size()];
        this.versions = new long[modelled][engines];
        for (char[] known : heartbeats) {
            Arrays.fill(known, 0, modelled, FIRST_HEARTBEAT);
        }
        identities.forEach(identity -> numbers.put(identity.gossipAddress(), numbers.size()));
    }

    int numberAt(GossipAddress address) {
        return Objects.requireNonNull(numbers.get(address));
    }

    boolean isEngine(int member) {
        return member >= modelled;
    }

    /** The max version of all members before the write. */
    int firstVersion() {
        return history.size() - 1;
    }

    char heartbeat(int reader, int member) {
        return heartbeats[reader][member];
    }

    boolean knows(int reader, int member) {
        return heartbeats[reader][member] != 0;
    }

    long version(int reader, int member) {
        return isEngine(member) ? versions[reader][member - modelled] : firstVersion();
    }

    void beat(int member) {
        hear(member, member, heartbeats[member][member] + 1L);
    }

    void hear(int reader, int member, long heartbeat) {
        if (heartbeat > Character.MAX_VALUE) {
            throw new IllegalStateException("the model has no room for the heartbeat " + heartbeat);
        }
        heartbeats[reader][member] = (char) Math.max(heartbeats[reader][member], heartbeat);
    }

    /** Takes a delta; returns whether it brought the write to a reader that had all before it, which is then pushed on. */
    boolean learn(int reader, int member, long fromVersion, long toVersion) {
        long before = version(reader, member);
        if (!knows(reader, member) || fromVersion > before || toVersion <= before) {
            return false;
        }
        versions[reader][member - modelled] = toVersion;
        return before == firstVersion();
    }

    /** What all questions of a round say: they leave before the first answer comes. */
    char[] question(int asker) {
        return heartbeats[asker].clone();
    }

    void exchangeHeartbeats(int asker, char[] question, int asked) {
        beat(asked);
        char[] one = heartbeats[asker];
        char[] other = heartbeats[asked];
        for (int i = 0; i < one.length; i++) {
            other[i] = (char) Math.max(question[i], other[i]);
            one[i] = (char) Math.max(one[i], other[i]);
        }
        beat(asker);
    }
}
