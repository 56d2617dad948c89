/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.history;

import io.gossip.transport.GossipNodeOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One process of a member, from its start to its end. Times that have not come are {@link History#NEVER}. */
public final class Life {
    /** How a process has ended. */
    public enum Ending {
        /** It still runs. */
        NONE,
        /** It closed Vert.x. */
        STOPPED,
        /** It was killed, or lost power. */
        CRASHED,
        /** Its start failed. */
        FAILED
    }

    /** A call of its {@code NodeListener}. */
    public record NodeEvent(double time, String vertxId, boolean isAdded) {}

    public final int member;
    public final String name;
    public final String address;
    public final double started;
    public double ready = History.NEVER;

    /** When its verticles had started. */
    public double deployed = History.NEVER;

    /** When it was told to stop, or else when it ended. From then on it gets no new requests. */
    public double leaving = History.NEVER;

    /** When it was first seen to have announced its leave. Its replica is silent from then on, although its process may run for seconds. */
    public double left = History.NEVER;

    public double ended = History.NEVER;
    public Ending ending = Ending.NONE;

    /** Whether a verticle that it deployed later finished its start after the stop had begun. */
    public boolean hasLateStart;

    /** Whether it logged, while it stopped, that entries may be lost. */
    public boolean hasReportedLoss;

    /** Whether its application closed the node before its verticles stopped. */
    public boolean closesNodeFirst;

    /** When that close was complete. */
    public double nodeClosed = History.NEVER;

    /** Whether it ended without a close, but after the hook of {@code exit-handover} had finished. */
    public boolean hasDrained;

    /** Whether it has taken or installed a Raft snapshot. */
    public boolean hasSnapshot;

    /** When the files that it left behind were wiped, corrupted or replaced with an older copy. */
    public double lostDisk = History.NEVER;

    /** Whether it resumed a replica from files that lacked what that replica had promised. */
    public boolean isOutdated;

    /** When that replica began to lead as its own only voter. */
    public double ledAlone = History.NEVER;

    /** When it first passed readiness. */
    public double passedReadiness = History.NEVER;

    /** Whether its hold ended while it saw another member serve. */
    public boolean wasReleasedBesideOthers;

    /** The id of its node, once it is ready. */
    public String nodeId = "";

    /** Whether an earlier process at its address had a higher generation. */
    public boolean hasLowerGeneration;

    /** Its node id in Vert.x, once it is ready. */
    public String vertxId = "";

    /** Whether it crashed while its host kept running. */
    public boolean wasKilled;

    public final List<NodeEvent> nodeEvents = new ArrayList<>();

    /** The beginning and the end of each replacement of its {@code GossipVerticle}. */
    public final NavigableMap<Double, Double> redeployments = new TreeMap<>();

    public final List<Drain> drains = new ArrayList<>();

    public GossipNodeOptions options = new GossipNodeOptions();

    /** When it first took each other process for live. */
    public final Map<Life, Double> met = new HashMap<>();

    /** The processes that had ended before its start, and that it took for live because the others still did. */
    public final Set<Life> metAfterEnd = new HashSet<>();

    /** The Raft groups that it has joined, by the time of that. */
    public final NavigableMap<Double, Group> groups = new TreeMap<>();

    public Life(int member, String name, String address, double started) {
        this.member = member;
        this.name = name;
        this.address = address;
        this.started = started;
    }

    public boolean isLite() {
        return options.isLiteMember();
    }

    public void end(double now, Ending how) {
        leaving = Math.min(leaving, now);
        ended = now;
        ending = how;
    }

    /** {@return when it left the cluster} Its process can outlive its node. */
    public double nodeEnded() {
        return Math.min(nodeClosed, ended);
    }

    /** {@return whether it was ready, and not leaving, for the whole interval} */
    public boolean serves(double from, double to) {
        return ready <= from && leaving > to;
    }

    public boolean isRedeployed(double from, double to) {
        Map.Entry<Double, Double> last = redeployments.floorEntry(to);
        return last != null && last.getValue() >= from;
    }

    /** {@return whether it ran at some time in the interval} */
    public boolean runsWithin(double from, double to) {
        return started <= to && ended > from;
    }

    /** {@return whether it has ended without a graceful stop} */
    public boolean hasCrashed() {
        return ending == Ending.CRASHED || ending == Ending.FAILED;
    }

    /** {@return whether it has ended without a chance to hand its vote and its data over} */
    public boolean hasEndedAbruptly() {
        return hasCrashed() && !hasDrained;
    }

    /** {@return when this process and another had both heard of each other} */
    public double meeting(Life other) {
        return equals(other)
                ? started
                : Math.max(met.getOrDefault(other, History.NEVER), other.met.getOrDefault(this, History.NEVER));
    }

    /** {@return the last Raft group that it had joined by a time; null if there is none} */
    public @Nullable Group groupAt(double time) {
        Map.Entry<Double, Group> joined = groups.floorEntry(time);
        return joined == null ? null : joined.getValue();
    }

    @Override
    public String toString() {
        return name;
    }
}
