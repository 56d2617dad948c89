/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.explorer.run;

import io.gossip.consistent.ConsistentData;
import io.gossip.consistent.internal.group.RaftGroupNameFormat;
import io.gossip.consistent.internal.member.RaftGroupMember;
import io.gossip.consistent.internal.message.VoterId;
import io.gossip.explorer.history.Group;
import io.gossip.explorer.history.History;
import io.gossip.explorer.history.Life;
import io.gossip.transport.GossipNode;
import io.microraft.RaftRole;
import io.microraft.impl.state.RaftState;
import io.microraft.report.RaftGroupMembers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Records the Raft groups: their members, their voters, and who has a copy of what. It reads the members' state without running any of
 * their tasks, so it also sees frozen members, and does not change the run.
 */
final class GroupTracker {
    private record Log(Life life, RaftState state) {}

    /** The highest commit index and committed configuration that any log of a group has shown by a time. */
    private record Progress(double time, long commit, RaftGroupMembers configuration) {}

    private final Cluster cluster;
    private final History history;
    private final Map<Life, RaftGroupMember> members = new HashMap<>();
    private final Map<String, Life> lives = new HashMap<>();
    private final Map<String, Progress> progress = new HashMap<>();

    /** By group and voter id, the last process that ran a replica. With disks, it need not be the one that the id names. */
    private final Map<List<Object>, Life> replicas = new HashMap<>();

    GroupTracker(Cluster cluster, History history) {
        this.cluster = cluster;
        this.history = history;
    }

    /** Records the present state of some processes, which include all that run. */
    void sample(List<Application> processes) {
        Map<String, List<Log>> logs = new LinkedHashMap<>();
        Map<Life, String> names = new LinkedHashMap<>();
        for (Application application : processes) {
            RaftGroupMember member = member(application);
            String name = member == null ? null : member.view().group();
            if (member != null && name != null) {
                names.put(application.life(), name);
                RaftProbe.of(member).map(RaftProbe::state).ifPresent(state -> {
                    replicas.put(List.of(name, state.localEndpoint()), application.life());
                    logs.computeIfAbsent(name, group -> new ArrayList<>()).add(new Log(application.life(), state));
                });
            }
        }
        logs.forEach(this::record);
        names.forEach((life, name) -> {
            Group group = history.groups.get(name);
            if (group != null && !group.equals(life.groupAt(cluster.now()))) {
                life.groups.put(cluster.now(), group);
            }
        });
    }

    private @Nullable RaftGroupMember member(Application application) {
        Life life = application.life();
        GossipNode node = application.replica().node();
        if (!members.containsKey(life)
                && node != null
                && node.group().orElse(null) instanceof ConsistentData data
                && Replica.read(ConsistentData.class, "member", data) instanceof RaftGroupMember member) {
            members.put(life, member);
            lives.put(String.valueOf(Replica.read(RaftGroupMember.class, "self", member)), life);
        }
        return members.get(life);
    }

    private void record(String name, List<Log> logs) {
        double now = cluster.now();
        Group group = history.groups.computeIfAbsent(name, unknown -> found(name, logs.get(0)));
        RaftGroupMembers committed = newest(logs, RaftState::committedGroupMembers);
        Progress before = progress.getOrDefault(name, new Progress(now, 0, committed));
        if (committed.getLogIndex() <= before.configuration().getLogIndex()) {
            committed = before.configuration(); // the only members that knew of a commit may have ended
        }
        RaftGroupMembers latest = newest(logs, RaftState::effectiveGroupMembers);
        if (latest.getLogIndex() < committed.getLogIndex()) {
            latest = committed; // only logs that have missed it are left
        }
        Life leader = logs.stream()
                .filter(log -> log.state().role() == RaftRole.LEADER)
                .max(Comparator.comparingInt(log -> log.state().term()))
                .map(Log::life)
                .orElse(null);
        Group.Voters known = group.votersAt(now);
        Group.Voters voters = new Group.Voters(voters(name, committed), voters(name, latest), leader);
        if (!voters.equals(known)) {
            group.voters.put(now, voters);
        }
        long commit = before.commit();
        for (Log log : logs) {
            log.life().hasSnapshot |= log.state().log().snapshotIndex() > 0;
            commit = Math.max(commit, log.state().commitIndex());
            if (log.state().commitIndex() >= Math.max(1, before.commit())) {
                group.copied.put(log.life(), before.time());
            }
        }
        progress.put(name, new Progress(now, commit, committed));
    }

    private Group found(String name, Log log) {
        Set<Life> first = voters(name, log.state().initialMembers());
        boolean isBootstrap = RaftGroupNameFormat.restarts(name) == 0;
        Life founder = isBootstrap ? log.life() : first.iterator().next();
        return new Group(
                name,
                cluster.now(),
                founder,
                isBootstrap ? null : founder.groupAt(cluster.now()),
                new Group.Voters(first, first, null));
    }

    private static RaftGroupMembers newest(List<Log> logs, Function<RaftState, RaftGroupMembers> configuration) {
        return logs.stream()
                .map(Log::state)
                .map(configuration)
                .max(Comparator.comparingLong(RaftGroupMembers::getLogIndex))
                .orElseThrow();
    }

    private Set<Life> voters(String group, RaftGroupMembers configuration) {
        Set<Life> voters = new LinkedHashSet<>();
        configuration
                .getVotingMembers()
                .forEach(voter -> voters.add(replicas.getOrDefault(
                        List.of(group, voter), Objects.requireNonNull(lives.get(((VoterId) voter).member())))));
        return voters;
    }
}
