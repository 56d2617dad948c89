/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.simulator.internal.study;

import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.core.state.KeyMutation;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The state of the modelled members: a two-byte heartbeat per pair of members, where an engine needs a kilobyte.
 * Modelled members exchange heartbeats as in a handshake, but without datagrams, so updates reach an engine as late as
 * they would in a real cluster. They accept everything and run no failure detector.
 *
 * <p>Members are numbered in identity order. The last ones are the engines, and only they write. All members have the
 * same keys.
 */
final class ModelledMemberStateMatrix {
    /** A typical value in a cluster that has run for a few minutes. */
    private static final char FIRST_HEARTBEAT = 1_000;

    final List<NodeIdentity> identities;
    final int modelled;

    /** The initial entries of every member, followed by the one entry that an engine writes later. */
    final List<KeyMutation> history;

    private final Map<GossipAddress, Integer> numbers = new HashMap<>();

    /** Indexed by reader and member. The value is 0 if the reader does not know the member. */
    private final char[][] heartbeats;

    /** Indexed by reader and engine. */
    private final long[][] versions;

    ModelledMemberStateMatrix(List<NodeIdentity> identities, int engines, List<KeyMutation> history) {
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

    /** {@return the max version of all members before the write} */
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
            throw new IllegalStateException(
                    "the heartbeat " + heartbeat
                            + " exceeds the 16 bits of the model. This is a bug in the simulator; please report it with the options of the study");
        }
        heartbeats[reader][member] = (char) Math.max(heartbeats[reader][member], heartbeat);
    }

    /**
     * Applies a delta. Returns whether it brought the write to an otherwise up-to-date reader, which then pushes it.
     */
    boolean learn(int reader, int member, long fromVersion, long toVersion) {
        long before = version(reader, member);
        if (!knows(reader, member) || fromVersion > before || toVersion <= before) {
            return false;
        }
        versions[reader][member - modelled] = toVersion;
        return before == firstVersion();
    }

    /**
     * {@return the heartbeats in all SYNs of a round} They are equal, because all are sent before the first response
     * arrives.
     */
    char[] question(int initiator) {
        return heartbeats[initiator].clone();
    }

    void exchangeHeartbeats(int initiator, char[] question, int responder) {
        beat(responder);
        char[] one = heartbeats[initiator];
        char[] other = heartbeats[responder];
        for (int i = 0; i < one.length; i++) {
            other[i] = (char) Math.max(question[i], other[i]);
            one[i] = (char) Math.max(one[i], other[i]);
        }
        beat(initiator);
    }
}
